using System.Text.RegularExpressions;

namespace NomadNodes.Tests.Documents.Commands;

/// <summary>Every block of commands can be pasted into bash and zsh as it stands, and avoids what PowerShell reads otherwise.</summary>
public sealed partial class PasteTests
{
    public static TheoryData<string> Pages => [.. CommandPage.All.Where(page => page.Blocks.Count > 0).Select(page => page.Name)];

    [Theory]
    [MemberData(nameof(Pages))]
    public void Blocks_CanBePasted(string name)
    {
        var page = CommandPage.Named(name);

        Assert.Empty(page.Blocks.SelectMany(ErrorsOf));
    }

    [Theory]
    [InlineData("curl http://localhost:4646/v1/nodes?pretty")]
    [InlineData("curl \"http://localhost:4646/v1/nodes\"   # the nodes")]
    [InlineData("# the nodes")]
    [InlineData("nomadnodes --Data:Directory \"\"")]
    [InlineData("echo \"stop!\"")]
    [InlineData("curl -X PUT \"http://localhost:4646/_emulator/state\" -d \"@state.json\"")]
    [InlineData("curl -X PUT \"http://localhost:4646/_emulator/state\" --data-binary @state.json")]
    [InlineData("curl -N --max-time 60 \"http://localhost:4646/v1/event/stream\"")]
    [InlineData("curl \"http://localhost:4646/v1/nodes?index=21\"")]
    [InlineData("dotnet run --project src/NomadNodes.Agent\ncurl \"http://localhost:4646/v1/nodes\"")]
    [InlineData("nomadnodes --Seed empty\ncurl \"http://localhost:4646/v1/nodes\"")]
    public void Block_IsRejected(string text) => Assert.NotEmpty(ErrorsOf(new CommandBlock(text, IsBackground: false)));

    private static IEnumerable<string> ErrorsOf(CommandBlock block)
    {
        var lines = Command().Matches(block.Text).Select(match => match.Value).ToArray();
        foreach (var line in lines)
        {
            if (Special().IsMatch(Quoted().Replace(line, "q")))
            {
                yield return $"{line}: has a comment, or a character that a shell expands, outside quotes.";
            }

            if (Quoted().Matches(line).Any(match => match.Value.StartsWith('"') && match.Value.Contains('!', StringComparison.Ordinal)))
            {
                yield return $"{line}: has an exclamation mark in double quotes, which an interactive shell expands.";
            }

            if (Quoted().Matches(line).Any(match => match.Length == 2 && line[..match.Index].EndsWith(' ')))
            {
                yield return $"{line}: has an empty argument, which Windows PowerShell drops. Write --Key= for an empty value.";
            }

            if (Quoted().Replace(line, "q").Contains(" @", StringComparison.Ordinal))
            {
                yield return $"{line}: has an @ outside quotes, which is an operator in PowerShell.";
            }

            if (line.Replace("\"", "", StringComparison.Ordinal).Contains("-d @", StringComparison.Ordinal))
            {
                yield return $"{line}: changes the file. Use --data-binary.";
            }

            if (Endless().IsMatch(line) && !block.IsBackground && line != lines[^1])
            {
                yield return $"{line}: does not end, and a command follows.";
            }

            if (Stream().IsMatch(line) && !block.IsBackground)
            {
                yield return $"{line}: does not end. Mark the block as 'bash background'.";
            }

            if (Wait().IsMatch(line) && !line.Contains("--max-time", StringComparison.Ordinal))
            {
                yield return $"{line}: waits without a timeout. Add --max-time.";
            }
        }
    }

    // A line, which text in single quotes can continue.
    [GeneratedRegex("(?:'[^']*'|[^\n])+")]
    private static partial Regex Command();

    [GeneratedRegex("'[^']*'|\"[^\"]*\"")]
    private static partial Regex Quoted();

    // A bracket that is a word is a command.
    [GeneratedRegex(@"(^|\s)#|[?*]|\[(?!\s)|(?<!\s)\]")]
    private static partial Regex Special();

    [GeneratedRegex(@"^(dotnet run --project src/NomadNodes\.Agent|nomadnodes --[A-Z]|nomad agent|(\w+=\S+ )?docker (compose up|run))[^&]*$")]
    private static partial Regex Endless();

    [GeneratedRegex(@"curl -s?N")]
    private static partial Regex Stream();

    [GeneratedRegex(@"curl (-s?N|.*([?&]index=|/requests/(wait|watchers)))")]
    private static partial Regex Wait();
}
