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

    /// <summary>Compresses at least one byte.</summary>
    public static DeflatedBlock Of(ReadOnlySpan<byte> bytes)
    {
        using var target = new MemoryStream(bytes.Length / 8);
        int end;
        using (var gzip = new GZipStream(target, CompressionLevel.Optimal, leaveOpen: true))
        {
            gzip.Write(bytes);
            // Completes the block, so that the rest of the stream is only its end.
            gzip.Flush();
            end = (int)target.Length;
        }

        var whole = target.GetBuffer().AsSpan(0, (int)target.Length);
        return new DeflatedBlock(
            whole[GzipHeaderSize..end].ToArray(), BinaryPrimitives.ReadUInt32LittleEndian(whole[^GzipTrailerSize..]), bytes.Length);
    }
}
