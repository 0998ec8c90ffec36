using System.Text.Json;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Seeding;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Nodes;

/// <summary>The body of POST /_emulator/nodes/scale: <c>{"Count": 5000, "Template": {…}, "Pools": {"gpu": 1, "default": 3}}</c>.</summary>
internal sealed record ScaleRequest(FleetPlan Plan) : IControlRequest<ScaleRequest>
{
    public static readonly string[] Members =
        [nameof(FleetPlan.Count), nameof(FleetPlan.Template), nameof(FleetPlan.Pools), .. BootMembers.Names];

    public static ScaleRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors)
    {
        if (!body.IsEmpty)
        {
            return CheckedJson.Parse(body, errors, Read);
        }

        errors.Add("The body is empty. Send {\"Count\": 5000}.");
        return null;
    }

    private static ScaleRequest? Read(JsonElement root, DocumentErrors errors)
    {
        if (root.ValueKind != JsonValueKind.Object)
        {
            errors.Add("The body is not a JSON object.");
            return null;
        }

        CheckedJson.RejectOthers(root, Members, errors);
        var count = DocumentFleet.ReadCount(root, errors);
        var sent = DocumentFleet.FindTemplate(root);
        var read = DocumentFleet.ReadTemplate(BootMembers.Without(sent), errors);
        var template = DocumentFleet.CompleteTemplate(read, sent, "Template.", errors);
        var boot = BootMembers.Read(sent, "Template.", errors).TimesOf(template, BootMembers.Read(root, "", errors), "Template.", errors);
        return new ScaleRequest(new FleetPlan(count, template, ReadPools(root, template, errors), boot));
    }

    private static List<KeyValuePair<string, double>> ReadPools(JsonElement root, Node template, DocumentErrors errors)
    {
        var pools = new List<KeyValuePair<string, double>>();
        if (CheckedJson.FindMember(root, nameof(FleetPlan.Pools)) is not { ValueKind: not JsonValueKind.Null } element)
        {
            return pools;
        }

        if (element.ValueKind != JsonValueKind.Object)
        {
            errors.Add("Pools: is not an object of node pool names and weights. Use {\"gpu\": 1, \"default\": 3}.");
            return pools;
        }

        if (template.NodePool.Length > 0)
        {
            errors.Add("Pools: the template has a NodePool too. Leave one of them out.");
        }

        foreach (var pool in element.EnumerateObject())
        {
            ReadPool(pool.Name, pool.Value, pools, errors);
        }

        if (pools.Count == 0 && errors.Count == 0)
        {
            errors.Add("Pools: every weight is 0. Give at least one node pool a weight above 0.");
        }

        return pools;
    }

    private static void ReadPool(string name, JsonElement value, List<KeyValuePair<string, double>> pools, DocumentErrors errors)
    {
        if (!NodePoolName.IsValid(name) || name == NodePool.All)
        {
            errors.Add($"Pools: '{name}' is not a node pool that can hold nodes.");
        }
        else if (value.ValueKind == JsonValueKind.Number && value.TryGetDouble(out var weight) && weight is >= 0 and <= 1e9)
        {
            if (weight > 0)
            {
                pools.Add(new(name, weight));
            }
        }
        else
        {
            errors.Add($"Pools.{name}: is not a valid weight. Use a number between 0 and 1000000000.");
        }
    }
}
