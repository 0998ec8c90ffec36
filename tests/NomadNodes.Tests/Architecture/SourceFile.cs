using System.Text.RegularExpressions;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Architecture;

/// <summary>A source file of the server, and the folders that it uses.</summary>
internal sealed partial record SourceFile(string Path, string Text)
{
    public static IReadOnlyList<SourceFile> All { get; } = ReadAll();

    /// <summary>The top folder. A file that the server shares with the fixture belongs to the folder of its namespace.</summary>
    public string Folder => Path.StartsWith("../", StringComparison.Ordinal) ? Namespace.Split('.')[1] : Path[..Path.IndexOf('/')];

    public string Namespace => Declaration().Match(Text).Groups[1].Value;

    public string Name => System.IO.Path.GetFileNameWithoutExtension(Path);

    public bool IsDocs => Name.EndsWith("Docs", StringComparison.Ordinal);

    public bool IsEndpoint => Name.EndsWith("Endpoints", StringComparison.Ordinal);

    /// <summary>The folders whose namespaces this file names, in a using directive or in full.</summary>
    public IEnumerable<string> UsedFolders => Mention().Matches(Text).Select(match => match.Groups[1].Value).Distinct();

    public IReadOnlySet<string> Words => Word().Matches(Text).Select(match => match.Value).ToHashSet();

    public override string ToString() => Path;

    private static List<SourceFile> ReadAll()
    {
        var root = Repository.PathOf("src", "NomadNodes");
        string[] folders = [root, Repository.PathOf("src", "Shared", "Testing")];
        return [.. folders.SelectMany(folder => Directory.EnumerateFiles(folder, "*.cs", SearchOption.AllDirectories))
            .Select(path => System.IO.Path.GetRelativePath(root, path).Replace('\\', '/'))
            .Where(path => !path.StartsWith("obj/", StringComparison.Ordinal) && !path.StartsWith("bin/", StringComparison.Ordinal))
            .Select(path => new SourceFile(path, File.ReadAllText(System.IO.Path.Combine(root, path))))];
    }

    [GeneratedRegex(@"^namespace ([\w.]+)", RegexOptions.Multiline)]
    private static partial Regex Declaration();

    // Names of resources and loggers follow a quote, and paths follow a slash.
    [GeneratedRegex(@"(?<![""/])\bNomadNodes\.([A-Z][A-Za-z]+)")]
    private static partial Regex Mention();

    [GeneratedRegex(@"\b[A-Z]\w+\b")]
    private static partial Regex Word();
}
