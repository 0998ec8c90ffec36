namespace NomadNodes.Testing.Control;

/// <summary>The folders of certificates that the servers of this process share. This type is thread-safe.</summary>
internal static class TemporaryCertificates
{
    private static readonly Lazy<string> Root = new(CreateRoot);

    /// <summary>Returns the folder of a region, which its first server fills.</summary>
    public static string FolderOf(string region) => Path.Combine(Root.Value, region);

    private static string CreateRoot()
    {
        var root = Directory.CreateTempSubdirectory("nomadnodes-certificates-").FullName;
        AppDomain.CurrentDomain.ProcessExit += (_, _) => TryDelete(root);
        return root;
    }

    private static void TryDelete(string root)
    {
        try
        {
            Directory.Delete(root, recursive: true);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // An exception would change the exit code of tests that have passed.
        }
    }
}
