using System.Text.RegularExpressions;
using NomadNodes.Cli.Export;
using NomadNodes.Cli.Rehearse;
using NomadNodes.Tests.Documents.Commands;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents;

/// <summary>docs/commands.md describes the commands as the program has them.</summary>
public sealed partial class CommandsPageTests
{
    private static readonly string Page = File.ReadAllText(Repository.PathOf("docs", "commands.md")).ReplaceLineEndings("\n");

    [Theory]
    [InlineData(ExportCommand.Name)]
    [InlineData(RehearseCommand.Name)]
    public async Task Section_HasTheOptionsOfTheHelp(string command)
    {
        using var help = new StringWriter();
        await (command == ExportCommand.Name
            ? ExportCommand.RunAsync(["--help"], _ => null, TimeProvider.System, help, TextWriter.Null)
            : RehearseCommand.RunAsync(["--help"], help, TextWriter.Null));
        var section = Page.Split($"\n## nomadnodes {command}\n")[1].Split("\n## ")[0];

        Assert.NotEmpty(OptionsOf(section));
        Assert.Equal(OptionsOf(help.ToString()), OptionsOf(section));
    }

    [Fact]
    public async Task Rehearse_PrintsWhatThePageShows()
    {
        const string Filter = "Name == \"nomad-4\"";
        var example = CommandPage.Parse("commands.md", Page).Blocks
            .Single(block => block.Text == $"nomadnodes rehearse --seed demo --drain '{Filter}'\n");
        using var output = new StringWriter { NewLine = "\n" };

        Assert.Equal(0, await RehearseCommand.RunAsync(["--seed", "demo", "--drain", Filter], output, TextWriter.Null));
        Assert.True(example.Shows(output.ToString().ReplaceLineEndings("\n")), output.ToString());
    }

    private static List<string> OptionsOf(string text) =>
        [.. OptionAtLineStart().Matches(text).Select(match => match.Groups[1].Value).Order(StringComparer.Ordinal)];

    [GeneratedRegex(@"^(?:  |\| `)(--[a-z-]+)", RegexOptions.Multiline)]
    private static partial Regex OptionAtLineStart();
}
