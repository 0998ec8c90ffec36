using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace NomadNodes.Cli.Manual;

/// <summary>The table of contents: the section of the README that links to the most pages, so there is no second list to keep.</summary>
internal static class ManualContents
{
    private static readonly ManualPage Readme = ManualPage.All.Single(page => page.Path == ManualFiles.Readme);

    private static readonly List<Block> Section = SectionsOf(Readme.Document).MaxBy(section => LinkedPages(section).Count())!;

    public static string Html { get; } = ManualPage.HtmlOf(Section.Where(block => LinkedPages([block]).Any()));

    /// <summary>Gets the pages that the section does not link to.</summary>
    public static IReadOnlyList<ManualPage> Others { get; } = [.. ManualPage.All.Except([Readme, .. LinkedPages(Section)])];

    public static IReadOnlyList<ManualPage> Pages { get; } = [Readme, .. LinkedPages(Section), .. Others];

    private static List<List<Block>> SectionsOf(MarkdownDocument document)
    {
        List<List<Block>> sections = [[]];
        foreach (var block in document)
        {
            if (block is HeadingBlock { Level: 2 })
            {
                sections.Add([]);
            }
            else
            {
                sections[^1].Add(block);
            }
        }

        return sections;
    }

    private static IEnumerable<ManualPage> LinkedPages(List<Block> section) => section
        .SelectMany(block => (block is LeafBlock { Inline: { } text } ? text : (MarkdownObject)block).Descendants<LinkInline>())
        .SelectMany(link => ManualPage.All.Where(page => page.Address == link.Url))
        .Distinct();
}
