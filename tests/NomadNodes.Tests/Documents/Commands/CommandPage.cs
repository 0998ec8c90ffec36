using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Commands;

/// <summary>A page of the documentation: the server that it starts, the commands that a reader pastes, and their output.</summary>
/// <param name="Name">As in <c>docs/find-nodes.md</c>.</param>
/// <param name="ServerArguments">The settings on the command line of its server.</param>
/// <param name="Blocks">Its blocks marked <c>bash</c>, in order.</param>
internal sealed record CommandPage(string Name, string ServerArguments, IReadOnlyList<CommandBlock> Blocks)
{
    private const string Program = "nomadnodes";
    private const string ProgramInAClone = "dotnet run --project src/NomadNodes.Agent -c Release --";

    internal static IReadOnlyList<CommandPage> All { get; } = [..
        new[] { "README.md", "CONTRIBUTING.md", "samples/README.md" }
            .Concat(
                Directory.GetFiles(Repository.PathOf("docs"), "*.md")
                    .Select(file => $"docs/{Path.GetFileName(file)}")
                    .Order(StringComparer.Ordinal))
            .Select(name => Parse(name, File.ReadAllText(Repository.PathOf(name))))];

    /// <summary>Gets the files that a reader saves. A block after the words "`FILE`:" is that file.</summary>
    internal required IReadOnlyDictionary<string, string> Files { get; init; }

    /// <summary>
    /// Gets the commands that call the page's server. A command with <c>exec</c> or HTTPS needs another server, and has a separate test.
    /// </summary>
    internal IEnumerable<CommandBlock> Calls => Blocks.Where(block =>
        (block.Text.Contains("curl ", StringComparison.Ordinal) || NomadCli.CanRun(block))
        && !block.Text.Contains("nomadnodes exec ", StringComparison.Ordinal)
        && !block.Text.Contains("https://localhost", StringComparison.Ordinal));

    /// <summary>A page that ends with a reset can be followed again, with the same results.</summary>
    internal bool CanBeRepeated => Calls.LastOrDefault()?.Text.Contains("/_emulator/reset", StringComparison.Ordinal) == true;

    internal static CommandPage Named(string name) => All.Single(page => page.Name == name);

    internal CommandBlock BlockWith(string text) => Blocks.Single(block => block.Text.Contains(text, StringComparison.Ordinal));

    internal static CommandPage Parse(string name, string text)
    {
        var blocks = new List<CommandBlock>();
        var files = new Dictionary<string, string>();
        var (lastSection, firstOfSection) = ("", 0);
        foreach (var (section, language, mark, file, content) in CodeBlock.Parse(text))
        {
            if (section != lastSection)
            {
                (lastSection, firstOfSection) = (section, blocks.Count);
            }

            if (language == "bash")
            {
                blocks.Add(new CommandBlock(content, mark == "background"));
            }
            else if (file is not null)
            {
                files[file] = content;
            }
            else if (blocks.FindLastIndex(block => block.Output is null && (block.IsBackground || block == blocks[^1]))
                is var index && index >= firstOfSection)
            {
                // The output of the section's last command or, when that is known, of the one in the other terminal.
                blocks[index] = blocks[index] with { Output = content };
            }
        }

        var start = blocks.Select(block => block.Text.Replace(ProgramInAClone, Program, StringComparison.Ordinal))
            .FirstOrDefault(command => command.StartsWith($"{Program} --", StringComparison.Ordinal));
        return new CommandPage(name, start?[Program.Length..].Trim() ?? "", blocks) { Files = files };
    }
}
