using System.Runtime.Versioning;
using NomadNodes.Errors;
using NomadNodes.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Storage;

[UnsupportedOSPlatform("windows")]
public sealed class ReadOnlyTests : IDisposable
{
    private const UnixFileMode Read = UnixFileMode.UserRead | UnixFileMode.GroupRead | UnixFileMode.OtherRead;
    private const UnixFileMode Write = UnixFileMode.UserWrite | UnixFileMode.GroupWrite | UnixFileMode.OtherWrite;
    private const UnixFileMode Enter = UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    private readonly StorageDirectory _directory = new();

    [SystemFact(Needs.FileModes)]
    public void Start_Succeeds_IfTheModesAllowIt()
    {
        Allow(directory: Read | Write | Enter, files: Read | Write);

        Assert.Null(OrdinaryUser.Run(() => _directory.Store(Batch.Of(2, Batch.Node("a", 2)))));
    }

    [SystemFact(Needs.FileModes)]
    public void Start_IsRejected_IfTheDirectoryIsReadOnly()
    {
        Allow(directory: Read | Enter, files: Read);

        AssertRejected($"The data directory '{_directory.Path}' cannot be written", $"give {ServerUser.Text} the right to write there");
    }

    [SystemFact(Needs.FileModes)]
    public void Start_IsRejected_IfTheDatabaseIsReadOnly()
    {
        Allow(directory: Read | Write | Enter, files: Read | Write);
        File.SetUnixFileMode(_directory.Database, Read);

        AssertRejected($"The database '{_directory.Database}' cannot be written", $"Give {ServerUser.Text} the right to write the file");
    }

    public void Dispose()
    {
        Allow(directory: Read | Write | Enter, files: Read | Write);
        _directory.Dispose();
    }

    private void Allow(UnixFileMode directory, UnixFileMode files)
    {
        if (!File.Exists(_directory.Database))
        {
            _directory.Store(Batch.Large(1));
        }

        foreach (var file in Directory.GetFiles(_directory.Path))
        {
            File.SetUnixFileMode(file, files);
        }

        File.SetUnixFileMode(_directory.Path, directory);
    }

    private void AssertRejected(params string[] parts)
    {
        var before = _directory.ReadDatabase();
        var error = Assert.IsType<StorageException>(OrdinaryUser.Run(() => _directory.Open().Dispose())).Message;
        Assert.All(parts, part => Assert.Contains(part, error, StringComparison.Ordinal));
        Assert.Equal(before, _directory.ReadDatabase());
    }
}
