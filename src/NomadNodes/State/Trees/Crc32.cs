using System.Buffers.Binary;

namespace NomadNodes.State;

/// <summary>
/// The CRC-32 of joined parts, calculated from the checksums of the parts. Polynomials have their highest power in the lowest bit.
/// </summary>
/// <param name="Value">The checksum of all parts.</param>
/// <param name="Length">The number of bytes in all parts, modulo 2^32.</param>
internal readonly record struct Crc32(uint Value, uint Length)
{
    private const uint Polynomial = 0xEDB88320;
    private const uint One = 1u << 31;

    internal static Crc32 Start => default;

    internal Crc32 Add(DeflatedBlock block) => new(Multiply(block.Shift, Value) ^ block.Checksum, Length + (uint)block.Length);

    internal Crc32 Add(char character) => new(~ShiftByte(~Value ^ character), Length + 1);

    /// <summary>
    /// Gets the factor that makes room for a number of bytes after a checksum: x to the power of eight times this number.
    /// </summary>
    internal static uint ShiftOf(int length)
    {
        var (shift, power) = (One, One >> 8);
        for (; length > 0; length >>= 1)
        {
            if ((length & 1) != 0)
            {
                shift = Multiply(shift, power);
            }

            power = Multiply(power, power);
        }

        return shift;
    }

    internal byte[] ToTrailer()
    {
        var trailer = new byte[8];
        BinaryPrimitives.WriteUInt32LittleEndian(trailer, Value);
        BinaryPrimitives.WriteUInt32LittleEndian(trailer.AsSpan(4), Length);
        return trailer;
    }

    private static uint ShiftByte(uint value)
    {
        for (var bit = 0; bit < 8; bit++)
        {
            value = TimesX(value);
        }

        return value;
    }

    private static uint Multiply(uint left, uint right)
    {
        var product = 0u;
        for (var bit = One; bit != 0; bit >>= 1)
        {
            if ((left & bit) != 0)
            {
                product ^= right;
            }

            right = TimesX(right);
        }

        return product;
    }

    private static uint TimesX(uint value) => (value & 1) != 0 ? (value >> 1) ^ Polynomial : value >> 1;
}
