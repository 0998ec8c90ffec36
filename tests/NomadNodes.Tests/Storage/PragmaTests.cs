using NomadNodes.Settings;
using NomadNodes.Storage;

namespace NomadNodes.Tests.Storage;

public sealed class PragmaTests : IDisposable
{
    private readonly StorageDirectory _directory = new();

    [Theory]
    [InlineData("journal_mode", "wal")]
    [InlineData("synchronous", "2")]
    [InlineData("fullfsync", "1")]
    [InlineData("checkpoint_fullfsync", "1")]
    [InlineData("wal_autocheckpoint", "1000")]
    [InlineData("busy_timeout", "5000")]
    [InlineData("page_size", "4096")]
    [InlineData("cache_spill", "1000")]
    [InlineData("encoding", "UTF-8")]
    public void Writer_HasThePragma_ByDefault(string pragma, string value)
    {
        using var storage = _directory.Open(_ => new SqliteStorageOptions(_directory.Path));

        Assert.Equal(value, storage.Connection.Read($"PRAGMA {pragma}"));
    }

    [Theory]
    [InlineData(nameof(Durability.Off), "0")]
    [InlineData(nameof(Durability.Normal), "1")]
    [InlineData(nameof(Durability.Full), "2")]
    public void Writer_IsAsSynchronous_AsItWasAskedToBe(string synchronous, string value)
    {
        using var storage = _directory.Open(options => options with { Synchronous = Enum.Parse<Durability>(synchronous) });

        storage.Accept();

        Assert.Equal(value, storage.Connection.Read("PRAGMA synchronous"));
    }

    [Fact]
    public void AcceptedFile_IsInTheLogModeAgain_AfterAStop()
    {
        _directory.Store(Batch.Of(1, Batch.Node("a", 1)));
        using var storage = _directory.Open();
        Assert.Equal("delete", storage.Connection.Read("PRAGMA journal_mode"));

        storage.Accept();

        Assert.Equal("wal", storage.Connection.Read("PRAGMA journal_mode"));
        Assert.Equal(["a 1 1 {}"], storage.Load().Tables[StateTables.Nodes].Describe());
    }

    /// <summary>Earlier versions can lose commits if one connection resets the log while another one begins a checkpoint.</summary>
    [Fact]
    public void Sqlite_HasTheFixOfTheWalResetBug()
    {
        using var storage = _directory.Open();

        var version = Version.Parse(storage.Connection.ServerVersion);

        Assert.True(version >= new Version(3, 51, 3), $"SQLite has the version {version}.");
    }

    public void Dispose() => _directory.Dispose();
}
