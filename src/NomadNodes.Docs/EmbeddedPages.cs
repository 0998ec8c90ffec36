namespace NomadNodes;

/// <summary>The pages of the manual as Markdown, by their file names.</summary>
internal static class EmbeddedPages
{
    public static IEnumerable<string> Names => typeof(EmbeddedPages).Assembly.GetManifestResourceNames();

    public static Stream Open(string name) =>
        typeof(EmbeddedPages).Assembly.GetManifestResourceStream(name) ?? throw new InvalidOperationException($"{name} is not embedded.");
}
