using System.Text.Json;
using NomadNodes.Model;
using NomadNodes.Nodes;

namespace NomadNodes.Emulator;

/// <summary>The body of POST /_emulator/nodes/scale: <c>{"Count": 5000, "Template": {…}, "Pools": {"gpu": 1, "default": 3}}</c>.</summary>
internal sealed record ScaleRequest(FleetPlan Plan) : IControlRequest<ScaleRequest>
{
    public static readonly string[] Members =
        [nameof(FleetPlan.Count), nameof(FleetPlan.Template), nameof(FleetPlan.Pools), .. BootMembers.Names];

    private static readonly string[] SeedMembers = [nameof(SeedFleet.Count), nameof(SeedFleet.NodePool), nameof(SeedFleet.Template)];

    public static ScaleRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors)
    {
        if (!body.IsEmpty)
        {
            return CheckedJson.Parse(body, errors, Read);
        }

        errors.Add("The body is empty. Send {\"Count\": 5000}.");
        return null;
    }

    /// <summary>Validates the Fleet of a seed by the rules of the call, and completes its template.</summary>
    public static SeedFleet CompleteSeed(SeedFleet read, JsonElement fleet, DocumentErrors errors)
    {
        var found = new DocumentErrors();
        CheckedJson.RejectOthers(fleet, SeedMembers, found);
        ReadCount(fleet, found);
        var sent = FindTemplate(fleet);
        var template = ReadTemplate(sent, found);
        if (CheckedJson.FindMember(fleet, nameof(SeedFleet.NodePool)) is { ValueKind: JsonValueKind.String } element
            && element.GetString() is { Length: > 0 } pool)
        {
            if (!NodePoolName.IsValid(pool) || pool == NodePool.All)
            {
                found.Add($"NodePool: '{pool}' is not a node pool that can hold nodes.");
            }
            else if (template.NodePool.Length > 0)
            {
                found.Add("NodePool: the template has a NodePool too. Leave one of them out.");
            }
        }

        errors.AddRange(found.Select(error => $"{nameof(StateDocument.Fleet)}.{error}"));
        if (read.Template is null)
        {
            return read;
        }

        var complete = CompleteTemplate(read.Template, sent, "Fleet.Template.", errors);
        var hasExtras = CheckedJson.FindMember(sent, nameof(DocumentNode.ExtraAttributes)) is not null;
        return read with { Template = hasExtras ? complete with { Attributes = template.Attributes } : complete };
    }

    private static Node CompleteTemplate(Node template, JsonElement sent, string place, DocumentErrors errors)
    {
        if (FillMember.Read(sent, place, errors) is false)
        {
            errors.Warn("A fleet is filled", () => $"{place}Fill: was ignored, because the nodes of a fleet are always filled.");
        }

        return DocumentSizes.Complete(template, sent, fill: true, place, errors);
    }

    private static ScaleRequest? Read(JsonElement root, DocumentErrors errors)
    {
        if (root.ValueKind != JsonValueKind.Object)
        {
            errors.Add("The body is not a JSON object.");
            return null;
        }

        CheckedJson.RejectOthers(root, Members, errors);
        var count = ReadCount(root, errors);
        var sent = FindTemplate(root);
        var template = CompleteTemplate(ReadTemplate(BootMembers.Without(sent), errors), sent, "Template.", errors);
        var boot = BootMembers.Read(sent, "Template.", errors).TimesOf(template, BootMembers.Read(root, "", errors), "Template.", errors);
        return new ScaleRequest(new FleetPlan(count, template, ReadPools(root, template, errors), boot));
    }

    private static int ReadCount(JsonElement root, DocumentErrors errors)
    {
        if (CheckedJson.FindMember(root, nameof(FleetPlan.Count)) is not { } element)
        {
            errors.Add($"Count: is missing. Use a whole number between 0 and {Fleet.MaxNodes}.");
            return 0;
        }

        if (element.ValueKind == JsonValueKind.Number && element.TryGetInt32(out var count) && count is >= 0 and <= Fleet.MaxNodes)
        {
            return count;
        }

        errors.Add($"Count: {element.GetRawText()} is not a whole number between 0 and {Fleet.MaxNodes}.");
        return 0;
    }

    private static JsonElement FindTemplate(JsonElement root) => CheckedJson.FindMember(root, nameof(FleetPlan.Template)) ?? default;

    private static Node ReadTemplate(JsonElement element, DocumentErrors errors)
    {
        if (element.ValueKind is JsonValueKind.Undefined or JsonValueKind.Null)
        {
            return new Node();
        }

        var template = CheckedJson.Read(element, ModelJson.Default.Node, nameof(FleetPlan.Template), errors) is { } read
            ? DocumentNode.Complete(read, element, nameof(FleetPlan.Template), errors)
            : new Node();
        if (template.ID.Length > 0)
        {
            errors.Add("Template.ID: is different for each node. Leave it out.");
        }

        if (template.SecretID.Length > 0)
        {
            errors.Add("Template.SecretID: is different for each node. Leave it out.");
        }

        errors.AddRange(NodeValidation.ValidateSent([template with { ID = "" }], isAlone: true).Select(error => "Template." + error));
        return template;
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
