using NomadNodes.Storage;

namespace NomadNodes.Tests.Storage;

/// <summary>The files of a killed server, with damage that SQLite does not report.</summary>
public sealed class DamagedLogTests : IDisposable
{
    private const int Writes = 4;
    private const int FrameBytes = WriteAheadLog.FrameHeaderBytes + SqlitePragmas.PageSize;

    private readonly StorageDirectory _killed = new();
    private readonly string _logFile;
    private readonly byte[] _log;

    public DamagedLogTests()
    {
        using var running = new StorageDirectory();
        using var storage = running.Open();
        for (var index = 1UL; index <= Writes; index++)
        {
            storage.Save(Batch.Of(index, Batch.Node($"{index}", index)));
        }

        _logFile = WriteAheadLog.Of(_killed.Database);
        File.Copy(running.Database, _killed.Database);
        File.Copy(WriteAheadLog.Of(running.Database), _logFile);
        _log = File.ReadAllBytes(_logFile);
    }

    [Fact]
    public void WrongByte_IsNamed_InTheHeaderAndInEachFrameButTheLast()
    {
        var frames = Enumerable.Range(0, (_log.Length / FrameBytes) - 1).Select(frame => WriteAheadLog.HeaderBytes + (frame * FrameBytes));
        int[] inFrame = [0, 4, 8, 16, WriteAheadLog.FrameHeaderBytes, FrameBytes - 1];
        var places = Enumerable.Range(0, WriteAheadLog.HeaderBytes).Concat(frames.SelectMany(start => inFrame.Select(at => start + at)));

        Assert.Equal(LogState.Whole, WriteAheadLog.Inspect(_killed.Database));
        Assert.All(places, place =>
        {
            File.WriteAllBytes(_logFile, WithWrongByte(place));
            Assert.Equal(LogState.Damaged, WriteAheadLog.Inspect(_killed.Database));
        });
    }

    [Theory]
    [InlineData(0)]
    [InlineData(5 * FrameBytes)]
    public void DamagedLog_OpensWithAWarning_Once(int place)
    {
        File.WriteAllBytes(_logFile, WithWrongByte(place));

        Assert.Contains($"{_logFile} is damaged", Assert.Single(_killed.WarningsOfStart()), StringComparison.Ordinal);
        Assert.InRange(_killed.Reload().RaftIndex, 0UL, Writes - 1UL);
        Assert.Empty(_killed.WarningsOfStart());
    }

    [Theory]
    [InlineData(0, "empty")]
    [InlineData(1, "damaged")]
    [InlineData(WriteAheadLog.HeaderBytes - 1, "damaged")]
    public void LogThatWasCutOff_OpensWithAWarning(int length, string state)
    {
        File.WriteAllBytes(_logFile, _log[..length]);

        Assert.Contains($"{_logFile} is {state}", Assert.Single(_killed.WarningsOfStart()), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void KillInsideTheLastFrame_IsNoDamage(bool wasGrowing)
    {
        File.WriteAllBytes(_logFile, wasGrowing ? _log[..^SqlitePragmas.PageSize] : WithWrongByte(_log.Length - 1));

        Assert.Empty(_killed.WarningsOfStart());
        Assert.Equal(Writes - 1UL, _killed.Reload().RaftIndex);
    }

    [Fact]
    public void LogThatWasOverwrittenFromItsBeginning_IsWhole()
    {
        using var running = new StorageDirectory();
        using var storage = running.Open();
        for (var index = 1UL; index <= 10; index++)
        {
            storage.Save(Batch.Of(index, Batch.Node("a", index)));
            Assert.True(index != 8 || storage.Connection.Checkpoint(CheckpointMode.Passive));
        }

        Assert.Equal(LogState.Whole, WriteAheadLog.Inspect(running.Database));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void DatabaseWithoutContent_IsRejected_AndKeepsItsLog(int length)
    {
        File.WriteAllBytes(_killed.Database, _killed.ReadDatabase()[..length]);

        Assert.Contains("is damaged", Assert.Throws<StorageException>(() => _killed.Open()).Message, StringComparison.Ordinal);
        Assert.Equal(_log, File.ReadAllBytes(_logFile));
    }

    public void Dispose() => _killed.Dispose();

    private byte[] WithWrongByte(int place)
    {
        byte[] log = [.. _log];
        log[place] ^= 0x10;
        return log;
    }
}
