using Markdig.Renderers.Html;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace NomadNodes.Cli.Manual;

/// <summary>Makes the links of a page work on the server that shows it.</summary>
internal static class ManualLinks
{
    // Only to resolve relative links. It is never requested.
    private static readonly Uri Repository = new("http://nomad.example/");

    public static void Adapt(MarkdownDocument document, string path)
    {
        foreach (var link in document.Descendants<AutolinkInline>().Where(link => !link.IsEmail).ToList())
        {
            link.ReplaceBy(new LinkInline(link.Url, "").AppendChild(new LiteralInline(link.Url)));
        }

        foreach (var link in document.Descendants<LinkInline>().ToList())
        {
            if (link.Url is ['#', ..] || !Uri.TryCreate(new Uri(Repository, path), link.Url, out var target))
            {
                continue;
            }

            var file = target.AbsolutePath.TrimStart('/');
            if (target is { IsLoopback: true, Port: 4646 })
            {
                // The documentation names the default address, but this server can have another one.
                link.Url = target.PathAndQuery + target.Fragment;
            }
            else if (target.Host == Repository.Host && ManualFiles.Contains(file))
            {
                link.Url = ManualSetup.Address + file + target.Fragment;
            }
            else if (target.Host == Repository.Host)
            {
                ReplaceWithPath(link, file);
            }
        }
    }

    // The server does not have this file of the repository, so the reader gets its path.
    private static void ReplaceWithPath(LinkInline link, string file)
    {
        var path = new CodeInline(file);
        path.GetAttributes().AddClass("file");
        path.GetAttributes().AddProperty("title", "In the repository");
        var text = new ContainerInline();
        if (file.EndsWith(ManualPage.TextOf(link).TrimEnd('/'), StringComparison.Ordinal))
        {
            text.AppendChild(path);
        }
        else
        {
            link.TransferChildrenTo(text);
            text.AppendChild(new LiteralInline(" (")).AppendChild(path).AppendChild(new LiteralInline(")"));
        }

        link.ReplaceBy(text, copyChildren: false);
    }
}
