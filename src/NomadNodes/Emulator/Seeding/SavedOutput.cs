using System.Buffers;
using System.Runtime.InteropServices;
using System.Text.Json;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Seeding;

/// <summary>Recognizes the nodes, node pools, jobs and allocations that Nomad prints, in a list or alone.</summary>
internal static class SavedOutput
{
    public const string Nodes = nameof(StateDocument.Nodes);
    public const string NodePools = nameof(StateDocument.NodePools);

    // Every version of Nomad prints one of these members for a node, and none of them for another object. A node is therefore recognized
    // even if it has unknown members.
    private static readonly string[] OnlyOfNodes = [nameof(Node.SchedulingEligibility), nameof(Node.NodeClass), nameof(Node.Drain)];

    // These members identify a node pool. A seed also has a scheduler configuration, but no name.
    private static readonly string[] OnlyOfPools = [nameof(NodePool.SchedulerConfiguration), nameof(NodePool.NodeIdentityTTL)];

    // The JSON of many other tools has these members too, such as a package.json.
    private static readonly HashSet<string> CommonMembers = new(StringComparer.OrdinalIgnoreCase)
    {
        nameof(Node.ID), nameof(Node.Name), nameof(DocumentNode.Version), nameof(NodePool.Description), nameof(DocumentNode.Address),
        nameof(Node.Meta), nameof(Node.Attributes), nameof(Node.Links), nameof(Node.Resources), nameof(Node.Events),
    };

    /// <summary>Gets the list of a seed in which a value belongs, or null if it is no saved output.</summary>
    public static string? ListOf(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Object when IsOfNomad(value) => ListOfRecord(value),
        JsonValueKind.Array when value.GetArrayLength() == 0 => Nodes,
        JsonValueKind.Array when value.EnumerateArray().Any(IsOfNomad) =>
            value.EnumerateArray().Select(ListOfRecord).OfType<string>().Distinct().ToList() is [var only] ? only : null,
        _ => null,
    };

    /// <summary>Gets whether a value is the output for node pools, and not only a node with a misplaced description.</summary>
    public static bool IsOfNodePools(JsonElement value) =>
        (value.ValueKind == JsonValueKind.Array ? value.EnumerateArray().FirstOrDefault() : value) is var first
        && ListOfRecord(first) == NodePools
        && CheckedJson.FindMember(first, nameof(NodePool.SchedulerConfiguration)) is not null;

    /// <summary>Creates a seed for saved output, or for a seed that has one saved object in place of a list.</summary>
    /// <returns>The seed, or null if the document is something else.</returns>
    public static JsonDocument? ToSeed(JsonElement root)
    {
        List<(string Name, JsonElement Value)> members = ListOf(root) is { } list ? [(list, root)]
            : root.ValueKind == JsonValueKind.Object ? [.. root.EnumerateObject().Select(one => (CheckedJson.NameOf(one), one.Value))]
            : [];
        if (root.ValueKind == JsonValueKind.Array ? members.Count == 0 : !members.Exists(IsAlone))
        {
            return null;
        }

        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer))
        {
            writer.WriteStartObject();
            foreach (var member in members)
            {
                var json = JsonMarshal.GetRawUtf8Value(member.Value);
                writer.WritePropertyName(member.Name);
                writer.WriteRawValue(IsAlone(member) ? [(byte)'[', .. json, (byte)']'] : json, skipInputValidation: true);
            }

            writer.WriteEndObject();
        }

        return JsonDocument.Parse(buffer.WrittenMemory, CheckedJson.Tolerant);
    }

    /// <summary>Returns the error for an object that has a name, and is neither recognized nor a seed. Otherwise returns null.</summary>
    /// <param name="source">The name of the document.</param>
    public static string? DescribeUnknown(JsonElement root, string source)
    {
        var pool = ModelJson.Default.NodePool;
        List<string> others = [.. root.EnumerateObject().Select(CheckedJson.NameOf).Where(name => !pool.HasMember(name))];
        if (CheckedJson.FindMember(root, nameof(NodePool.Name)) is null
            || others.Intersect([.. StateDocumentReader.Members, SeedJobs.Job], StringComparer.OrdinalIgnoreCase).Any())
        {
            return null;
        }

        List<string> known = [.. pool.Properties.Concat(ModelJson.Default.Node.Properties).Select(member => member.Name)];
        var misspelling = others.Find(name => !ModelJson.Default.Node.HasMember(name)) is { } unknown
            ? $" {unknown} is a field of neither.{Suggestion.Sentence(unknown, known)}"
            : "";
        return $"{source} is not a seed. "
            + $"Put it into {{\"{NodePools}\": […]}} or {{\"{Nodes}\": […]}} if it is a node pool or a node.{misspelling}";
    }

    /// <summary>
    /// Gets whether an object has a member that is not common, or else has Nomad's spelling. A name and a version describe a program.
    /// </summary>
    private static bool IsOfNomad(JsonElement record)
    {
        List<string> names = record.ValueKind == JsonValueKind.Object ? [.. record.EnumerateObject().Select(CheckedJson.NameOf)] : [];
        return !names.TrueForAll(CommonMembers.Contains)
            || names.Contains(nameof(Node.ID))
            || (names.Contains(nameof(Node.Name)) && !names.Contains(nameof(DocumentNode.Version), StringComparer.OrdinalIgnoreCase));
    }

    private static bool IsAlone((string Name, JsonElement Value) member) =>
        member.Name.Equals(ListOfRecord(member.Value), StringComparison.OrdinalIgnoreCase);

    private static string? ListOfRecord(JsonElement record)
    {
        if (record.ValueKind != JsonValueKind.Object)
        {
            return null;
        }

        var names = record.EnumerateObject().Select(CheckedJson.NameOf).ToHashSet(StringComparer.OrdinalIgnoreCase);
        if (names.Overlaps([Nodes, NodePools]) || !names.Overlaps([nameof(Node.Name), nameof(Node.ID)]))
        {
            return null;
        }

        if (CheckedJson.FindMember(record, nameof(Job.TaskGroups)) is { ValueKind: JsonValueKind.Array })
        {
            return nameof(StateDocument.Jobs);
        }

        if (names.IsSupersetOf([nameof(Allocation.JobID), nameof(Allocation.NodeID), nameof(Allocation.ClientStatus)]))
        {
            return nameof(StateDocument.Allocs);
        }

        var canBeNode = names.Overlaps(OnlyOfNodes) || names.All(ModelJson.Default.Node.HasMember);
        var canBePool = (names.Overlaps(OnlyOfPools) && !names.Overlaps(OnlyOfNodes)) || names.All(ModelJson.Default.NodePool.HasMember);
        return canBeNode == canBePool ? null : canBeNode ? Nodes : NodePools;
    }
}
