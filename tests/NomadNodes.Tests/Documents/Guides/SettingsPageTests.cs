using NomadNodes.Tests.Documents.Commands;
using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Samples;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>Starts the program with the examples of docs/settings.md.</summary>
[Trait("Suite", "Full")]
public sealed class SettingsPageTests : IDisposable
{
    private static readonly CommandPage Page = CommandPage.All.Single(page => page.Name == "docs/settings.md");

    private readonly AgentDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [Fact]
    public async Task PortExample_ListensOnThatPort()
    {
        var port = FreePorts.Take(1)[0];
        var example = BlockWith("--Http:Port");

        using var agent = await StartAsync(example with { Text = example.Text.Replace("4700", $"{port}", StringComparison.Ordinal) });

        Assert.Equal(port, agent.Address.Port);
    }

    [ToolsFact("sh", "openssl", "curl")]
    public async Task HttpsExample_GetsTheResponseOnThePage()
    {
        await RunAsync(BlockWith("openssl ").Text);
        using var agent = await StartAsync(BlockWith("--Http:Tls:CertFile"));
        var request = BlockWith("curl ");

        var output = await RunAsync($"{request.Text.TrimEnd()} --noproxy '*' --connect-to ::127.0.0.1:{agent.Address.Port}");

        Assert.True(request.Shows(output), output);
    }

    [SystemFact(Needs.Signals)]
    public async Task LogExample_PrintsTheLineOnThePage()
    {
        var example = BlockWith("--Log:Level");
        using var agent = await StartAsync(example);
        using var client = agent.CreateClient();

        await client.GetStringAsync("/v1/nodes");
        var (_, output, _) = await agent.StopAsync();

        Assert.Contains(output.Split('\n'), example.Shows);
    }

    private static CommandBlock BlockWith(string text) => Page.Blocks.Single(block => block.Text.Contains(text, StringComparison.Ordinal));

    private Task<AgentProcess> StartAsync(CommandBlock command) => AgentProcess.StartAsync(_directory, command.Text.Trim().Split(' ')[1..]);

    private async Task<string> RunAsync(string command)
    {
        var (code, output) = await SampleRun.RunAsync(_directory.Path, [], "sh", "-ec", command);
        Assert.True(code == 0, $"{command} exited with code {code}:\n{output}");
        return output;
    }
}
