using System.Text;
using System.Text.Json;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;

namespace NomadNodes.Emulator.Seeding;

/// <summary>
/// Reads and validates a document. A document with an Index is an exported state, which contains everything and is restored unchanged
/// (<see cref="ExportedState"/>). Any other document is a seed, which contains what clients would send. <see cref="SeededState"/> creates a
/// state from it. Saved objects (<see cref="SavedOutput"/>, <see cref="PoolFile"/>) are seeds, too, and so are several
/// documents in one file (<see cref="SeedParts"/>).
/// </summary>
internal static class StateDocumentReader
{
    // Editors use this member to find the schema. It has no effect here.
    private const string Schema = "$schema";

    private const string Forms = "A seed is a JSON object, Nomad's JSON of nodes, node pools or a job, "
        + "or HCL that has only node_pool blocks. A job in HCL must be converted: nomad job run -output FILE";

    /// <summary>The names of all members of the document.</summary>
    internal static readonly IReadOnlyList<string> Members =
    [
        nameof(StateDocument.Index), nameof(StateDocument.Identity),
        nameof(StateDocument.TableIndexes), nameof(StateDocument.NodePools), nameof(StateDocument.Nodes),
        nameof(StateDocument.Fill), nameof(StateDocument.Fleet),
        nameof(StateDocument.Jobs), nameof(StateDocument.JobSummaries),
        nameof(StateDocument.JobHistories), nameof(StateDocument.JobSubmissions),
        nameof(StateDocument.ScalingPolicies), nameof(StateDocument.ScalingEvents), nameof(StateDocument.Services),
        nameof(StateDocument.Allocs), nameof(StateDocument.Evals), nameof(StateDocument.Deployments),
        nameof(StateDocument.Namespaces), nameof(StateDocument.SchedulerConfiguration), nameof(StateDocument.AutopilotConfiguration),
        nameof(StateDocument.Variables), nameof(StateDocument.ACL),
    ];

    /// <summary>Reads a document.</summary>
    /// <param name="bytes">The document as it was saved.</param>
    /// <param name="limits">The limits for the jobs of a seed.</param>
    /// <param name="errors">Receives the validation errors.</param>
    /// <param name="source">The name of the document in error messages.</param>
    /// <returns>The document, or null if there are errors.</returns>
    public static StateDocument? Read(
        ReadOnlyMemory<byte> bytes, JobLimits limits, DocumentErrors errors, string source = DocumentSource.Body)
    {
        if (DocumentText.Decode(bytes, errors, source) is not { } text
            || ToJson(text, errors, source) is not { } json
            || CheckedJson.ParseText(json, errors, (root, found) => ReadAnyForm(root, limits, found, source), source, SeedParts.Join)
                is not { } document)
        {
            return null;
        }

        errors.AddRange(document.Index is null ? SeedValidation.Validate(document) : ExportedStateValidation.Validate(document));
        if (errors.Count > 0)
        {
            return null;
        }

        if (document.Index is null)
        {
            WaitingServices.Warn(document, errors);
        }

        return document;
    }

    private static ReadOnlyMemory<byte>? ToJson(ReadOnlyMemory<byte> text, DocumentErrors errors, string source)
    {
        if (JsonRoots.DescribeFirstToken(text.Span) is not { } error)
        {
            return text;
        }

        var other = Encoding.UTF8.GetString(text.Span);
        if (!PoolFile.IsPoolFile(other))
        {
            errors.Add($"{source} {error} {Forms}");
        }
        else if (PoolFile.ToSeed(other, source, errors) is { } seed)
        {
            return Encoding.UTF8.GetBytes(seed);
        }

        return null;
    }

    private static StateDocument? ReadAnyForm(JsonElement root, JobLimits limits, DocumentErrors errors, string source)
    {
        using var seed = SavedOutput.ToSeed(root);
        if (seed is not null || root.ValueKind == JsonValueKind.Object)
        {
            return Read(seed?.RootElement ?? root, limits, errors, source);
        }

        errors.Add($"{source} is neither a seed nor a list of nodes or of node pools. Use an object, such as {{\"Nodes\": […]}}.");
        return null;
    }

    private static StateDocument? Read(JsonElement root, JobLimits limits, DocumentErrors errors, string source)
    {
        if (SavedOutput.DescribeUnknown(root, source) is { } unknown)
        {
            errors.Add(unknown);
            return null;
        }

        CheckedJson.RejectOthers(root, Members, errors, Schema, SeedJobs.Job);
        if (CheckedJson.Read(root, ModelJson.Default.StateDocument, "", errors, source) is not { } document)
        {
            return null;
        }

        if (document.Fleet is not null)
        {
            var fleet = CheckedJson.FindMember(root, nameof(StateDocument.Fleet))!.Value;
            document = document with { Fleet = DocumentFleet.CompleteSeed(document.Fleet, fleet, errors) };
        }

        if (document.Index is null)
        {
            document = new SeedJobs(document, limits).Read(root, errors);
        }
        else
        {
            WarnOfWaitingMetadata(document.Nodes ?? [], errors);
        }

        return CompleteNodes(document, root, errors);
    }

    // An edit of Meta looks the same as a change that a client has not sent yet.
    private static void WarnOfWaitingMetadata(IReadOnlyList<Node> nodes, DocumentErrors errors)
    {
        var waiting = nodes.Where(ClientMetadata.WaitsIn)
            .Select(node => $"'{node.Name}' ({string.Join(", ", ClientMetadata.WaitingKeysOf(node).Order(StringComparer.Ordinal))})");
        if (string.Join(", ", waiting) is { Length: > 0 } list)
        {
            errors.Warn(
                nameof(Node.DynamicMeta),
                () => $"Nodes: Meta differs from DynamicMeta, whose values will replace it as waiting changes: {list}. "
                    + "If you have edited Meta, make the same edit in DynamicMeta.");
        }
    }

    private static StateDocument CompleteNodes(StateDocument document, JsonElement root, DocumentErrors errors)
    {
        // If the document has the member twice, the list that is found here is not the one that was read.
        if (CheckedJson.FindMember(root, nameof(StateDocument.Nodes)) is not { ValueKind: JsonValueKind.Array } list
            || document.Nodes?.Count != list.GetArrayLength())
        {
            return document;
        }

        var fills = FillMember.OfNodes(list, document.Fill is true, errors);
        var nodes = document.Index is null ? DocumentNode.CompleteAll(document.Nodes, list, errors) : document.Nodes;
        return document with { Nodes = DocumentSizes.CompleteAll(nodes, list, fills, errors), Fills = fills };
    }
}
