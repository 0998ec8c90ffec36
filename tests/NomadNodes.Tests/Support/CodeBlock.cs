using Markdig;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace NomadNodes.Tests.Support;

/// <summary>A code block of a Markdown page.</summary>
/// <param name="Section">The heading above the block.</param>
/// <param name="Language">As in <c>bash</c>.</param>
/// <param name="Mark">The word after the language, as in <c>bash background</c>, or an empty string.</param>
/// <param name="File">The name with which the paragraph before the block ends, as in "Save it as `FILE`:", or null.</param>
/// <param name="Text">The lines, each with a line feed.</param>
internal sealed record CodeBlock(string Section, string Language, string Mark, string? File, string Text)
{
    public string[] Lines => Text.Split('\n')[..^1];

    /// <param name="page">As in <c>docs/acls.md</c>.</param>
    public static List<CodeBlock> AllOf(string page) => Parse(System.IO.File.ReadAllText(Repository.PathOf(page)));

    public static List<CodeBlock> AllOf(string page, string language) => AllOf(page).FindAll(block => block.Language == language);

    public static List<CodeBlock> Parse(string markdown)
    {
        List<CodeBlock> blocks = [];
        var section = "";
        Block? previous = null;
        foreach (var block in Markdown.Parse(markdown))
        {
            if (block is HeadingBlock)
            {
                section = markdown.Substring(block.Span.Start, block.Span.Length).Trim('#', ' ');
            }
            else if (block is FencedCodeBlock code)
            {
                var text = string.Concat(code.Lines.Lines.Take(code.Lines.Count).Select(line => $"{line.Slice}\n"));
                blocks.Add(new CodeBlock(section, code.Info ?? "", code.Arguments ?? "", FileNamedBy(previous), text));
            }

            previous = block;
        }

        return blocks;
    }

    private static string? FileNamedBy(Block? block) =>
        block is ParagraphBlock { Inline.LastChild: LiteralInline { PreviousSibling: CodeInline name } end }
        && end.Content.ToString() == ":"
        && name.Content.All(character => char.IsAsciiLetterOrDigit(character) || character is '_' or '.' or '/')
            ? name.Content
            : null;
}
