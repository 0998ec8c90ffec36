using System.Text.RegularExpressions;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>
/// Reads a guide as its reader follows it. A block after the words "`FILE`:" is that file, or a change to it if it is marked <c>diff</c>.
/// A block marked <c>text</c> is the failure of the command before it, and one marked <c>output</c> is what it prints when it passes.
/// </summary>
internal static class Guide
{
    /// <summary>Gets the blocks marked <c>bash</c> that follow the first file. Those before it prepare the project.</summary>
    /// <param name="page">The name of the page.</param>
    /// <param name="earlier">The files that the reader has from another page, or null.</param>
    public static List<GuideRun> RunsOf(string page, IReadOnlyDictionary<string, string>? earlier = null)
    {
        var files = earlier?.ToDictionary() ?? [];
        List<GuideRun> runs = [];
        foreach (var block in CodeBlock.AllOf($"docs/{page}"))
        {
            var (file, content) = (block.File ?? "", block.Text);
            switch (block.Language)
            {
                case "bash" when files.Count > 0:
                    runs.Add(new GuideRun(content.Trim(), new Dictionary<string, string>(files)));
                    break;
                case "bash":
                    foreach (var path in Regex.Matches(content, @"(?m)(?<=^cp \.\./nomadnodes/)\S+(?= \.$)").Select(match => match.Value))
                    {
                        files[Path.GetFileName(path)] = File.ReadAllText(Repository.PathOf(path)).ReplaceLineEndings("\n");
                    }

                    break;
                case "console":
                    break;
                case "output":
                    runs[^1] = runs[^1] with { Output = content };
                    break;
                case "text":
                    runs[^1] = runs[^1] with { Failure = content };
                    break;
                case "diff":
                    Assert.Contains(LinesOf(content, '-'), files[file], StringComparison.Ordinal);
                    files[file] = files[file].Replace(LinesOf(content, '-'), LinesOf(content, '+'), StringComparison.Ordinal);
                    break;
                default:
                    Assert.True(file.Length > 0, $"{page} names no file for this code:\n{content}");
                    files[file] = content;
                    break;
            }
        }

        return runs;
    }

    private static string LinesOf(string diff, char marker) =>
        string.Join('\n', diff.Split('\n').Where(line => line.StartsWith(marker)).Select(line => line[1..]));
}

/// <summary>A command of a guide that runs tests, and the reader's files at that point.</summary>
/// <param name="Failure">A part of the output, in which <c>…</c> matches any text, or null if the tests pass.</param>
internal sealed record GuideRun(string Command, IReadOnlyDictionary<string, string> Files, string? Failure = null)
{
    /// <summary>Gets a part of the output of a run that passes, or null.</summary>
    public string? Output { get; init; }

    public bool IsSweep => Command.Contains("--sweep", StringComparison.Ordinal);

    /// <summary>Returns this run with a change in one of its files.</summary>
    public GuideRun With(string file, string before, string after)
    {
        Assert.Contains(before, Files[file], StringComparison.Ordinal);
        var changed = Files[file].Replace(before, after, StringComparison.Ordinal);
        return this with { Files = new Dictionary<string, string>(Files) { [file] = changed } };
    }

    /// <summary>Asserts that the run has ended as the guide says. White space is ignored.</summary>
    public void ShouldHaveEnded(bool passed, string output)
    {
        static string Simplify(string text) => string.Concat(text.Where(character => !char.IsWhiteSpace(character)));

        var pattern = string.Join(".*", Simplify(Failure ?? Output ?? "").Split('…').Select(Regex.Escape));
        Assert.True(
            passed == (Failure is null) && Regex.IsMatch(Simplify(output), pattern),
            $"{Command} {(passed ? "passed" : "failed")} with\n{output}\nThe guide expects\n{Failure ?? Output ?? "that it passes."}");
    }
}
