using System.Text.Json;
using NomadNodes.Model;

namespace NomadNodes.Emulator;

/// <summary>
/// Reads the built-in seed without the serializer, whose preparation would take a third of the start. This requires that the members of
/// its records have the order of their declarations. A test compares the result with that of <see cref="StateDocumentReader"/>.
/// </summary>
internal static class DemoSeed
{
    public static StateDocument Read()
    {
        using var stream = typeof(DemoSeed).Assembly.GetManifestResourceStream("NomadNodes.Seeds.demo.json")
            ?? throw new InvalidOperationException("The demo seed is not in the assembly.");
        using var document = JsonDocument.Parse(stream);
        var root = document.RootElement;
        var (jobs, allocs) = SeedJobs.Read(root, ReadList(root, nameof(StateDocument.Allocs), Allocation.ReadStored), []);
        return new StateDocument
        {
            NodePools = ReadList(root, nameof(StateDocument.NodePools), NodePool.ReadStored),
            Nodes = ReadList(root, nameof(StateDocument.Nodes), Node.ReadStored),
            Namespaces = ReadList(root, nameof(StateDocument.Namespaces), Namespace.ReadStored),
            Jobs = jobs,
            Allocs = allocs,
        };
    }

    private static List<T> ReadList<T>(JsonElement root, string name, StoredRead<T> read)
        where T : class
    {
        List<T> records = [];
        foreach (var element in root.GetProperty(name).EnumerateArray())
        {
            var compact = StoredWriter.Write(element, static (writer, element) => writer.Put(element));
            records.Add(StoredReader.Read(compact, read)
                ?? throw new InvalidOperationException($"demo.json: order the members of {name}[{records.Count}] as they are declared."));
        }

        return records;
    }
}
