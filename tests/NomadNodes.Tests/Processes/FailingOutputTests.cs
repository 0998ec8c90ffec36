using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

/// <summary>Each write to /dev/full fails, as one to a closed terminal does.</summary>
[Trait("Level", "Landing")]
public sealed class FailingOutputTests : IDisposable
{
    private readonly AgentDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [SystemFact(Needs.DevFull)]
    public async Task Export_KeepsItsSeedAndItsExitCode_WithoutStandardError()
    {
        await using var server = await TestServer.StartAsync();

        var (code, _) = await RunAsync("2>/dev/full", "export", "--from", server.Address.ToString(), "--output", "seed.json");

        Assert.Equal(0, code);
        Assert.Contains("\"Nodes\"", await File.ReadAllTextAsync(Path.Combine(_directory.Path, "seed.json")), StringComparison.Ordinal);
    }

    [SystemFact(Needs.DevFull)]
    public async Task Rehearse_KeepsItsReportAndItsExitCode_WithoutStandardError()
    {
        await File.WriteAllTextAsync(Path.Combine(_directory.Path, "seed.json"), """{"Nodes": [{"Name": "a", "Newer": "old"}]}""");

        var (code, output) = await RunAsync("2>/dev/full", "rehearse", "--seed", "seed.json", "--drain", "Name == a", "--runs", "1");

        Assert.Equal(0, code);
        Assert.Contains("The rehearsal passed", output, StringComparison.Ordinal);
    }

    [SystemFact(Needs.DevFull)]
    public async Task Rehearse_Fails_IfItsReportCannotBeSaved()
    {
        var (code, output) = await RunAsync(">/dev/full", "rehearse", "--seed", "demo", "--drain", "Name == \"nomad-4\"", "--runs", "1");

        Assert.Equal(1, code);
        Assert.Contains("No space left", output, StringComparison.Ordinal);
    }

    private Task<(int Code, string Output)> RunAsync(string redirection, params string[] args) =>
        Command.RunAsync(_directory.Path, [], ["sh", "-c", $"exec \"$@\" {redirection}", "sh", .. _directory.Program, .. args]);
}
