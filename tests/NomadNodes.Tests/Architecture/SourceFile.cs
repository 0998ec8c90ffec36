using System.Text.RegularExpressions;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Architecture;

/// <summary>A source file of the server, and the rooms that it uses.</summary>
internal sealed partial record SourceFile(string Path, string Text)
{
    public static IReadOnlyList<SourceFile> All { get; } = ReadAll();

    /// <summary>The folder. Settings and Errors are public namespaces inside of other folders, and count as separate rooms.</summary>
    public string Room => InnerRoom().Match(Text) is { Success: true } inner ? inner.Groups[1].Value : Path[..Path.IndexOf('/')];

    public string Name => System.IO.Path.GetFileNameWithoutExtension(Path);

    public bool IsEndpoint => Name.EndsWith("Endpoints", StringComparison.Ordinal);

    /// <summary>The rooms whose namespaces this file names, in a using directive or in full.</summary>
    public IEnumerable<string> UsedRooms => Mention().Matches(Text).Select(match => match.Groups[1].Value).Distinct();

    public IReadOnlySet<string> Words => Word().Matches(Text).Select(match => match.Value).ToHashSet();

    public override string ToString() => Path;

    private static List<SourceFile> ReadAll()
    {
        var root = Repository.PathOf("src", "NomadNodes");
        return [.. Directory.EnumerateFiles(root, "*.cs", SearchOption.AllDirectories)
            .Select(path => System.IO.Path.GetRelativePath(root, path).Replace('\\', '/'))
            .Where(path => !path.StartsWith("obj/", StringComparison.Ordinal) && !path.StartsWith("bin/", StringComparison.Ordinal))
            .Select(path => new SourceFile(path, File.ReadAllText(System.IO.Path.Combine(root, path))))];
    }

    [GeneratedRegex(@"^namespace NomadNodes\.(Settings|Errors);", RegexOptions.Multiline)]
    private static partial Regex InnerRoom();

    // Names of resources and loggers follow a quote, and paths follow a slash.
    [GeneratedRegex(@"(?<![""/])\bNomadNodes\.([A-Z][A-Za-z]+)")]
    private static partial Regex Mention();

    [GeneratedRegex(@"\b[A-Z]\w+\b")]
    private static partial Regex Word();
}
