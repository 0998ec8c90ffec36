using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Cli.Export;

/// <summary>
/// Reads a cluster and creates a seed. The seed contains what clients sent to the cluster, and with allocations also the work in
/// progress. It does not contain the history, or the values that <see cref="SeedSecrets"/> replaces.
/// </summary>
/// <remarks>Each record is reduced when it arrives, so that the memory follows the size of the seed.</remarks>
internal sealed class SeedReader(RemoteCluster cluster, ExportOptions options, TimeProvider time, IProgress<string> progress)
{
    // This number keeps the server busy, but is far below its limit of connections from one address.
    private const int AtOnce = 8;

    private const string DefaultNamespace = "default";

    // The description of that namespace in every cluster.
    private const string DefaultNamespaceDescription = "Default shared namespace";

    private static readonly string[] OmittedJobMembers =
    [
        "Status",
        "StatusDescription",
        "Version",
        "VersionTag",
        "SubmitTime",
        "JobModifyIndex",
        "DispatchIdempotencyToken",
        "NomadTokenID", "VaultToken", "ConsulToken", "Payload", .. RemoteRecords.Bookkeeping,
    ];

    private static readonly string[] OmittedJobMembersWithoutAllocations = ["Stable", "Dispatched", "ParentID", .. OmittedJobMembers];

    private readonly SeedSecrets _secrets = new(options.KeepValues, options.KeptKeys);
    private readonly SeedRecordFactory _records = new();
    private readonly ExportSummary _summary = new(cluster, options);

    /// <returns>The seed, and a text that lists what was exported and what was not.</returns>
    /// <exception cref="ExportException">A required list cannot be read.</exception>
    public async Task<(ExportedSeed Seed, string Summary)> ReadAsync()
    {
        var nodes = await ReadNodesAsync();
        var namespaces = options.NodesOnly ? [] : await ReadOptionalListAsync("/v1/namespaces");
        string[] names = [.. namespaces.Select(ns => ns.Text("Name")).Append(DefaultNamespace).Distinct()];
        var jobs = options.NodesOnly ? [] : await ReadJobsAsync(names);
        progress.Report("Reading the node pools and settings");
        List<SeedList> lists =
        [
            new("NodePools", "node pool", await ReadNodePoolsAsync(nodes, jobs)),
            // The nodes of a seed register in the order of the list, so they keep their order of age.
            new("Nodes", "node", [.. nodes.OrderBy(node => node.CreateIndex).Select(node => node.Record.ChangedBy(_secrets.RedactNode))]),
        ];
        if (!options.NodesOnly)
        {
            lists.Add(new("Namespaces", "namespace", [.. namespaces.Where(IsChanged).Select(DescribeNamespace)]));
            if (options.Allocations)
            {
                var ids = nodes.Select(node => node.ID).ToHashSet();
                lists.Add(new("Allocs", "allocation", [.. jobs.SelectMany(job => job.DescribeAllocations(ids))]));
            }

            lists.Add(new("Jobs", "job", [.. jobs.Select(job => job.Describe(options.Allocations))]));
        }

        var seed = new ExportedSeed(lists, options.NodesOnly ? null : await ReadSchedulerAsync());
        _summary.UnsupportedMembers = _records.UnsupportedMembers;
        return (seed, await _summary.DescribeAsync(seed, nodes, jobs, _secrets));
    }

    private static bool IsChanged(JsonObject ns) => ns.Text("Name") != DefaultNamespace
        || ns.Text("Description") != DefaultNamespaceDescription
        || !ns.Without(["Name", "Description", .. RemoteRecords.Bookkeeping]).IsEmpty();

    private SeedRecord DescribeNamespace(JsonObject ns) => DescribeWithMetadata(ns, ModelJson.Default.Namespace);

    private SeedRecord DescribeWithMetadata(JsonObject record, JsonTypeInfo type)
    {
        var own = record.Without(RemoteRecords.Bookkeeping);
        _secrets.RedactMetadataOf(own);
        return _records.Create(own, type);
    }

    private async Task<SeedRecord?> ReadSchedulerAsync()
    {
        var (response, isAllowed) = await cluster.FindAsync("/v1/operator/scheduler/configuration");
        _summary.IsSchedulerForbidden = !isAllowed;
        if (response?["SchedulerConfig"] is not JsonObject scheduler)
        {
            return null;
        }

        _summary.IsSchedulerPaused = scheduler.IsTrue("PauseEvalBroker");
        return _records.Create(scheduler.Without(RemoteRecords.Bookkeeping), ModelJson.Default.OperatorSchedulerConfiguration);
    }

    private async Task<IReadOnlyList<RemoteNode>> ReadNodesAsync()
    {
        progress.Report("Listing the nodes");
        List<(string ID, string Name)> stubs = [];
        await cluster.ReadListAsync("/v1/nodes", stub => stubs.Add((stub.Text("ID"), stub.Text("Name"))));
        return await ReadEachAsync(stubs, "nodes", async stub =>
        {
            if (await FindAsync($"/v1/node/{stub.ID}", $"node '{stub.Name}'") is not { } node)
            {
                return null;
            }

            if (node.Text("Status") == NodeStatus.Ready)
            {
                await AddMetadataLayersAsync(node);
            }

            return new RemoteNode(node, keepsDrain: options.Allocations, time.GetUtcNow(), _records);
        });
    }

    /// <summary>Adds which metadata was set at run time, and which static values it hides. Only the node's client knows that.</summary>
    private async Task AddMetadataLayersAsync(JsonObject node)
    {
        var layers = await cluster.FindOfClientAsync($"/v1/client/metadata?node_id={Uri.EscapeDataString(node.Text("ID"))}");
        if (layers?["Meta"] is not JsonObject merged)
        {
            _summary.CountNodeWithoutMetadataLayers();
            return;
        }

        // The client can have changes that its node does not have yet.
        if (merged.Count > 0 || node[nameof(Node.Meta)] is not null)
        {
            node[nameof(Node.Meta)] = merged.DeepClone();
        }

        if (layers["Dynamic"] is JsonObject { Count: > 0 } dynamic)
        {
            var hidden = (layers["Static"] as JsonObject ?? []).Where(pair => dynamic.ContainsKey(pair.Key));
            node[nameof(Node.DynamicMeta)] = dynamic.DeepClone();
            node[nameof(Node.HiddenMeta)] = new JsonObject(hidden.Select(pair => KeyValuePair.Create(pair.Key, pair.Value?.DeepClone())));
        }
    }

    /// <summary>Reads the node pools. Those that the token may not read are created from the names in the nodes and jobs.</summary>
    private async Task<List<SeedRecord>> ReadNodePoolsAsync(IReadOnlyList<RemoteNode> nodes, IReadOnlyList<RemoteJob> jobs)
    {
        var listed = await ReadOptionalListAsync("/v1/node/pools");
        var pools = listed.FindAll(pool => pool.Text("Name") is not ("all" or "default"));
        var named = nodes.Select(node => node.NodePool).Concat(jobs.Select(job => job.NodePool));
        foreach (var name in named.Except(["", "all", "default", .. listed.Select(pool => pool.Text("Name"))]))
        {
            // The pool of a dead job can also have been deleted.
            var pool = await FindAsync($"/v1/node/pool/{Uri.EscapeDataString(name)}", $"node pool '{name}'");
            pools.Add(pool ?? new JsonObject { ["Name"] = name });
        }

        return pools.ConvertAll(pool => DescribeWithMetadata(pool, ModelJson.Default.NodePool));
    }

    private async Task<IReadOnlyList<RemoteJob>> ReadJobsAsync(string[] namespaces)
    {
        List<(JobKey Key, bool HasQueuedWork)> stubs = [];
        await ReadOfNamespacesAsync(namespaces, "jobs", "", stub =>
        {
            if (IsKept(stub))
            {
                stubs.Add((stub.JobKeyIn("ID"), stub["JobSummary"].Items("Summary").Any(group => group.Number("Queued") > 0)));
            }
            else
            {
                _summary.OmittedJobs++;
            }
        });
        var jobs = await ReadEachAsync(stubs, "jobs", stub => ReadJobAsync(stub.Key, stub.HasQueuedWork));

        // A token that may read a job may also read its evaluations and deployments.
        string[] readable = [.. namespaces.Intersect(jobs.Select(job => job.Key.Namespace))];
        var byKey = jobs.DistinctBy(job => job.Key).ToDictionary(job => job.Key);
        if (options.Allocations)
        {
            await ReadOfNamespacesAsync(namespaces, "allocations", "&resources=true", stub => JobOf(stub)?.AddAllocation(stub, _records));
            await ReadOfNamespacesAsync(readable, "evaluations", "&status=pending", eval => JobOf(eval)?.AddEvaluation(eval));
        }

        await ReadOfNamespacesAsync(readable, "deployments", "", deployment => JobOf(deployment)?.AddDeployment(deployment));
        return jobs;

        RemoteJob? JobOf(JsonObject record) => byKey.GetValueOrDefault(record.JobKeyIn("JobID"));
    }

    private async Task<RemoteJob?> ReadJobAsync(JobKey key, bool hasQueuedWork)
    {
        var path = $"/v1/job/{Uri.EscapeDataString(key.ID)}?namespace={Uri.EscapeDataString(key.Namespace)}";
        if (await FindAsync(path, $"job '{key.ID}' of the namespace '{key.Namespace}'") is not { } job)
        {
            return null;
        }

        var own = job.Without(options.Allocations ? OmittedJobMembers : OmittedJobMembersWithoutAllocations);
        _secrets.RedactJob(own);
        return new RemoteJob(job, _records.Create(own, ModelJson.Default.Job), hasQueuedWork);
    }

    /// <summary>
    /// Jobs that have finished would start again. Nomad: a service is dead too while it is scaled to zero. Without allocations, the
    /// parents create their children.
    /// </summary>
    private bool IsKept(JsonObject stub) =>
        !stub.IsTrue("Stop")
        && !(stub.Text("Status") == JobStatus.Dead && JobType.Finishes(stub.Text("Type")))
        && (options.Allocations || stub.Text("ParentID").Length == 0);

    /// <summary>Reads a short list that is empty if the version lacks it, or if the token may not read it.</summary>
    private async Task<List<JsonObject>> ReadOptionalListAsync(string path)
    {
        List<JsonObject> records = [];
        await cluster.TryReadListAsync(path, records.Add, isInEveryVersion: false);
        return records;
    }

    /// <summary>
    /// Reads a list for each namespace separately, because a list of all namespaces silently leaves out those that the token may not read.
    /// </summary>
    private async Task ReadOfNamespacesAsync(string[] namespaces, string list, string query, Action<JsonObject> add)
    {
        var count = 0;
        progress.Report($"Listing the {list}");
        foreach (var name in namespaces)
        {
            var isAllowed = await cluster.TryReadListAsync($"/v1/{list}?namespace={Uri.EscapeDataString(name)}{query}", record =>
            {
                // Servers without namespaces do not name any.
                record["Namespace"] ??= name;
                add(record);
                progress.Report($"Listing the {list}: {++count}");
            });
            if (!isAllowed)
            {
                _summary.Forbidden.Enqueue($"{list} of the namespace '{name}'");
            }
        }
    }

    /// <summary>Reads an object. It is null if it no longer exists, or if the token may not read it.</summary>
    /// <param name="name">What the summary calls the object.</param>
    private async Task<JsonObject?> FindAsync(string path, string name)
    {
        var (record, isAllowed) = await cluster.FindAsync(path);
        if (!isAllowed)
        {
            _summary.Forbidden.Enqueue(name);
        }

        return record;
    }

    /// <summary>Reads the objects in the order of their stubs, and leaves out those that are null.</summary>
    private async Task<IReadOnlyList<T>> ReadEachAsync<TStub, T>(List<TStub> stubs, string list, Func<TStub, Task<T?>> read)
        where T : class
    {
        var objects = new T?[stubs.Count];
        var done = 0;
        await Parallel.ForAsync(0, stubs.Count, new ParallelOptions { MaxDegreeOfParallelism = AtOnce }, async (i, _) =>
        {
            objects[i] = await read(stubs[i]);
            progress.Report($"Reading the {list}: {Interlocked.Increment(ref done)} of {stubs.Count}");
        });
        return [.. objects.OfType<T>()];
    }
}
