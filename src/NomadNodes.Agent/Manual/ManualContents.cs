using Markdig.Extensions.Tables;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace NomadNodes.Cli.Manual;

/// <summary>The table of contents: the table of the README that links to the most pages, so there is no second list to keep.</summary>
internal static class ManualContents
{
    private static readonly ManualPage Readme = ManualPage.All.Single(page => page.Path == ManualFiles.Readme);

    private static readonly Table Table = Readme.Document.OfType<Table>().MaxBy(table => EntriesOf(table).Count)!;

    public static string Html { get; } = ManualPage.HtmlOf([Table]);

    public static Entry Overview { get; } = new("Overview", Readme);

    /// <summary>Gets the pages that the table does not link to.</summary>
    public static IReadOnlyList<Entry> Others { get; } =
    [
        .. ManualPage.All.Except([Readme, .. EntriesOf(Table).Select(entry => entry.Page)]).Select(page => new Entry(page.Title, page)),
    ];

    /// <summary>Gets a group for each row of the table, named by its first cell, and one for the other pages.</summary>
    public static IReadOnlyList<Group> Groups { get; } =
    [
        .. Table.Cast<TableRow>()
            .Select(row => new Group(ManualPage.TextOf(row[0]), EntriesOf(row)))
            .Append(new Group("More", Others))
            .Where(group => group.Entries.Count > 0),
    ];

    private static List<Entry> EntriesOf(ContainerBlock block) =>
    [
        .. block.Descendants<LinkInline>().SelectMany(link =>
            ManualPage.All.Where(page => page.Address == link.Url).Select(page => new Entry(ManualPage.TextOf(link), page))),
    ];

    internal sealed record Group(string Name, IReadOnlyList<Entry> Entries);

    internal sealed record Entry(string Label, ManualPage Page);
}
