using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

/// <summary>The output of the program is UTF-8, also with a locale that lacks its characters.</summary>
[Trait("Level", "Landing")]
public sealed class OutputEncodingTests : IDisposable
{
    private const string Text = "Zürich東京";

    private const string Seed = $$"""
        {"Nodes": [{"Name": "{{Text}}", "Status": "ready"}], "Fill": true,
         "Jobs": [{"ID": "{{Text}}", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}]}
        """;

    private readonly AgentDirectory _directory = new() { Environment = { ["LC_ALL"] = "en_US.ISO-8859-1" } };

    [Fact]
    public async Task Export_WritesUtf8()
    {
        await using var server = await TestServer.StartAsync(settings => settings);
        await server.SendOkAsync("PUT", "/_emulator/state", Seed);

        var (_, output, _) = await AgentProcess.RunAsync(_directory, "export", "--from", server.Address.ToString());

        Assert.Contains(Text, output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Rehearse_WritesUtf8()
    {
        await File.WriteAllTextAsync(Path.Combine(_directory.Path, "seed.json"), Seed);

        var (_, output, _) = await AgentProcess.RunAsync(_directory, "rehearse", "--seed", "seed.json", "--drain", "Status == ready");

        Assert.Contains(Text, output, StringComparison.Ordinal);
    }

    // This guards Windows, where .NET would read the output in the console's code page. Elsewhere, it reads UTF-8 with every locale.
    [ToolsFact("sh")]
    public async Task Sweep_ReadsItsCommandAsUtf8()
    {
        await File.WriteAllTextAsync(Path.Combine(_directory.Path, "test.sh"), $"echo out {Text}; echo error {Text} >&2; exit 1");

        var (_, _, errors) = await AgentProcess.RunAsync(_directory, "exec", "--sweep", "--", "sh", "test.sh");

        Assert.All(["out", "error"], stream => Assert.Contains($"{stream} {Text}", errors, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Errors_AreUtf8()
    {
        var (_, _, errors) = await AgentProcess.RunAsync(_directory, Text);

        Assert.Contains(Text, errors, StringComparison.Ordinal);
    }

    public void Dispose() => _directory.Dispose();
}
