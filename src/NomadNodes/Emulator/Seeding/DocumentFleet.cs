using System.Text.Json;
using NomadNodes.Model;
using NomadNodes.Nodes;

namespace NomadNodes.Emulator.Seeding;

/// <summary>Reads the size and the template of a fleet, in a seed or in a request.</summary>
internal static class DocumentFleet
{
    private const int MaxNodes = 100_000;

    private static readonly string[] SeedMembers = [nameof(SeedFleet.Count), nameof(SeedFleet.NodePool), nameof(SeedFleet.Template)];

    /// <summary>Validates the Fleet of a seed by the rules of POST /_emulator/nodes/scale, and completes its template.</summary>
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

    public static Node CompleteTemplate(Node template, JsonElement sent, string place, DocumentErrors errors)
    {
        if (FillMember.Read(sent, place, errors) is false)
        {
            errors.Warn("A fleet is filled", () => $"{place}Fill: was ignored, because the nodes of a fleet are always filled.");
        }

        return DocumentSizes.Complete(template, sent, fill: true, place, errors);
    }

    public static int ReadCount(JsonElement root, DocumentErrors errors)
    {
        if (CheckedJson.FindMember(root, nameof(SeedFleet.Count)) is not { } element)
        {
            errors.Add($"Count: is missing. Use a whole number between 0 and {MaxNodes}.");
            return 0;
        }

        if (element.ValueKind == JsonValueKind.Number && element.TryGetInt32(out var count) && count is >= 0 and <= MaxNodes)
        {
            return count;
        }

        errors.Add($"Count: {element.GetRawText()} is not a whole number between 0 and {MaxNodes}.");
        return 0;
    }

    public static JsonElement FindTemplate(JsonElement root) => CheckedJson.FindMember(root, nameof(SeedFleet.Template)) ?? default;

    public static Node ReadTemplate(JsonElement element, DocumentErrors errors)
    {
        if (element.ValueKind is JsonValueKind.Undefined or JsonValueKind.Null)
        {
            return new Node();
        }

        var template = CheckedJson.Read(element, ModelJson.Default.Node, nameof(SeedFleet.Template), errors) is { } read
            ? DocumentNode.Complete(read, element, nameof(SeedFleet.Template), errors)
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
}
