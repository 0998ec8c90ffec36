using Markdig;
using Markdig.Extensions.AutoIdentifiers;
using Markdig.Extensions.Tables;
using Markdig.Renderers.Html;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace NomadNodes.Cli.Manual;

/// <summary>A page of the documentation, converted from Markdown as GitHub does it.</summary>
internal sealed class ManualPage
{
    private static readonly MarkdownPipeline Pipeline = new MarkdownPipelineBuilder()
        .UsePipeTables(new PipeTableOptions { UseGfmRules = true })
        .UseAutoIdentifiers(AutoIdentifierOptions.GitHub)
        .UseAlertBlocks()
        .Build();

    private static readonly Lazy<IReadOnlyList<ManualPage>> Pages =
        new(() => [.. ManualFiles.Pages().Select(file => new ManualPage(file.Path, file.Markdown))]);

    private ManualPage(string path, string markdown)
    {
        Path = path;
        Document = Markdown.Parse(markdown, Pipeline);
        var headings = Document.Descendants<HeadingBlock>().ToList();
        Title = headings is [var first, ..] ? TextOf(first) : path;
        Sections = [.. headings.Where(heading => heading.Level == 2).Select(heading => (heading.GetAttributes().Id!, TextOf(heading)))];
        ManualLinks.Adapt(Document, path);
        foreach (var heading in headings.Where(heading => heading.Level > 1))
        {
            heading.Inline!.AppendChild(
                new HtmlInline($"""<a class="anchor" href="#{heading.GetAttributes().Id}" aria-hidden="true" tabindex="-1"></a>"""));
        }

        Html = Document.ToHtml(Pipeline);
    }

    public static IReadOnlyList<ManualPage> All => Pages.Value;

    /// <summary>Gets the path in the repository.</summary>
    public string Path { get; }

    public string Address => ManualSetup.Address + Path;

    public string Title { get; }

    public IReadOnlyList<(string Anchor, string Title)> Sections { get; }

    public MarkdownDocument Document { get; }

    public string Html { get; }

    public static string TextOf(MarkdownObject part) =>
        string.Concat((part is LeafBlock block ? block.Inline! : part).Descendants<LeafInline>().Select(inline => inline switch
        {
            LiteralInline literal => literal.Content.ToString(),
            CodeInline code => code.Content,
            _ => "",
        }));
}
