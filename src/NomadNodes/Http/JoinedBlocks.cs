using NomadNodes.State;

namespace NomadNodes.Http;

/// <summary>A body that is made of blocks that were compressed before. Only the characters between them are added.</summary>
internal sealed class JoinedBlocks : IBody
{
    // A block that is not compressed: a byte that says so, the length and its complement, and the character.
    private static readonly byte[] Comma = Stored(',');

    private readonly List<ReadOnlyMemory<byte>> _pieces;

    /// <param name="list">The elements of a JSON array. It must have compressed pieces.</param>
    /// <param name="coding">The coding. Deflate has no zlib wrapper.</param>
    internal JoinedBlocks(LeafPieces list, ContentCoding coding)
    {
        var isGzip = coding == ContentCoding.Gzip;
        _pieces = new List<ReadOnlyMemory<byte>>((2 * list.Count) + 1)
        {
            (byte[])[.. isGzip ? Compression.GzipHeader : [], .. Stored('[')],
        };
        var checksum = Crc32.Start.Add('[');
        for (var i = 0; i < list.Count; i++)
        {
            if (i > 0)
            {
                _pieces.Add(Comma);
                checksum = checksum.Add(',');
            }

            var block = list.CompressedPiece(i);
            _pieces.Add(block.Bytes);
            checksum = checksum.Add(block);
        }

        checksum = checksum.Add(']');
        _pieces.Add((byte[])[.. Stored(']', isLast: true), .. isGzip ? checksum.ToTrailer() : []]);
        Length = _pieces.Sum(static piece => (long)piece.Length);
    }

    public long Length { get; }

    public int Count => _pieces.Count;

    public ReadOnlyMemory<byte> this[int piece] => _pieces[piece];

    private static byte[] Stored(char character, bool isLast = false) => [isLast ? (byte)1 : (byte)0, 1, 0, 0xFE, 0xFF, (byte)character];
}
