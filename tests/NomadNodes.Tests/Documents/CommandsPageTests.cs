using NomadNodes.Cli.Rehearse;
using NomadNodes.Tests.Documents.Commands;

namespace NomadNodes.Tests.Documents;

/// <summary>Runs the example of docs/commands.md that needs no server.</summary>
public sealed class CommandsPageTests
{
    [Fact]
    public async Task Rehearse_PrintsWhatThePageShows()
    {
        const string Filter = "Name == \"nomad-4\"";
        var example = CommandPage.Named("docs/commands.md").BlockWith($"nomadnodes rehearse --seed demo --drain '{Filter}'\n");
        using var output = new StringWriter { NewLine = "\n" };

        Assert.Equal(0, await RehearseCommand.RunAsync(["--seed", "demo", "--drain", Filter], output, TextWriter.Null));
        Assert.True(example.Shows(output.ToString().ReplaceLineEndings("\n")), output.ToString());
    }
}
