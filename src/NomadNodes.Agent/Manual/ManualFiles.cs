using Microsoft.AspNetCore.StaticFiles;
using NomadNodes.Emulator.Pages;

namespace NomadNodes.Cli.Manual;

/// <summary>The embedded files of the manual. Each has its path in the repository, so that relative links work as they do there.</summary>
internal static class ManualFiles
{
    public const string Readme = "README.md";

    private const string Prefix = "Manual.";

    public static IEnumerable<(string Path, string Markdown)> Pages() => DocumentationControlEndpoints.Names()
        .Select(name => (PathOf(name), DocumentationControlEndpoints.Read(name)))
        .Concat(PagesOfProgram());

    /// <summary>Gets the path of a page from its name under /_emulator/docs.</summary>
    public static string PathOf(string name) => name is "" or Readme or "CHANGELOG.md" ? name : "docs/" + name;

    public static bool Contains(string path) =>
        DocumentationControlEndpoints.Names().Any(name => PathOf(name) == path)
        || typeof(ManualFiles).Assembly.GetManifestResourceInfo(Prefix + path) is not null;

    /// <summary>Returns the response for a picture, the style sheet or the script, or null if there is no such file.</summary>
    public static IResult? FindAsset(string path) =>
        new FileExtensionContentTypeProvider().TryGetContentType(path, out var type)
        && typeof(ManualFiles).Assembly.GetManifestResourceStream(Prefix + path) is { } content
            ? TypedResults.Stream(content, type)
            : null;

    private static IEnumerable<(string Path, string Markdown)> PagesOfProgram() =>
        from resource in typeof(ManualFiles).Assembly.GetManifestResourceNames()
        where resource.EndsWith(".md", StringComparison.Ordinal)
        select (resource[Prefix.Length..], Read(resource));

    private static string Read(string resource)
    {
        using var reader = new StreamReader(typeof(ManualFiles).Assembly.GetManifestResourceStream(resource)!);
        return reader.ReadToEnd();
    }
}
