using System.Buffers.Binary;

namespace NomadNodes.Storage;

/// <summary>The write-ahead log beside a database, which has its newest writes while a server runs and after it was killed.</summary>
/// <remarks>The format is described at https://sqlite.org/fileformat2.html#the_write_ahead_log.</remarks>
internal static class WriteAheadLog
{
    internal const int HeaderBytes = 32;
    internal const int FrameHeaderBytes = 24;

    // The lowest bit is set if the checksums read the bytes as big-endian numbers.
    private const uint Magic = 0x377f0682;

    public static string Of(string file) => file + "-wal";

    /// <summary>The index of the log. SQLite creates it from the log if it is missing.</summary>
    public static string IndexOf(string file) => file + "-shm";

    public static bool HasContent(string file) => new FileInfo(Of(file)) is { Exists: true, Length: > 0 };

    /// <summary>SQLite sets byte 18 of a database to 2 before it creates a log, and to 1 only after it has deleted that log.</summary>
    public static bool IsForeign(string file)
    {
        using var database = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        var header = new byte[19];
        return HasContent(file) && TryRead(database, header) && header[18] == 1;
    }

    /// <summary>Reads the log before SQLite does. SQLite ignores everything from the first wrong checksum on, without an error.</summary>
    public static LogState Inspect(string file)
    {
        if (!HasContent(file))
        {
            return File.Exists(Of(file)) ? LogState.Empty : LogState.Missing;
        }

        using var log = new FileStream(Of(file), FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete, 1 << 16);
        var header = new byte[HeaderBytes];
        if (!TryRead(log, header) || (NumberAt(header, 0) & ~1u) != Magic)
        {
            return LogState.Damaged;
        }

        var checksum = new Checksum(isBigEndian: (NumberAt(header, 0) & 1) == 1);
        checksum.Add(header.AsSpan(0, 24));
        var pageSize = NumberAt(header, 8);
        return checksum.Matches(header.AsSpan(24)) && pageSize is >= 512 and <= 65536 && uint.IsPow2(pageSize)
            ? InspectFrames(log, (int)pageSize, header.AsSpan(16, 8), checksum)
            : LogState.Damaged;
    }

    /// <summary>
    /// An invalid frame alone is no damage: a kill can tear the last one, and those of an earlier use of the file follow with another salt.
    /// But a commit with the current salt was written after all frames before it.
    /// </summary>
    private static LogState InspectFrames(Stream log, int pageSize, ReadOnlySpan<byte> salt, Checksum checksum)
    {
        var frame = new byte[FrameHeaderBytes + pageSize];
        var isValid = true;
        while (TryRead(log, frame))
        {
            var isCurrent = frame.AsSpan(8, 8).SequenceEqual(salt);
            if (isValid)
            {
                checksum.Add(frame.AsSpan(0, 8));
                checksum.Add(frame.AsSpan(FrameHeaderBytes));
                isValid = isCurrent && checksum.Matches(frame.AsSpan(16));
            }
            else if (isCurrent && IsCommit(frame))
            {
                return LogState.Damaged;
            }
        }

        return LogState.Whole;
    }

    private static bool IsCommit(ReadOnlySpan<byte> frame) => NumberAt(frame, 4) != 0;

    private static bool TryRead(Stream log, byte[] part) => log.ReadAtLeast(part, part.Length, throwOnEndOfStream: false) == part.Length;

    private static uint NumberAt(ReadOnlySpan<byte> bytes, int offset) => BinaryPrimitives.ReadUInt32BigEndian(bytes[offset..]);

    private sealed class Checksum(bool isBigEndian)
    {
        private uint _first;
        private uint _second;

        public void Add(ReadOnlySpan<byte> bytes)
        {
            for (var at = 0; at < bytes.Length; at += 8)
            {
                _first += Word(bytes[at..]) + _second;
                _second += Word(bytes[(at + 4)..]) + _first;
            }
        }

        public bool Matches(ReadOnlySpan<byte> stored) => NumberAt(stored, 0) == _first && NumberAt(stored, 4) == _second;

        private uint Word(ReadOnlySpan<byte> bytes) =>
            isBigEndian ? BinaryPrimitives.ReadUInt32BigEndian(bytes) : BinaryPrimitives.ReadUInt32LittleEndian(bytes);
    }
}

/// <summary>The state of a write-ahead log before the database is opened.</summary>
internal enum LogState
{
    Missing,
    Empty,
    Damaged,
    Whole,
}
