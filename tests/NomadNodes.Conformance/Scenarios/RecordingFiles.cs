namespace NomadNodes.Conformance.Scenarios;

/// <summary>Finds the recordings in the repository, so that an old copy in an output folder is never used.</summary>
internal static class RecordingFiles
{
    private const string Solution = "NomadNodes.sln";

    private static readonly Lazy<IReadOnlyList<Recording>> Recordings = new(() => [.. Files(Folder).Select(Recording.Read)]);

    private static readonly Lazy<IReadOnlyList<Recording>> Older = new(() => [.. Files(Folder + "-versions").Select(Recording.Read)]);

    public static IReadOnlyList<Recording> All => Recordings.Value;

    /// <summary>Gets the recordings of the same scenarios on older versions. Each version has a folder.</summary>
    public static IReadOnlyList<Recording> OfOlderVersions => Older.Value;

    private static string Folder => Path.Combine(FindRoot(), "tests", "NomadNodes.Conformance", "recordings");

    private static List<string> Files(string folder) =>
        [.. Directory.EnumerateFiles(folder, "*.json", SearchOption.AllDirectories).Order(StringComparer.Ordinal)];

    private static string FindRoot()
    {
        for (var folder = new DirectoryInfo(AppContext.BaseDirectory); folder is not null; folder = folder.Parent)
        {
            if (File.Exists(Path.Combine(folder.FullName, Solution)))
            {
                return folder.FullName;
            }
        }

        throw new InvalidOperationException($"No folder above {AppContext.BaseDirectory} holds {Solution}: run the tests from a checkout.");
    }
}
