using System.Buffers.Binary;
using System.IO.Compression;

namespace NomadNodes.State;

/// <summary>
/// Bytes in a compressed form that ends at a whole byte, so that blocks can be joined to one stream without being compressed again.
/// </summary>
/// <param name="Bytes">The compressed bytes, without a header and an end.</param>
/// <param name="Checksum">The CRC-32 of the original bytes.</param>
/// <param name="Length">The number of original bytes.</param>
internal sealed record DeflatedBlock(ReadOnlyMemory<byte> Bytes, uint Checksum, int Length)
{
    private const int GzipHeaderSize = 10;
    private const int GzipTrailerSize = 8;

    /// <summary>Gets the factor for the checksum of what comes before the block.</summary>
    public uint Shift { get; } = Crc32.ShiftOf(Length);

    /// <summary>Compresses bytes.</summary>
    /// <param name="bytes">The bytes, at least one.</param>
    /// <param name="before">Bytes that the block can refer to. It is then valid only directly after them.</param>
    public static DeflatedBlock Of(ReadOnlySpan<byte> bytes, ReadOnlySpan<byte> before = default)
    {
        using var target = new MemoryStream(bytes.Length / 8);
        var start = GzipHeaderSize;
        int end;
        using (var gzip = new GZipStream(target, CompressionLevel.Optimal, leaveOpen: true))
        {
            if (!before.IsEmpty)
            {
                gzip.Write(before);
                gzip.Flush();
                start = (int)target.Length;
            }

            gzip.Write(bytes);
            // Completes the block, so that the rest of the stream is only its end.
            gzip.Flush();
            end = (int)target.Length;
        }

        var whole = target.GetBuffer().AsSpan(0, (int)target.Length);
        return new DeflatedBlock(
            whole[start..end].ToArray(),
            Crc32.OfRest(BinaryPrimitives.ReadUInt32LittleEndian(whole[^GzipTrailerSize..]), before, bytes.Length),
            bytes.Length);
    }
}

/// <summary>An object that creates its response on demand, plain or compressed.</summary>
internal interface IStoredObject
{
    ReadOnlyMemory<byte> Full { get; }

    DeflatedBlock Compressed { get; }
}

/// <summary>A list whose pieces are also there in a compressed form.</summary>
internal interface ICompressedPieces
{
    int Count { get; }

    /// <summary>Gets a piece. Each but the first is valid only after the previous one and a comma.</summary>
    DeflatedBlock CompressedPiece(int at);
}
