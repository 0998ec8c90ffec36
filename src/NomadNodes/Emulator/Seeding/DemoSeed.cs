using NomadNodes.Model;

namespace NomadNodes.Emulator.Seeding;

/// <summary>
/// The built-in seed. demo.json is a valid seed that leaves out no default value, which a test checks. It can therefore be read like
/// stored records. Preparing the reader of seeds would double the time of a start in memory.
/// </summary>
[StoredRecord]
internal sealed partial record DemoSeed
{
    public IReadOnlyList<NodePool>? NodePools { get; init; }

    public IReadOnlyList<Node>? Nodes { get; init; }

    public IReadOnlyList<Namespace>? Namespaces { get; init; }

    public IReadOnlyList<Job>? Jobs { get; init; }

    public IReadOnlyList<Allocation>? Allocs { get; init; }

    public static StateDocument Read()
    {
        using var stream = typeof(DemoSeed).Assembly.GetManifestResourceStream("NomadNodes.Seeds.demo.json")
            ?? throw new InvalidOperationException("The demo seed is not in the assembly.");
        var json = new byte[stream.Length];
        stream.ReadExactly(json);
        var demo = StoredReader.Read(json, ReadStored, new SharedValues());
        return new()
        {
            NodePools = demo.NodePools,
            Nodes = demo.Nodes,
            Namespaces = demo.Namespaces,
            Jobs = demo.Jobs,
            Allocs = demo.Allocs,
        };
    }
}
