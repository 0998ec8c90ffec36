using NomadNodes.Emulator.Dashboard;
using NomadNodes.Model;
using static System.Net.WebUtility;

namespace NomadNodes.Cli.Manual;

/// <summary>Creates the HTML documents of the manual: a header, the content, and the groups of pages.</summary>
internal static class ManualLayout
{
    public static string Of(ManualPage page) => Document(page.Title, page.Html, page);

    public static string NotFound(string path) => Document("Not found", $"""
        <h1>Not found</h1>
        <p>The manual has no page <code>{HtmlEncode(path)}</code>. See {Link(ManualContents.Beginning)}.</p>
        """);

    private static string Document(string title, string content, ManualPage? current = null) => $"""
        <!DOCTYPE html>
        <html lang="en">
        <head>
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <title>{HtmlEncode(title)} · NomadNodes manual</title>
        <link rel="icon" href="{DashboardFile.Address}icon.svg">
        <link rel="stylesheet" href="{ManualSetup.Address}manual.css">
        <script type="module" src="{ManualSetup.Address}manual.js"></script>
        </head>
        <body>
        <header>
        <strong><img src="{DashboardFile.Address}icon.svg" alt="" width="20" height="20">NomadNodes</strong>
        <a href="{ManualSetup.Address}">Docs</a>
        <a href="{DashboardFile.Address}">Dashboard</a> <a href="/swagger/index.html">Swagger</a>
        </header>
        <main>
        {content}
        </main>
        <nav aria-label="Pages">
        <ul>{Item(ManualContents.Overview, current)}{Item(ManualContents.Beginning, current)}</ul>
        {string.Join('\n', ManualContents.Groups.Select(group => Group(group, current)))}
        <p>NomadNodes {ProductVersion.Text}</p>
        </nav>
        </body>
        </html>

        """;

    private static string Group(ManualContents.Group group, ManualPage? current) =>
        $"<h2>{HtmlEncode(group.Name)}</h2><ul>{string.Concat(group.Entries.Select(entry => Item(entry, current)))}</ul>";

    private static string Item(ManualContents.Entry entry, ManualPage? current)
    {
        var (label, page) = entry;
        var sections = page.Sections.Select(section => $"""<li><a href="#{section.Anchor}">{HtmlEncode(section.Title)}</a></li>""");
        return page == current
            ? $"""<li><a href="{page.Address}" aria-current="page">{HtmlEncode(label)}</a><ul>{string.Concat(sections)}</ul></li>"""
            : $"<li>{Link(entry)}</li>";
    }

    private static string Link(ManualContents.Entry entry) => $"""<a href="{entry.Page.Address}">{HtmlEncode(entry.Label)}</a>""";
}
