using System.Runtime.Versioning;
using NomadNodes.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Storage;

[UnsupportedOSPlatform("windows")]
public sealed class FileModeTests : IDisposable
{
    private const UnixFileMode ReadWrite = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    private readonly StorageDirectory _directory = new();

    [SystemFact(Needs.FileModes)]
    public void NewDirectory_AndAllItsFiles_AreForTheOwnerOnly()
    {
        var path = Path.Combine(_directory.Path, "data");
        using var storage = _directory.Open(options => options with { Directory = path });
        storage.Save(Batch.Of(1, Batch.Node("a", 1)));

        var files = new DirectoryInfo(path).GetFiles();

        Assert.Equal(ReadWrite | UnixFileMode.UserExecute, File.GetUnixFileMode(path));
        Assert.Equal(["lock", "nomadnodes.db", "nomadnodes.db-shm", "nomadnodes.db-wal", "pid"], files.Select(file => file.Name).Order());
        Assert.All(files, file => Assert.Equal(ReadWrite, file.UnixFileMode));
    }

    [SystemFact(Needs.FileModes)]
    public void ExistingDirectoryAndDatabase_KeepTheirModes()
    {
        const UnixFileMode Shared = ReadWrite | UnixFileMode.GroupRead;
        _directory.Store(Batch.Of(1, Batch.Node("a", 1)));
        File.SetUnixFileMode(_directory.Path, Shared | UnixFileMode.UserExecute);
        File.SetUnixFileMode(_directory.Database, Shared);

        using var storage = _directory.Open();
        storage.Accept();

        Assert.Equal(Shared | UnixFileMode.UserExecute, File.GetUnixFileMode(_directory.Path));
        Assert.Equal(Shared, File.GetUnixFileMode(_directory.Database));
        Assert.Equal(Shared, File.GetUnixFileMode(WriteAheadLog.Of(_directory.Database)));
    }

    public void Dispose() => _directory.Dispose();
}
