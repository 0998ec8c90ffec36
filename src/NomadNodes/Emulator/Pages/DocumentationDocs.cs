using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Pages;

/// <summary>The API document of the endpoints for the documentation.</summary>
internal static class DocumentationDocs
{
    private static readonly ParameterDoc Cluster = ParameterDoc.Text(
        "cluster", "The cluster to which the HTML manual's links to the dashboard and to Swagger lead. The text is the same.", "suite-1");

    public static readonly EndpointDoc List = ControlDocs.Call(
        "List the pages of the manual",
        "The response is an HTML page with a link to each page of the manual.",
        null,
        new ResponseDoc(200, "The pages.", "text/html", "<ul>…</ul>")).WithCluster();

    public static readonly EndpointDoc Show = ControlDocs.Named(
        "Read a page of the manual",
        "The response is Markdown as plain text. The program nomadnodes redirects browsers to the same page in HTML.",
        "The page's name.",
        "control-api.md",
        new ResponseDoc(200, "The page.", ResponseDoc.PlainText, "# The control API"),
        "The page 'x' does not exist. The pages are README.md, control-api.md.").WithCluster();

    private static EndpointDoc WithCluster(this EndpointDoc doc) => doc with { Parameters = [.. doc.Parameters, Cluster] };
}
