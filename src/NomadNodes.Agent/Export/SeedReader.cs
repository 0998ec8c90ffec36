using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Nodes;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Cli.Export;

/// <summary>
/// Reads a cluster and creates a seed. The seed contains what clients sent to the cluster. It does not contain values that the cluster
/// added, or those that <see cref="JobSecrets"/> replaces.
/// </summary>
internal sealed class SeedReader(RemoteCluster cluster, ExportOptions options)
{
    // This number keeps the server busy, but is far below its limit of connections from one address.
    private const int AtOnce = 8;

    private static readonly string[] OfEveryRecord = ["CreateIndex", "ModifyIndex", "Hash"];

    private static readonly string[] OfNodes =
    [
        "SecretID",
        "ComputedClass",
        "Drain",
        "DrainStrategy",
        "LastDrain",
        "Events",
        "StatusUpdatedAt",
        "StatusDescription",
        "LastMissedHeartbeatIndex",
        "LastAllocUpdateIndex",
        "IdentitySigningKeyID", "Resources", "Reserved", .. OfEveryRecord,
    ];

    private static readonly string[] OfJobs =
    [
        "Status",
        "StatusDescription",
        "Stable",
        "Version",
        "VersionTag",
        "SubmitTime",
        "JobModifyIndex",
        "Dispatched",
        "DispatchIdempotencyToken",
        "ParentID",
        "NomadTokenID", "VaultToken", "ConsulToken", "Payload", .. OfEveryRecord,
    ];

    // The description of this namespace in every cluster.
    private const string DefaultNamespace = "default";
    private const string DefaultNamespaceDescription = "Default shared namespace";

    private const string DefaultRegion = "global";

    private readonly JobSecrets _secrets = new(options.KeepValues);
    private readonly ConcurrentQueue<string> _forbidden = new();
    private int _leftOut;
    private int _withoutLayers;

    /// <exception cref="ExportException">A required list cannot be read.</exception>
    public async Task<ExportedSeed> ReadAsync()
    {
        var nodes = await ReadEachAsync(
            await cluster.ReadListAsync("/v1/nodes"),
            stub => $"/v1/node/{Text(stub, "ID")}",
            stub => $"node '{Text(stub, "Name")}'");
        await Parallel.ForEachAsync(
            nodes.Where(node => Text(node, "Status") == NodeStatus.Ready),
            new ParallelOptions { MaxDegreeOfParallelism = AtOnce },
            async (node, _) => await AddMetadataLayersAsync(node));
        var seed = new JsonObject
        {
            ["NodePools"] = ListOf(await ReadNodePoolsAsync(nodes), OfEveryRecord),
            // The nodes of a seed register in the order of the list, so they keep their order of age.
            ["Nodes"] = ListOf(nodes.OrderBy(CreateIndexOf), OfNodes),
        };
        if (options.NodesOnly)
        {
            return await CompleteAsync(seed);
        }

        var namespaces = await cluster.ReadAllowedListAsync("/v1/namespaces", isInEveryVersion: false) ?? [];
        seed["Namespaces"] = ListOf(namespaces.Where(IsChanged), OfEveryRecord);
        string[] names = [.. namespaces.Select(ns => Text(ns, "Name")).Append(DefaultNamespace).Distinct()];
        var jobs = await ReadJobsAsync(names);
        if (options.Allocations)
        {
            seed["Allocs"] = await ReadAllocationsAsync(names, jobs, nodes);
        }

        seed["Jobs"] = ListOf(jobs, OfJobs);
        foreach (var job in seed["Jobs"]!.AsArray())
        {
            _secrets.Redact(job!.AsObject());
        }

        return await CompleteAsync(seed);
    }

    private async Task<ExportedSeed> CompleteAsync(JsonObject seed)
    {
        // Other versions and editions of Nomad have members that a server would warn about when it reads the seed.
        var unsupported = new SortedSet<string>(StringComparer.Ordinal);
        MemberCheck.RemoveUnknown(seed, ModelJson.Default.StateDocument, (name, value) =>
        {
            if (!IsEmpty(value))
            {
                unsupported.Add(name);
            }
        });
        return new ExportedSeed(seed, await SummarizeAsync(seed, unsupported));
    }

    private static bool IsChanged(JsonObject ns) => Text(ns, "Name") != DefaultNamespace
        || Text(ns, "Description") != DefaultNamespaceDescription
        || ns.Any(member => member.Key is not ("Name" or "Description") && !OfEveryRecord.Contains(member.Key) && !IsEmpty(member.Value));

    private static bool IsEmpty(JsonNode? value) => value switch
    {
        null => true,
        JsonObject members => members.All(member => IsEmpty(member.Value)),
        JsonArray list => list.Count == 0,
        _ => value.ToJsonString() is "\"\"" or "0" or "false",
    };

    private static string Text(JsonObject record, string member) =>
        record[member] is JsonValue value && value.TryGetValue<string>(out var text) ? text : "";

    private static ulong CreateIndexOf(JsonObject record) =>
        record["CreateIndex"] is JsonValue value && value.TryGetValue<ulong>(out var index) ? index : 0;

    private static JsonArray ListOf(IEnumerable<JsonObject> records, string[] without)
    {
        var list = new JsonArray();
        foreach (var record in records)
        {
            var own = record.DeepClone().AsObject();
            foreach (var member in without)
            {
                own.Remove(member);
            }

            list.Add(own);
        }

        return list;
    }

    /// <summary>Adds which metadata was set at run time, and which static values it hides. Only the node's client knows that.</summary>
    private async Task AddMetadataLayersAsync(JsonObject node)
    {
        var layers = await cluster.FindOfClientAsync($"/v1/client/metadata?node_id={Uri.EscapeDataString(Text(node, "ID"))}");
        if (layers?["Meta"] is not JsonObject merged)
        {
            Interlocked.Increment(ref _withoutLayers);
        }
        else if (layers["Dynamic"] is JsonObject { Count: > 0 } dynamic)
        {
            var hidden = (layers["Static"] as JsonObject ?? []).Where(pair => dynamic.ContainsKey(pair.Key));
            // The client can have changes that its node does not have yet.
            node[nameof(Node.Meta)] = merged.DeepClone();
            node[nameof(Node.DynamicMeta)] = dynamic.DeepClone();
            node[nameof(Node.HiddenMeta)] = new JsonObject(hidden.Select(pair => KeyValuePair.Create(pair.Key, pair.Value?.DeepClone())));
        }
    }

    /// <summary>Reads the node pools. Pools that the token may not read are created from the names in the nodes.</summary>
    private async Task<IEnumerable<JsonObject>> ReadNodePoolsAsync(IReadOnlyList<JsonObject> nodes)
    {
        var pools = await cluster.ReadAllowedListAsync("/v1/node/pools", isInEveryVersion: false) ?? [];
        var known = pools.Select(pool => Text(pool, "Name")).Concat(["", "all", "default"]).ToHashSet();
        foreach (var name in nodes.Select(node => Text(node, "NodePool")).Distinct().Where(name => !known.Contains(name)))
        {
            _forbidden.Enqueue($"node pool '{name}'");
        }

        return pools.Where(pool => Text(pool, "Name") is not ("all" or "default"));
    }

    /// <summary>
    /// Jobs that have ended are left out, because they would start again. Child jobs are left out, because their parents create them.
    /// </summary>
    private async Task<IReadOnlyList<JsonObject>> ReadJobsAsync(string[] namespaces)
    {
        var stubs = await ReadOfNamespacesAsync(namespaces, "jobs", "");
        var living = stubs
            .Where(stub =>
                Text(stub, "Status") != "dead"
                && stub["Stop"]?.GetValueKind() is not JsonValueKind.True
                && Text(stub, "ParentID").Length == 0)
            .ToList();
        _leftOut = stubs.Count - living.Count;
        return await ReadEachAsync(
            living,
            stub => $"/v1/job/{Uri.EscapeDataString(Text(stub, "ID"))}?namespace={Uri.EscapeDataString(Text(stub, "Namespace"))}",
            stub => $"job '{Text(stub, "ID")}' of the namespace '{Text(stub, "Namespace")}'");
    }

    /// <summary>
    /// Reads a list for each namespace separately, because a list of all namespaces silently leaves out those that the token may not read.
    /// </summary>
    private async Task<IReadOnlyList<JsonObject>> ReadOfNamespacesAsync(string[] namespaces, string list, string query)
    {
        var records = new List<JsonObject>();
        foreach (var name in namespaces)
        {
            if (await cluster.ReadAllowedListAsync($"/v1/{list}?namespace={Uri.EscapeDataString(name)}{query}") is { } own)
            {
                // Servers without namespaces do not name any.
                foreach (var record in own)
                {
                    record["Namespace"] ??= name;
                    records.Add(record);
                }
            }
            else
            {
                _forbidden.Enqueue($"{list} of the namespace '{name}'");
            }
        }

        return records;
    }

    private async Task<JsonArray> ReadAllocationsAsync(string[] namespaces, IReadOnlyList<JsonObject> jobs, IReadOnlyList<JsonObject> nodes)
    {
        var ofJobs = jobs.Select(job => (Text(job, "Namespace"), Text(job, "ID"))).ToHashSet();
        var onNodes = nodes.Select(node => Text(node, "ID")).ToHashSet();
        // Unknown allocations are included, because their clients can come back. The resources contain the ports.
        var living = (await ReadOfNamespacesAsync(namespaces, "allocations", "&resources=true"))
            .Where(alloc => Text(alloc, "DesiredStatus") == "run" && Text(alloc, "ClientStatus") is "pending" or "running" or "unknown")
            .Where(alloc => ofJobs.Contains((Text(alloc, "Namespace"), Text(alloc, "JobID"))) && onNodes.Contains(Text(alloc, "NodeID")));
        var list = new JsonArray();
        foreach (var alloc in living)
        {
            list.Add(Described(alloc));
        }

        return list;
    }

    private static JsonObject Described(JsonObject alloc)
    {
        string[] members =
            ["ID", "Namespace", "JobID", "TaskGroup", "Name", "NodeID", "ClientStatus", "AllocatedResources", "CreateTime", "ModifyTime"];
        var own =
            new JsonObject(members.Where(alloc.ContainsKey).Select(member => KeyValuePair.Create(member, alloc[member]?.DeepClone())));
        if (alloc["DeploymentStatus"]?["Healthy"] is { } healthy)
        {
            own["DeploymentStatus"] = new JsonObject { ["Healthy"] = healthy.DeepClone() };
        }

        return own;
    }

    /// <summary>Reads the objects in the order of the stubs. Objects that no longer exist are left out.</summary>
    private async Task<IReadOnlyList<JsonObject>> ReadEachAsync(
        IReadOnlyList<JsonObject> stubs, Func<JsonObject, string> pathOf, Func<JsonObject, string> nameOf)
    {
        var read = new JsonObject?[stubs.Count];
        await Parallel.ForAsync(0, stubs.Count, new ParallelOptions { MaxDegreeOfParallelism = AtOnce }, async (i, _) =>
        {
            (read[i], var isAllowed) = await cluster.FindAsync(pathOf(stubs[i]));
            if (!isAllowed)
            {
                _forbidden.Enqueue(nameOf(stubs[i]));
            }
        });
        return [.. read.OfType<JsonObject>()];
    }

    private async Task<string> SummarizeAsync(JsonObject seed, SortedSet<string> unsupported)
    {
        var read = string.Join(", ", seed.Select(member => CountText.Of(member.Value!.AsArray().Count, NounOf(member.Key))));
        var jobs = _leftOut > 0 ? $", {CountText.Of(_leftOut, "job")} (finished, or started by another job)" : "";
        var redacted = _secrets.Redacted > 0
            ? $" The export replaced {CountText.Of(_secrets.Redacted, "value")} in jobs with '{SecretNames.Redacted}', because such "
                + "values may be secret (--keep-values keeps them)."
            : "";
        var members = unsupported.Count > 0 ? $" Left out because NomadNodes does not support them: {string.Join(", ", unsupported)}." : "";
        var metadata = _withoutLayers > 0
            ? $" The metadata of {CountText.Of(_withoutLayers, "ready node")} is all static in the seed, "
                + "because the client did not return it."
            : "";
        return $"Exported from {cluster.Address}: {read}. Not included: node secrets, ACL tokens, variables, drains, "
            + $"history{jobs}.{redacted} Secrets can remain, so read the seed before you share it."
            + $"{members}{metadata}{await DescribeForbiddenAsync()}{await RemoteVersion.DescribeAsync(cluster)}"
            + await DescribeRegionAsync(seed);
    }

    private static string NounOf(string list) => list switch
    {
        "NodePools" => "node pool",
        "Nodes" => "node",
        "Namespaces" => "namespace",
        "Allocs" => "allocation",
        "Jobs" => "job",
        _ => throw new UnreachableException(list),
    };

    private async Task<string> DescribeForbiddenAsync()
    {
        var forbidden = _forbidden.IsEmpty ? "" : $" The token cannot read: {string.Join(", ", _forbidden.Order(StringComparer.Ordinal))}.";
        // Servers do not list these objects for a token without the permission.
        return options.NodesOnly || !await cluster.HasLimitedTokenAsync()
            ? forbidden
            : $"{forbidden} It is not a management token, so there can be further namespaces that it cannot list.";
    }

    private async Task<string> DescribeRegionAsync(JsonObject seed)
    {
        var region = options.Region.Length > 0
            ? options.Region
            : (seed["Jobs"] as JsonArray)?.Select(job => Text(job!.AsObject(), "Region")).FirstOrDefault(name => name.Length > 0);
        region ??= await cluster.FindOnlyRegionAsync();
        return region is null or DefaultRegion ? "" : $" Start the server with --Agent:Region {region}, the region of this cluster.";
    }
}

/// <summary>The result of an export.</summary>
/// <param name="Document">The seed.</param>
/// <param name="Summary">A text that lists what was exported and what was not.</param>
internal sealed record ExportedSeed(JsonObject Document, string Summary);
