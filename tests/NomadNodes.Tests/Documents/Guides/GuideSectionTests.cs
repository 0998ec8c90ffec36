using System.Text.RegularExpressions;
using Markdig;
using Markdig.Syntax;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>Each section of a tutorial begins with something to paste, after at most one paragraph.</summary>
public sealed partial class GuideSectionTests
{
    private static readonly MarkdownPipeline WithTables = new MarkdownPipelineBuilder().UsePipeTables().Build();

    public static TheoryData<string> Tutorials => [..
        PageLink().Matches(ManualTable.RowsOf("README.md", "| subject | pages |").Single(cells => cells[0] == "Tutorials")[1])
            .Select(link => link.Groups[1].Value)];

    [Theory]
    [MemberData(nameof(Tutorials))]
    public void EachSection_BeginsWithAnExample(string page) =>
        Assert.Empty(SectionsWithoutExample(File.ReadAllText(Repository.PathOf("docs", page))));

    [Theory]
    [InlineData("A rule.")]
    [InlineData("A rule.\n\n## Next\n\n```bash\nls\n```")]
    [InlineData("A rule.\n\nAnother rule.\n\n```bash\nls\n```")]
    [InlineData("| a | b |\n|---|---|\n| c | d |\n\n```bash\nls\n```")]
    [InlineData("```text\nSome output\n```")]
    public void SectionThatBeginsOtherwise_IsFound(string content) =>
        Assert.Equal(["## Section"], SectionsWithoutExample($"## Section\n\n{content}\n"));

    private static IEnumerable<string> SectionsWithoutExample(string text)
    {
        var blocks = Markdown.Parse(text, WithTables);
        foreach (var heading in blocks.OfType<HeadingBlock>().Where(heading => heading.Level > 1))
        {
            var next = blocks.IndexOf(heading) + 1;
            var first = blocks.ElementAtOrDefault(blocks.ElementAtOrDefault(next) is ParagraphBlock ? next + 1 : next);
            var isExample = first is FencedCodeBlock { Info: not ("text" or "output" or "console") };
            var isSubsection = first is HeadingBlock subheading && subheading.Level > heading.Level;
            if (!isExample && !isSubsection)
            {
                yield return text.Substring(heading.Span.Start, heading.Span.Length);
            }
        }
    }

    [GeneratedRegex(@"\]\(([\w-]+\.md)\)")]
    private static partial Regex PageLink();
}
