using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Cli.Export;

/// <summary>Says what a seed contains, what it lacks, and which settings its server needs.</summary>
internal sealed class ExportSummary(RemoteCluster cluster, ExportOptions options)
{
    private const string DefaultRegion = "global";

    private static readonly (string List, string Noun)[] Lists =
        [("NodePools", "node pool"), ("Nodes", "node"), ("Namespaces", "namespace"), ("Allocs", "allocation"), ("Jobs", "job")];

    private int _withoutLayers;

    /// <summary>Gets the descriptions of what the token cannot read.</summary>
    public ConcurrentQueue<string> Forbidden { get; } = new();

    public SortedSet<string> UnsupportedMembers { get; } = new(StringComparer.Ordinal);

    public bool IsSchedulerForbidden { get; set; }

    public int OmittedJobs { get; set; }

    public void CountNodeWithoutMetadataLayers() => Interlocked.Increment(ref _withoutLayers);

    public async Task<string> DescribeAsync(JsonObject seed, IReadOnlyList<RemoteJob> jobs, int redactedValues) =>
        DescribeContent(seed, redactedValues)
        + await DescribeForbiddenAsync()
        + DescribeDifferences(seed, jobs)
        + await RemoteVersion.DescribeAsync(cluster, suitsRehearsal: options.Allocations)
        + await DescribeRegionAsync(seed);

    private static string Listing(string title, IEnumerable<string> names) =>
        string.Join(", ", names.Order(StringComparer.Ordinal)) is { Length: > 0 } list ? $" {title}: {list}." : "";

    private static string NameOf(RemoteJob remote)
    {
        var job = remote.Job.JobKeyIn("ID");
        return job.Namespace == Namespace.Default ? $"'{job.ID}'" : $"'{job.ID}' of the namespace '{job.Namespace}'";
    }

    private static string DescribeDifferences(JsonObject seed, IReadOnlyList<RemoteJob> jobs)
    {
        var disconnected = seed.Items("Nodes").Where(node => node.Text("Status") == NodeStatus.Disconnected);
        var paused = seed[nameof(StateDocument.SchedulerConfiguration)].IsTrue("PauseEvalBroker")
            ? " The scheduler is paused (PauseEvalBroker), so the copy places nothing."
            : "";
        var count = jobs.Count(job => job.HasUnknownLength);
        var batch = count > 0
            ? $" The length of {CountText.Of(count, "batch job")} is unknown. "
                + "To keep such work running, start the server with a long --Simulation:BatchDuration, such as 24h."
            : "";
        return Listing("The copy lacks the unfinished or failed rollouts of these jobs", NamesOf(job => job.IsInRollout))
            + Listing("The copy can replace or give up the stopped work of these jobs sooner", NamesOf(job => job.WaitsWithStoppedWork))
            + Listing("These disconnected nodes never go down in the copy", disconnected.Select(node => $"'{node.Text("Name")}'"))
            + Listing("The unknown allocations of these jobs never expire", NamesOf(job => job.HasUnknownWork))
            + paused
            + batch;

        IEnumerable<string> NamesOf(Func<RemoteJob, bool> differs) => jobs.Where(differs).Select(NameOf);
    }

    private string DescribeContent(JsonObject seed, int redactedValues)
    {
        var counts = Lists.Where(one => seed.ContainsKey(one.List)).Select(one => CountText.Of(seed.Items(one.List).Count(), one.Noun));
        var (drains, reason) = options.Allocations ? ("", "finished or stopped") : ("drains, ", "finished, or started by another job");
        var jobs = OmittedJobs > 0 ? $", {CountText.Of(OmittedJobs, "job")} ({reason})" : "";
        var redacted = redactedValues > 0
            ? $" The export replaced {CountText.Of(redactedValues, "value")} in jobs with '{SecretNames.Redacted}', because such "
                + "values may be secret (--keep-values keeps them)."
            : "";
        var metadata = _withoutLayers > 0
            ? $" The metadata of {CountText.Of(_withoutLayers, "ready node")} is all static in the seed, "
                + "because the client did not return it."
            : "";
        return $"Exported from {cluster.Address}: {string.Join(", ", counts)}. Not included: node secrets, ACL tokens, variables, {drains}"
            + $"history{jobs}.{redacted} Secrets can remain, so read the seed before you share it."
            + Listing("Left out because NomadNodes does not support them", UnsupportedMembers)
            + metadata;
    }

    private async Task<string> DescribeForbiddenAsync()
    {
        var forbidden = Listing("The token cannot read", Forbidden);
        // Servers do not list these objects for a token without the permission.
        var hidden = options.NodesOnly ? "node pools" : "namespaces and node pools";
        var limited = await cluster.HasLimitedTokenAsync()
            ? $" {(Forbidden.IsEmpty ? "The token" : "It")} is not a management token, "
                + $"so there can be further {hidden} that it cannot list."
            : "";
        var scheduler = IsSchedulerForbidden
            ? " The token cannot read the scheduler configuration, so the copy has the default one. Add operator { policy = \"read\" }."
            : "";
        return forbidden + limited + scheduler;
    }

    private async Task<string> DescribeRegionAsync(JsonObject seed)
    {
        var region = options.Region.Length > 0
            ? options.Region
            : seed.Items("Jobs").Select(job => job.Text("Region")).FirstOrDefault(name => name.Length > 0);
        region ??= await cluster.FindOnlyRegionAsync();
        return region is null or DefaultRegion ? "" : $" Start the server with --Agent:Region {region}, the region of this cluster.";
    }
}
