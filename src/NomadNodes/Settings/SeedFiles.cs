namespace NomadNodes.Settings;

/// <summary>Finds the seeds that the setting Seed and a reset can name: built-in seeds, files in a folder, or a single file.</summary>
internal static class SeedFiles
{
    public const string Demo = "demo";
    public const string Empty = "empty";

    private const string Extension = ".json";
    private const string PoolExtension = ".hcl";

    /// <summary>Gets the names that a reset can use. Built-in seeds come first.</summary>
    public static IReadOnlyList<string> NamesFor(ServerSettings settings) =>
        [Demo, Empty, .. InFolder(settings.Seeds.Directory).Keys.Order(StringComparer.Ordinal)];

    public static bool IsBuiltIn(string name) => name is Demo or Empty;

    /// <summary>
    /// Returns the path of a seed file, or null if there is no such file. Paths are accepted only in the setting itself, so that a reset
    /// cannot read other files.
    /// </summary>
    public static string? PathOrNull(ServerSettings settings, string name) =>
        InFolder(settings.Seeds.Directory).GetValueOrDefault(name) ?? (name == settings.Seed && File.Exists(name) ? name : null);

    /// <summary>Gets the files that cannot be used, because a built-in seed has the same name.</summary>
    public static IEnumerable<(string Name, string Path)> HiddenFiles(ServerSettings settings) =>
        AllIn(settings.Seeds.Directory).Where(file => IsBuiltIn(file.Name));

    // The name is compared with the existing files, so that it cannot refer to a file outside the folder. The folder is read each time,
    // because its files can change.
    private static Dictionary<string, string> InFolder(string folder)
    {
        var files = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (name, path) in AllIn(folder).Where(file => !IsBuiltIn(file.Name)))
        {
            files.TryAdd(name, path);
        }

        return files;
    }

    // The letter case of the extension is ignored. If two files differ only in their extension, .json in lower case comes first.
    private static IEnumerable<(string Name, string Path)> AllIn(string folder) => folder.Length == 0 || !Directory.Exists(folder)
        ? []
        : Directory.EnumerateFiles(folder)
            .Where(path => Path.GetExtension(path).ToLowerInvariant() is Extension or PoolExtension)
            .OrderBy(path => path.EndsWith(PoolExtension, StringComparison.OrdinalIgnoreCase))
            .ThenBy(path => !path.EndsWith(Extension, StringComparison.Ordinal)).ThenBy(path => path, StringComparer.Ordinal)
            .Select(path => (Path.GetFileNameWithoutExtension(path), path));
}
