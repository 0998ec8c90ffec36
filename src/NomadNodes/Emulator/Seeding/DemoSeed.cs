using NomadNodes.Model;

namespace NomadNodes.Emulator;

/// <summary>
/// Reads the built-in seed from its records in the stored form, because preparing the reader of seeds would take a third of the start.
/// StoredDemoTests generates that file from demo.json.
/// </summary>
internal static class DemoSeed
{
    public static StateDocument Read()
    {
        using var stream = typeof(DemoSeed).Assembly.GetManifestResourceStream("NomadNodes.Seeds.demo.stored")
            ?? throw new InvalidOperationException("The demo seed is not in the assembly.");
        var bytes = new byte[stream.Length];
        stream.ReadExactly(bytes);
        ReadOnlyMemory<byte> rest = bytes;
        return new StateDocument
        {
            NodePools = ReadList(ref rest, NodePool.ReadStored),
            Namespaces = ReadList(ref rest, Namespace.ReadStored),
            Nodes = ReadList(ref rest, Node.ReadStored),
            Jobs = ReadList(ref rest, Job.ReadStored),
            Allocs = ReadList(ref rest, Allocation.ReadStored),
        };
    }

    /// <summary>Reads one record from each line, up to an empty line or the end.</summary>
    private static List<T> ReadList<T>(ref ReadOnlyMemory<byte> rest, StoredRead<T> read)
        where T : class
    {
        List<T> records = [];
        while (rest.Span.IndexOf((byte)'\n') is > 0 and var end)
        {
            records.Add(StoredReader.Read(rest[..end], read)
                ?? throw new InvalidOperationException("demo.stored is outdated. StoredDemoTests generates it."));
            rest = rest[(end + 1)..];
        }

        rest = rest.IsEmpty ? rest : rest[1..];
        return records;
    }
}
