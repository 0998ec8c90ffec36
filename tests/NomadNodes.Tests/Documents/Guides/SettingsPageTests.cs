using NomadNodes.Tests.Documents.Commands;
using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>Starts the program with the examples of docs/settings.md.</summary>
[Trait("Level", "Landing")]
public sealed class SettingsPageTests : IDisposable
{
    private static readonly CommandPage Page = CommandPage.Named("docs/settings.md");

    private readonly Terminal _terminal = new();

    public void Dispose() => _terminal.Dispose();

    [Fact]
    public async Task PortExample_ListensOnThatPort()
    {
        var port = FreePorts.Take(1)[0];
        var example = Page.BlockWith("--Http:Port");

        using var agent = await StartAsync(example with { Text = example.Text.Replace("4700", $"{port}", StringComparison.Ordinal) });

        Assert.Equal(port, agent.Address.Port);
    }

    [ToolsFact("sh", "curl")]
    public async Task HttpsExample_GetsTheResponseOnThePage()
    {
        using var agent = await StartAsync(Page.BlockWith("--Http:Tls:Directory"));
        var request = Page.BlockWith("curl ");

        var output = await _terminal.RunAsync($"{request.Text.TrimEnd()} --noproxy '*' --connect-to ::127.0.0.1:{agent.Address.Port}");

        Assert.True(request.Shows(output), output);
    }

    [SystemFact(Needs.Signals)]
    public async Task LogExample_PrintsTheLineOnThePage()
    {
        var example = Page.BlockWith("--Log:Level");
        using var agent = await StartAsync(example);
        using var client = agent.CreateClient();

        await client.GetStringAsync("/v1/nodes");
        var (_, output, _) = await agent.StopAsync();

        Assert.Contains(output.Split('\n'), example.Shows);
    }

    [ToolsFact(Needs.Signals, "sh", "jq")]
    public async Task JsonExample_KeepsOnlyTheLogEntries()
    {
        var example = Page.BlockWith("--Log:Json");
        var commands = example.Text.Split('|', StringSplitOptions.TrimEntries);
        using var agent = await StartAsync(example with { Text = $"{commands[0]} --Log:Level debug" });
        using var client = agent.CreateClient();
        await client.GetStringAsync("/v1/node/pools");
        var (_, output, _) = await agent.StopAsync();
        await _terminal.SaveAsync("output", output);

        var entries = await _terminal.RunAsync($"{commands[1]} <output");

        Assert.Contains("Stopping.", output, StringComparison.Ordinal);
        Assert.DoesNotContain("Stopping.", entries, StringComparison.Ordinal);
        Assert.Contains("/v1/node/pools", entries, StringComparison.Ordinal);
    }

    private Task<AgentProcess> StartAsync(CommandBlock command) =>
        AgentProcess.StartAsync(_terminal.Directory, command.Text.Trim().Split(' ')[1..]);
}
