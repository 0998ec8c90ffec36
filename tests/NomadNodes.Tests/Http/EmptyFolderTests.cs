using NomadNodes.Http;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Http;

public sealed class EmptyFolderTests : IDisposable
{
    private static readonly string[] Names = ["a", "b", "c"];

    private readonly string _folder = Directory.CreateTempSubdirectory("nomadnodes-test-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("")]
    [InlineData("missing/nested")]
    public async Task ConcurrentCallers_SeeAllFilesOfOneSet(string name)
    {
        const int Callers = 8;
        var folder = Path.Combine(_folder, name);
        using var start = new Barrier(Callers);

        string FillAndRead(int caller)
        {
            start.SignalAndWait();
            EmptyFolder.Fill(folder, () => Files($"set {caller}"));
            return Assert.Single(Names.Select(file => File.ReadAllText(Path.Combine(folder, file))).Distinct());
        }

        var seen = await Task.WhenAll(Enumerable.Range(0, Callers).Select(caller => Task.Factory.StartNew(
            () => FillAndRead(caller), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)));

        Assert.Single(seen.Distinct());
        Assert.Equal(Names, Directory.GetFileSystemEntries(folder).Select(Path.GetFileName).Order());
    }

    [Theory]
    [InlineData("LOCK", "new")]
    [InlineData("LOCK DRAFT/a DRAFT/other", "new")]
    [InlineData("LOCK DRAFT/a DRAFT/b DRAFT/c", "new")]
    [InlineData("LOCK b DRAFT/a DRAFT/c", "old")]
    [InlineData("a b DRAFT/c", "old")]
    [InlineData("LOCK a b c", "old")]
    public void RemainsOfAKilledProcess_AreReplacedOrCompleted(string remains, string expected)
    {
        Write(remains);

        EmptyFolder.Fill(_folder, () => Files("new"));

        Assert.Equal(Names, Entries());
        Assert.All(Names, name => Assert.Equal(expected, File.ReadAllText(Path.Combine(_folder, name))));
    }

    [Fact]
    public void Draft_IsDropped_IfTheUserHasAddedOneOfItsFiles()
    {
        Write("LOCK DRAFT/a DRAFT/b");
        File.WriteAllText(Path.Combine(_folder, "a"), "own");

        EmptyFolder.Fill(_folder, () => Files("new"));

        Assert.Equal(["a"], Entries());
        Assert.Equal("own", File.ReadAllText(Path.Combine(_folder, "a")));
    }

    [Fact]
    public void FolderWithAFile_IsNotWritten()
    {
        Write(".other");
        var time = new DateTime(2020, 1, 1, 0, 0, 0, DateTimeKind.Utc);
        Directory.SetLastWriteTimeUtc(_folder, time);

        EmptyFolder.Fill(_folder, () => Files("new"));

        Assert.Equal([".other"], Entries());
        Assert.Equal(time, Directory.GetLastWriteTimeUtc(_folder));
    }

    [Fact]
    public void RootOfANewFileSystem_IsEmpty()
    {
        Directory.CreateDirectory(Path.Combine(_folder, "lost+found"));

        EmptyFolder.Fill(_folder, () => Files("new"));

        Assert.Equal([.. Names, "lost+found"], Entries());
    }

    [SystemFact(Needs.SymbolicLinks)]
    public void LinkToAFolder_Stays()
    {
        var target = Directory.CreateDirectory(Path.Combine(_folder, "target"));
        var link = Directory.CreateSymbolicLink(Path.Combine(_folder, "link"), target.FullName);

        EmptyFolder.Fill(link.FullName, () => Files("new"));

        Assert.Equal(Names, target.GetFiles().Select(file => file.Name).Order());
    }

    private static NewFile[] Files(string text) => [.. Names.Select(name => new NewFile(name, text, IsSecret: name == "b"))];

    private string[] Entries() => [.. new DirectoryInfo(_folder).GetFileSystemInfos().Select(entry => entry.Name).Order()];

    private void Write(string names)
    {
        var paths = names
            .Replace("LOCK", EmptyFolder.LockName, StringComparison.Ordinal)
            .Replace("DRAFT", EmptyFolder.DraftName, StringComparison.Ordinal);
        foreach (var path in paths.Split(' ').Select(name => Path.Combine(_folder, name)))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllText(path, "old");
        }
    }
}
