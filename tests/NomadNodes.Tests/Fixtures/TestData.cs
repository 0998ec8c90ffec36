using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Fixtures;

/// <summary>The tests in tests/fixtures/testdata. Some fail on purpose, so they run only in a copy, beside a fixture.</summary>
internal static class TestData
{
    /// <param name="name">A folder of the test data, as in <c>go/early</c>.</param>
    public static void CopyTo(string folder, string name) => Copy(Repository.PathOf("tests", "fixtures", "testdata", name), folder);

    public static void CopyGoFixtureTo(string folder) => Copy(Repository.PathOf("fixtures", "go", "nomadtest"), folder);

    private static void Copy(string source, string folder)
    {
        foreach (var file in Directory.EnumerateFiles(source, "*", SearchOption.AllDirectories))
        {
            var copy = Path.Combine(folder, Path.GetRelativePath(source, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy, overwrite: true);
        }
    }
}
