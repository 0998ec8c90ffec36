using System.Security.Cryptography;

namespace NomadNodes.Model;

/// <summary>
/// Generates IDs, secrets and random delays. With a seed, the sequence of IDs and the fractions are the same every time. This type is
/// thread-safe.
/// </summary>
/// <param name="seed">The seed, or null for different values in every run.</param>
internal sealed class SeededRandom(long? seed)
{
    private readonly ulong _base = seed is { } value ? Mix((ulong)value) : (ulong)Random.Shared.NextInt64();
    private Sequence _ids = new(0);

    /// <summary>Gets or sets what finds the IDs that exist. A state can have those of any sequence with the same seed.</summary>
    public Func<UuidKey, bool> IsTaken { get; set; } = static _ => false;

    public bool IsSeeded => seed is not null;

    public Guid NewId() => NewId(static _ => false);

    /// <param name="isReserved">Finds further IDs to avoid.</param>
    public Guid NewId(Func<UuidKey, bool> isReserved)
    {
        Span<byte> bytes = stackalloc byte[UuidKey.ByteCount];
        if (seed is null)
        {
            // Nomad: an ID has 128 random bits, so most IDs lack the version and the variant of a UUID.
            RandomNumberGenerator.Fill(bytes);
            return new Guid(bytes);
        }

        UuidKey id;
        do
        {
            id = Volatile.Read(ref _ids).Next(_base);
        }
        while (IsTaken(id) || isReserved(id));

        id.CopyTo(bytes);
        return new Guid(bytes, bigEndian: true);
    }

    /// <summary>Creates a generator for values that are not visible to clients.</summary>
    public Random NewRandom() => seed is { } value ? new Random(value.GetHashCode()) : new Random();

    /// <summary>Gets a number from 0 to 1 (exclusive) for a key. The result is always the same for the same arguments.</summary>
    /// <param name="key">The key, usually the ID of an object.</param>
    /// <param name="salt">Distinguishes several numbers for the same key.</param>
    public double Fraction(UuidKey key, long salt) =>
        (Mix(Mix(Mix(_base ^ key.High) ^ key.Low) ^ (ulong)salt) >> 11) * (1.0 / (1UL << 53));

    /// <summary>
    /// Starts the sequence of IDs for a state with the given index. A loaded or imported state can contain IDs of an earlier sequence,
    /// which must not be generated again.
    /// </summary>
    public void BeginAt(ulong index) => Volatile.Write(ref _ids, new Sequence(index));

    // The mixing function of SplitMix64. It is bijective, and similar inputs have very different outputs.
    private static ulong Mix(ulong value)
    {
        value += 0x9e3779b97f4a7c15;
        value = (value ^ (value >> 30)) * 0xbf58476d1ce4e5b9;
        value = (value ^ (value >> 27)) * 0x94d049bb133111eb;
        return value ^ (value >> 31);
    }

    private sealed class Sequence(ulong index)
    {
        private long _count;

        public UuidKey Next(ulong seed)
        {
            var high = Mix(Mix(seed ^ index) ^ (ulong)Interlocked.Increment(ref _count));
            // Unlike in Nomad, these IDs have the version 4 and the variant 1. That stays, because users may have written them down.
            return new UuidKey((high & 0xffffffffffff0fff) | 0x4000, (Mix(high) & 0x3fffffffffffffff) | 0x8000000000000000);
        }
    }
}
