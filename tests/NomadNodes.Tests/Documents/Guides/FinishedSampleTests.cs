using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>A sample has the files with which its guide ends.</summary>
public sealed class FinishedSampleTests
{
    [Fact]
    public void Watcher_HasTheFinishedFiles()
    {
        var sample = Directory.GetFiles(Repository.PathOf("samples", "go", "watcher"), "*.go")
            .ToDictionary(file => Path.GetFileName(file), file => File.ReadAllText(file).ReplaceLineEndings("\n"));

        // The guide does not print this test.
        Assert.True(sample.Remove("silence_test.go"));
        Assert.Equal(sample, Guide.RunsOf("test-a-watcher.md")[^1].Files);
    }

    [Fact]
    public void Script_HasTheFinishedFiles()
    {
        var files = ScriptGuideTests.ReadRuns()[^1].Files;

        Assert.Equal(3, files.Count);
        Assert.All(files, file =>
            Assert.Equal(file.Value, File.ReadAllText(Repository.PathOf("samples", "shell", file.Key)).ReplaceLineEndings("\n")));
    }
}
