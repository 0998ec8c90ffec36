using System.Text.Json;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Seeding;
using NomadNodes.Model;
using NomadNodes.Nodes;

namespace NomadNodes.Emulator.Nodes;

/// <summary>The body of PUT /_emulator/nodes: one node, a list of nodes, or <c>{"Nodes": […], "Fill": true}</c>.</summary>
/// <param name="Boots">The times of the machines that boot, by the position of their nodes.</param>
/// <remarks>The API document lists the public properties as fields of the request.</remarks>
internal sealed record NodesRequest(IReadOnlyList<Node> Nodes, bool Fill, IReadOnlyList<BootTimes?>? Boots = null)
    : IControlRequest<NodesRequest>
{
    private static readonly string[] Members = [nameof(Nodes), nameof(Fill)];
    private static readonly StoredMembers StoredMembers = new(Members);

    /// <summary>Gets the fields of both forms of an object, so also those of a single node.</summary>
    public static IReadOnlyList<string> Fields =>
        [.. Members, .. BootMembers.Names, .. ControlBody.FieldsOf(typeof(Node)), .. ControlBody.FieldsOf(typeof(DocumentNode))];

    /// <summary>Gets whether each node is filled, by its position. A node's own Fill takes precedence over the request's.</summary>
    internal IReadOnlyList<bool> Fills { get => field ?? [.. Nodes.Select(_ => Fill)]; private init; }

    private bool IsAlone { get; init; }

    public static NodesRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors)
    {
        if (body.IsEmpty)
        {
            errors.Add("The body is empty. Send a node, a list of nodes, or {\"Nodes\": […], \"Fill\": true}.");
            return null;
        }

        if (DocumentText.Decode(body, errors) is not { } text)
        {
            return null;
        }

        var request = ReadIfFlawless(text.Span) ?? CheckedJson.ParseText(text, errors, Read, join: SeedParts.Join);
        if (request is not null)
        {
            errors.AddRange(NodeValidation.ValidateSent(request.Nodes, request.IsAlone));
        }

        return request;
    }

    // The serializer makes adding thousands of complete nodes almost three times slower. Only errors, warnings and rare fields need it.
    private static NodesRequest? ReadIfFlawless(ReadOnlySpan<byte> text) => StoredReader.ReadStrictly(text, ReadListOrWrapped);

    private static NodesRequest? ReadListOrWrapped(ref StoredReader reader)
    {
        if (!reader.IsAt('{'))
        {
            return IfComplete(DocumentNode.ReadList(ref reader), fill: false);
        }

        IReadOnlyList<Node>? nodes = null;
        var (fill, member, seen) = (false, -1, 0UL);
        reader.BeginObject();
        while (reader.NextMember(StoredMembers, ref member, ref seen))
        {
            if (Members[member] == nameof(Fill))
            {
                fill = reader.Bool();
            }
            else
            {
                nodes = DocumentNode.ReadList(ref reader);
            }
        }

        return IfComplete(nodes, fill);
    }

    private static NodesRequest? IfComplete(IReadOnlyList<Node>? nodes, bool fill) =>
        nodes is null || nodes.Any(node => DocumentSizes.NeedsDocument(node, fill)) ? null : new NodesRequest(nodes, fill);

    private static NodesRequest? Read(JsonElement root, DocumentErrors errors)
    {
        if (SavedOutput.IsOfNodePools(root))
        {
            errors.Add("The body contains node pools, not nodes. Send it to PUT /_emulator/state.");
            return null;
        }

        switch (root.ValueKind)
        {
            case JsonValueKind.Array:
                return ReadList(root, fill: false, default, errors);
            case JsonValueKind.Object when CheckedJson.FindMember(root, nameof(Nodes)) is { } nodes:
                return ReadWrapped(root, nodes, errors);
            case JsonValueKind.Object:
                return ReadAlone(root, errors);
            default:
                errors.Add("The body is not a JSON object or list.");
                return null;
        }
    }

    private static NodesRequest? ReadAlone(JsonElement root, DocumentErrors errors)
    {
        var boot = BootMembers.Read(root, "", errors);
        var fill = FillMember.Read(root, "", errors) is true;
        var element = BootMembers.Without(root);
        if (CheckedJson.Read(element, ModelJson.Default.Node, "", errors) is not { } read)
        {
            return null;
        }

        var node = DocumentSizes.Complete(DocumentNode.Complete(read, element, "", errors), element, fill, "", errors);
        return new([node], fill, [boot.TimesOf(node, default, "", errors)]) { IsAlone = true };
    }

    private static NodesRequest ReadList(JsonElement list, bool fill, BootMembers ofRequest, DocumentErrors errors)
    {
        var nodes = DocumentNode.ReadList(BootMembers.Without(list, FillMember.Name), errors);
        // If a node could not be read, the positions of the others are not known.
        if (nodes.Count < list.GetArrayLength())
        {
            return new NodesRequest(nodes, fill);
        }

        var fills = FillMember.OfNodes(list, fill, errors);
        var boots = list.EnumerateArray()
            .Select((element, i) => BootMembers.Read(element, $"Nodes[{i}].", errors).TimesOf(nodes[i], ofRequest, $"Nodes[{i}].", errors))
            .ToList();
        return new NodesRequest(DocumentSizes.CompleteAll(nodes, list, fills, errors), fill, boots) { Fills = fills };
    }

    private static NodesRequest ReadWrapped(JsonElement root, JsonElement nodes, DocumentErrors errors)
    {
        CheckedJson.RejectOthers(root, [.. Members, .. BootMembers.Names], errors);
        var fill = FillMember.Read(root, "", errors) is true;
        if (nodes.ValueKind == JsonValueKind.Array)
        {
            return ReadList(nodes, fill, BootMembers.Read(root, "", errors), errors);
        }

        errors.Add("Nodes: is not a list. Use a list, such as [{\"Name\": \"web\"}].");
        return new NodesRequest([], false);
    }
}
