using NomadNodes.Tests.Documents.Commands;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>Starts the program as a Nomad agent, as docs/nomad-command.md does.</summary>
[Trait("Level", "Landing")]
public sealed class NomadCommandPageTests : IDisposable
{
    private static readonly CommandPage Page = CommandPage.Named("docs/nomad-command.md");

    private readonly Terminal _terminal = new();

    public void Dispose() => _terminal.Dispose();

    [ToolsTheory("sh")]
    [InlineData("nomadnodes")]
    [InlineData("./nomad")]
    public async Task Agent_PrintsTheLineThatScriptsWaitFor(string program)
    {
        await SaveWrapperAsync();
        var command = Page.BlockWith("nomadnodes agent").Text.Replace("nomadnodes", program, StringComparison.Ordinal);

        using var agent = await _terminal.StartAsync(command, "==> Nomad agent started! Log data will stream in below:");

        // Nomad: an agent that is not told to leave its cluster exits with 1.
        Assert.Equal(1, (await agent.StopAsync()).Code);
    }

    [ToolsFact("sh")]
    public async Task Wrapper_ForwardsOtherCommands()
    {
        await SaveWrapperAsync();

        Assert.Equal("node status\n", await _terminal.RunAsync("./nomad node status"));
    }

    private async Task SaveWrapperAsync()
    {
        await _terminal.SaveAsync("nomad", Page.Files["nomad"].Replace("/usr/bin/nomad", "echo", StringComparison.Ordinal));
        await _terminal.RunAsync("chmod +x nomad");
    }
}
