using Markdig.Extensions.Tables;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace NomadNodes.Cli.Manual;

/// <summary>The table of contents: the last table of docs/README.md, so there is no second list to keep.</summary>
internal static class ManualContents
{
    public static Entry Overview { get; } = new("Overview", PageAt(ManualFiles.Readme));

    public static Entry Beginning { get; } = new("Where to begin", PageAt("docs/README.md"));

    private static Table Table { get; } = Beginning.Page.Document.OfType<Table>().Last();

    /// <summary>Gets a group for each row of the table, named by its first cell.</summary>
    public static IReadOnlyList<Group> Groups { get; } =
    [
        .. Table.Cast<TableRow>().Where(row => !row.IsHeader).Select(row => new Group(ManualPage.TextOf(row[0]), EntriesOf(row))),
    ];

    private static ManualPage PageAt(string path) => ManualPage.All.Single(page => page.Path == path);

    private static List<Entry> EntriesOf(ContainerBlock block) =>
    [
        .. block.Descendants<LinkInline>().SelectMany(link =>
            ManualPage.All.Where(page => page.Address == link.Url).Select(page => new Entry(ManualPage.TextOf(link), page))),
    ];

    internal sealed record Group(string Name, IReadOnlyList<Entry> Entries);

    internal sealed record Entry(string Label, ManualPage Page);
}
