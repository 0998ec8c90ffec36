using System.Text.RegularExpressions;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Architecture;

/// <summary>A source file of the server, and the folders that it uses.</summary>
internal sealed partial record SourceFile(string Path, string Text)
{
    public static IReadOnlyList<SourceFile> All { get; } = ReadAll();

    private static HashSet<(string Folder, string Type)> AllTypes { get; } =
        [.. All.SelectMany(file => TypeDeclaration().Matches(file.Text).Select(match => (file.Folder, match.Groups[1].Value)))];

    /// <summary>
    /// The top folder, or the subfolder of Emulator. A file that the server shares with the fixture belongs to the folder of its namespace.
    /// </summary>
    public string Folder => Path.StartsWith("../", StringComparison.Ordinal)
        ? FolderOf(Mention().Match(Namespace))
        : FolderInPath().Match(Path).Value;

    public string Namespace => Declaration().Match(Text).Groups[1].Value;

    public string Name => System.IO.Path.GetFileNameWithoutExtension(Path);

    public bool IsDocs => Name.EndsWith("Docs", StringComparison.Ordinal);

    public bool IsEndpoint => Name.EndsWith("Endpoints", StringComparison.Ordinal);

    /// <summary>The folders whose namespaces this file names: in a using directive, in full, or in part before a type.</summary>
    public IEnumerable<string> UsedFolders => Mention().Matches(Text).Select(FolderOf).Union(
        from match in PartlyQualifiedName().Matches(Text)
        from folder in new[] { FolderOf(match), $"Emulator/{FolderOf(match)}" }
        where AllTypes.Contains((folder, match.Groups[2].Value))
        select folder);

    public IReadOnlySet<string> Words => Word().Matches(Text).Select(match => match.Value).ToHashSet();

    public override string ToString() => Path;

    private static string FolderOf(Match name) => name.Groups[1].Value.Replace('.', '/');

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
    [GeneratedRegex(@"(?<![""/])\bNomadNodes\.((?:Emulator\.)?[A-Z][A-Za-z]+)")]
    private static partial Regex Mention();

    [GeneratedRegex(@"(?<!\w\.?)((?:Emulator\.)?[A-Z]\w+)\.([A-Z]\w+)")]
    private static partial Regex PartlyQualifiedName();

    [GeneratedRegex(@"^\w[\w ]* (?:class|struct|interface|enum|record|delegate \S+) ([A-Z]\w*)", RegexOptions.Multiline)]
    private static partial Regex TypeDeclaration();

    [GeneratedRegex(@"^(?:Emulator/)?\w+(?=/)")]
    private static partial Regex FolderInPath();

    [GeneratedRegex(@"\b[A-Z]\w+\b")]
    private static partial Regex Word();
}
