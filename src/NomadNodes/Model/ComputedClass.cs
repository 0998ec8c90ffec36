using System.Buffers.Binary;
using System.Buffers.Text;
using System.Text;

namespace NomadNodes.Model;

/// <summary>
/// Calculates the class with which the scheduler groups equal nodes: <c>v1:</c> and a hash of the datacenter, the node pool, the class, the
/// attributes, the metadata and the device groups. Nomad: the hash is based on 64-bit FNV-1. Maps and members are combined with XOR, so
/// their order does not matter. The order of lists does.
/// </summary>
internal static class ComputedClass
{
    // Keys that are unique for each node are not part of the class.
    private const string UniquePrefix = "unique.";
    private const int LongestClass = 23;

    internal static string Of(Node node)
    {
        var hash = Fnv1.Text("Node")
            ^ Member("Datacenter", Fnv1.Text(node.Datacenter))
            ^ Member("Attributes", Map(node.Attributes, Fnv1.Text))
            ^ Member("Meta", Map(node.Meta, Fnv1.Text))
            ^ Member("NodeClass", Fnv1.Text(node.NodeClass))
            ^ Member("NodePool", Fnv1.Text(node.NodePool))
            ^ Member("NodeResources", Resources(node.NodeResources));
        Span<byte> text = stackalloc byte[LongestClass];
        "v1:"u8.CopyTo(text);
        Utf8Formatter.TryFormat(hash, text["v1:".Length..], out var digits);
        return SharedText.Of(text[..("v1:".Length + digits)]);
    }

    /// <summary>Gets whether a key of the attributes or of the metadata is part of the class.</summary>
    internal static bool DependsOn(string key) => !key.StartsWith(UniquePrefix, StringComparison.Ordinal);

    private static ulong Resources(NodeResources? resources)
        => resources is null ? Fnv1.Number(0) : Fnv1.Text("NodeResources") ^ Member("Devices", List(resources.Devices));

    private static ulong List(IReadOnlyList<NodeDeviceResource>? devices)
    {
        var hash = 0UL;
        for (var i = 0; i < (devices?.Count ?? 0); i++)
        {
            hash = Fnv1.Pair(hash, Device(devices![i]));
        }

        return hash;
    }

    private static ulong Device(NodeDeviceResource device)
        => Fnv1.Text("NodeDeviceResource")
            ^ Member("Vendor", Fnv1.Text(device.Vendor))
            ^ Member("Type", Fnv1.Text(device.Type))
            ^ Member("Name", Fnv1.Text(device.Name))
            ^ Member("Attributes", Map(device.Attributes, Attribute));

    private static ulong Attribute(DeviceAttribute attribute)
        => Fnv1.Text("Attribute")
            ^ Member("Float", attribute.Float is { } real ? Fnv1.Number(BitConverter.DoubleToInt64Bits(real)) : Fnv1.Number(0))
            ^ Member("Int", Fnv1.Number(attribute.Int ?? 0))
            ^ Member("String", attribute.String is { } text ? Fnv1.Text(text) : Fnv1.Number(0))
            ^ Member("Bool", attribute.Bool is { } flag ? Fnv1.Flag(flag) : Fnv1.Number(0))
            ^ Member("Unit", Fnv1.Text(attribute.Unit));

    private static ulong Map<T>(IReadOnlyDictionary<string, T>? map, Func<T, ulong> hash)
    {
        // The enumerators of the maps themselves are structs.
        return map switch
        {
            null => 0,
            CompactMap<T> compact => Entries(compact.GetEnumerator(), hash),
            Dictionary<string, T> dictionary => Entries(dictionary.GetEnumerator(), hash),
            _ => Entries(map.GetEnumerator(), hash),
        };
    }

    private static ulong Entries<TEntries, T>(TEntries entries, Func<T, ulong> hash)
        where TEntries : IEnumerator<KeyValuePair<string, T>>
    {
        var sum = 0UL;
        while (entries.MoveNext())
        {
            var (key, value) = entries.Current;
            sum ^= DependsOn(key) ? Member(key, hash(value)) : 0;
        }

        return sum;
    }

    private static ulong Member(string name, ulong value) => Fnv1.Pair(Fnv1.Text(name), value);

    /// <summary>Calculates the 64-bit FNV-1 hash of bytes. Integers are little-endian.</summary>
    private static class Fnv1
    {
        private const ulong Offset = 0xcbf29ce484222325;
        private const ulong Prime = 0x100000001b3;

        internal static ulong Text(string text)
        {
            var hash = Offset;
            foreach (var character in text)
            {
                if (!char.IsAscii(character))
                {
                    return Bytes(Offset, Encoding.UTF8.GetBytes(text));
                }

                hash = (hash * Prime) ^ character;
            }

            return hash;
        }

        internal static ulong Number(long value)
        {
            Span<byte> bytes = stackalloc byte[sizeof(long)];
            BinaryPrimitives.WriteInt64LittleEndian(bytes, value);
            return Bytes(Offset, bytes);
        }

        internal static ulong Flag(bool value) => Bytes(Offset, [value ? (byte)1 : (byte)0]);

        internal static ulong Pair(ulong first, ulong second)
        {
            Span<byte> bytes = stackalloc byte[2 * sizeof(ulong)];
            BinaryPrimitives.WriteUInt64LittleEndian(bytes, first);
            BinaryPrimitives.WriteUInt64LittleEndian(bytes[sizeof(ulong)..], second);
            return Bytes(Offset, bytes);
        }

        private static ulong Bytes(ulong hash, ReadOnlySpan<byte> bytes)
        {
            foreach (var value in bytes)
            {
                hash = (hash * Prime) ^ value;
            }

            return hash;
        }
    }
}
