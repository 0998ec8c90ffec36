using System.Text.Json.Nodes;
using NomadNodes.Emulator;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Cli.Export;

/// <summary>
/// Reads a cluster and creates a seed. The seed contains what clients sent to the cluster, and with allocations also the work in
/// progress. It does not contain the history, or the values that <see cref="JobSecrets"/> replaces.
/// </summary>
internal sealed class SeedReader(RemoteCluster cluster, ExportOptions options, TimeProvider time)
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
        "Version",
        "VersionTag",
        "SubmitTime",
        "JobModifyIndex",
        "DispatchIdempotencyToken",
        "NomadTokenID", "VaultToken", "ConsulToken", "Payload", .. OfEveryRecord,
    ];

    private static readonly string[] OfJobsWithoutAllocations = ["Stable", "Dispatched", "ParentID", .. OfJobs];

    // The description of this namespace in every cluster.
    private const string DefaultNamespace = "default";
    private const string DefaultNamespaceDescription = "Default shared namespace";

    // A shorter duration in a seed causes a warning.
    private const long ShortestDeadline = 1_000_000;

    private readonly JobSecrets _secrets = new(options.KeepValues);
    private readonly ExportSummary _summary = new(cluster, options);

    /// <exception cref="ExportException">A required list cannot be read.</exception>
    public async Task<ExportedSeed> ReadAsync()
    {
        var nodes = await ReadEachAsync(
            await cluster.ReadListAsync("/v1/nodes"),
            stub => $"/v1/node/{stub.Text("ID")}",
            stub => $"node '{stub.Text("Name")}'");
        await Parallel.ForEachAsync(
            nodes.Where(node => node.Text("Status") == NodeStatus.Ready),
            new ParallelOptions { MaxDegreeOfParallelism = AtOnce },
            async (node, _) => await AddMetadataLayersAsync(node));
        var namespaces = options.NodesOnly ? [] : await cluster.ReadAllowedListAsync("/v1/namespaces", isInEveryVersion: false) ?? [];
        string[] names = [.. namespaces.Select(ns => ns.Text("Name")).Append(DefaultNamespace).Distinct()];
        var jobs = options.NodesOnly ? [] : await ReadJobsAsync(names);
        var seed = new JsonObject
        {
            ["NodePools"] = ListOf(await ReadNodePoolsAsync(nodes, jobs)),
            // The nodes of a seed register in the order of the list, so they keep their order of age.
            ["Nodes"] = ListOf(nodes.OrderBy(node => node.Number("CreateIndex")).Select(DescribeNode)),
        };
        if (!options.NodesOnly)
        {
            seed["Namespaces"] = ListOf(namespaces.Where(IsChanged).Select(ns => ns.Without(OfEveryRecord)));
            if (options.Allocations)
            {
                var ids = nodes.Select(node => node.Text("ID")).ToHashSet();
                seed["Allocs"] = ListOf(jobs.SelectMany(job => job.DescribeAllocations(ids)));
            }

            seed["Jobs"] = ListOf(jobs.Select(DescribeJob));
            await AddSchedulerAsync(seed);
        }

        RemoveUnsupportedMembers(seed);
        return new ExportedSeed(seed, await _summary.DescribeAsync(seed, jobs, _secrets.Redacted));
    }

    private static bool IsChanged(JsonObject ns) => ns.Text("Name") != DefaultNamespace
        || ns.Text("Description") != DefaultNamespaceDescription
        || !ns.Without(["Name", "Description", .. OfEveryRecord]).IsEmpty();

    private static JsonArray ListOf(IEnumerable<JsonNode> records) => new([.. records]);

    // Other versions and editions of Nomad have members that a server would warn about when it reads the seed.
    private void RemoveUnsupportedMembers(JsonObject seed) =>
        MemberCheck.RemoveUnknown(seed, ModelJson.Default.StateDocument, (name, value) =>
        {
            if (!value.IsEmpty())
            {
                _summary.UnsupportedMembers.Add(name);
            }
        });

    private JsonObject DescribeNode(JsonObject node)
    {
        var own = node.Without(OfNodes);
        if (options.Allocations && node["DrainStrategy"] is JsonObject drain)
        {
            // Without its times, the drain begins when the seed is loaded, whatever the clock of the copy shows.
            own["DrainStrategy"] = new JsonObject
            {
                ["Deadline"] = RemainingDeadline(drain),
                ["IgnoreSystemJobs"] = drain.IsTrue("IgnoreSystemJobs"),
            };
        }

        return own;
    }

    /// <summary>Nomad: 0 means no deadline, and a negative one forces the drain.</summary>
    private long RemainingDeadline(JsonObject drain)
    {
        var deadline = drain.Number("Deadline");
        if (deadline <= 0)
        {
            return deadline;
        }

        var left = drain.Time("ForceDeadline").ToDateTimeOffset() - time.GetUtcNow();
        var nanoseconds = long.CreateSaturating((Int128)left.Ticks * TimeSpan.NanosecondsPerTick);
        return nanoseconds > 0 ? Math.Max(nanoseconds, ShortestDeadline) : -1;
    }

    private JsonObject DescribeJob(RemoteJob remote)
    {
        var job = remote.Job.Without(options.Allocations ? OfJobs : OfJobsWithoutAllocations);
        // A dead service must stay dead, even if its failed allocations have been collected.
        if (options.Allocations && (remote.IsWaiting || remote.Job.Text("Status") == JobStatus.Dead))
        {
            job[SeedJobs.Evaluate] = remote.IsWaiting;
        }

        _secrets.Redact(job);
        return job;
    }

    private async Task AddSchedulerAsync(JsonObject seed)
    {
        var (response, isAllowed) = await cluster.FindAsync("/v1/operator/scheduler/configuration");
        if (response?["SchedulerConfig"] is JsonObject scheduler)
        {
            seed[nameof(StateDocument.SchedulerConfiguration)] = scheduler.Without(OfEveryRecord);
        }
        else if (!isAllowed)
        {
            _summary.IsSchedulerForbidden = true;
        }
    }

    /// <summary>Adds which metadata was set at run time, and which static values it hides. Only the node's client knows that.</summary>
    private async Task AddMetadataLayersAsync(JsonObject node)
    {
        var layers = await cluster.FindOfClientAsync($"/v1/client/metadata?node_id={Uri.EscapeDataString(node.Text("ID"))}");
        if (layers?["Meta"] is not JsonObject merged)
        {
            _summary.CountNodeWithoutMetadataLayers();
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

    /// <summary>Reads the node pools. Those that the token may not read are created from the names in the nodes and jobs.</summary>
    private async Task<List<JsonObject>> ReadNodePoolsAsync(IReadOnlyList<JsonObject> nodes, IReadOnlyList<RemoteJob> jobs)
    {
        var listed = await cluster.ReadAllowedListAsync("/v1/node/pools", isInEveryVersion: false) ?? [];
        var pools = listed
            .Where(pool => pool.Text("Name") is not ("all" or "default"))
            .Select(pool => pool.Without(OfEveryRecord))
            .ToList();
        var named = nodes.Concat(jobs.Select(remote => remote.Job)).Select(record => record.Text("NodePool"));
        foreach (var name in named.Except(["", "all", "default", .. listed.Select(pool => pool.Text("Name"))]))
        {
            // The pool of a dead job can also have been deleted.
            var (pool, isAllowed) = await cluster.FindAsync($"/v1/node/pool/{Uri.EscapeDataString(name)}");
            pools.Add(pool?.Without(OfEveryRecord) ?? new JsonObject { ["Name"] = name });
            if (!isAllowed)
            {
                _summary.Forbidden.Enqueue($"node pool '{name}'");
            }
        }

        return pools;
    }

    private async Task<IReadOnlyList<RemoteJob>> ReadJobsAsync(string[] namespaces)
    {
        var listed = await ReadOfNamespacesAsync(namespaces, "jobs", "");
        var kept = listed.Where(IsKept).ToList();
        _summary.OmittedJobs = listed.Count - kept.Count;
        var jobs = await ReadEachAsync(
            kept,
            stub => $"/v1/job/{Uri.EscapeDataString(stub.Text("ID"))}?namespace={Uri.EscapeDataString(stub.Text("Namespace"))}",
            stub => $"job '{stub.Text("ID")}' of the namespace '{stub.Text("Namespace")}'");

        // A token that may read a job may also read its evaluations and deployments.
        string[] readable = [.. namespaces.Intersect(jobs.Select(job => job.Text("Namespace")))];
        var stubs = kept.ToLookup(stub => stub.JobKeyIn("ID"));
        var allocs = await ReadByJobAsync(options.Allocations ? namespaces : [], "allocations", "&resources=true");
        var evals = await ReadByJobAsync(options.Allocations ? readable : [], "evaluations", "&status=pending");
        var deployments = await ReadByJobAsync(readable, "deployments", "");
        return
        [
            .. from job in jobs
               let key = job.JobKeyIn("ID")
               let pending = evals[key].Where(eval => eval.Text("Status") == EvalStatus.Pending).Select(eval => eval.Text("ID"))
               select new RemoteJob(job, stubs[key].FirstOrDefault(), [.. allocs[key]], pending.ToHashSet(), [.. deployments[key]]),
        ];
    }

    /// <summary>
    /// Jobs that have finished would start again. Nomad: a service is dead too while it is scaled to zero. Without allocations, the
    /// parents create their children.
    /// </summary>
    private bool IsKept(JsonObject stub) =>
        !stub.IsTrue("Stop")
        && !(stub.Text("Status") == JobStatus.Dead && JobType.Finishes(stub.Text("Type")))
        && (options.Allocations || stub.Text("ParentID").Length == 0);

    private async Task<ILookup<JobKey, JsonObject>> ReadByJobAsync(string[] namespaces, string list, string query) =>
        (await ReadOfNamespacesAsync(namespaces, list, query)).ToLookup(record => record.JobKeyIn("JobID"));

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
                _summary.Forbidden.Enqueue($"{list} of the namespace '{name}'");
            }
        }

        return records;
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
                _summary.Forbidden.Enqueue(nameOf(stubs[i]));
            }
        });
        return [.. read.OfType<JsonObject>()];
    }
}

/// <summary>The result of an export.</summary>
/// <param name="Document">The seed.</param>
/// <param name="Summary">A text that lists what was exported and what was not.</param>
internal sealed record ExportedSeed(JsonObject Document, string Summary);
