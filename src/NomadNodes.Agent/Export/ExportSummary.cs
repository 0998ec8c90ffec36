using System.Collections.Concurrent;
using NomadNodes.Emulator.Rehearsals;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Cli.Export;

/// <summary>Says what a seed contains, what it lacks, and which settings its server needs.</summary>
internal sealed class ExportSummary(RemoteCluster cluster, ExportOptions options)
{
    private const string DefaultRegion = "global";

    private int _withoutLayers;

    /// <summary>Gets the descriptions of what the token cannot read.</summary>
    public ConcurrentQueue<string> Forbidden { get; } = new();

    public IEnumerable<string> UnsupportedMembers { get; set; } = [];

    public bool IsSchedulerForbidden { get; set; }

    public bool IsSchedulerPaused { get; set; }

    public int OmittedJobs { get; set; }

    public void CountNodeWithoutMetadataLayers() => Interlocked.Increment(ref _withoutLayers);

    public async Task<string> DescribeAsync(
        ExportedSeed seed, IReadOnlyList<RemoteNode> nodes, IReadOnlyList<RemoteJob> jobs, SeedSecrets secrets) =>
        DescribeContent(seed, secrets)
        + await DescribeForbiddenAsync()
        + DescribeDifferences(nodes, jobs)
        + await RemoteVersion.DescribeAsync(cluster, suitsRehearsal: options.Allocations)
        + await DescribeRegionAsync(jobs);

    private static string Listing(string title, IEnumerable<string> names) =>
        string.Join(", ", names.Order(StringComparer.Ordinal)) is { Length: > 0 } list ? $" {title}: {list}." : "";

    private static string NameOf(JobKey job) =>
        job.Namespace == Namespace.Default ? $"'{job.ID}'" : $"'{job.ID}' of the namespace '{job.Namespace}'";

    private string DescribeDifferences(IReadOnlyList<RemoteNode> nodes, IReadOnlyList<RemoteJob> jobs)
    {
        var volumes = new UnmodelledVolumes(nodes.SelectMany(node => node.DynamicVolumes));
        var paused = IsSchedulerPaused ? " The scheduler is paused (PauseEvalBroker), so the copy places nothing." : "";
        // A job that the seed has with its allocations keeps running in the copy.
        var count = jobs.Count(job => job.HasUnknownLength && !job.HasLiveAllocations);
        var batch = count > 0
            ? $" The length of {CountText.Of(count, "batch job")} without allocations is unknown. "
                + "To keep such work running, start the server with a long --Simulation:BatchDuration, such as 24h."
            : "";
        return Listing("The copy lacks the unfinished or failed rollouts of these jobs", JobsWhere(job => job.IsInRollout))
            + Listing("The copy can replace or give up the stopped work of these jobs sooner", JobsWhere(job => job.WaitsWithStoppedWork))
            + Listing("These disconnected nodes never go down in the copy", NodesWhere(node => node.IsDisconnected))
            + Listing("The unknown allocations of these jobs never expire in the copy", JobsWhere(job => job.KeepsUnknownWork))
            + Listing(
                "The copy cannot model the volumes of these jobs, so a rehearsal does not judge their moves",
                JobsWhere(job => volumes.Among(job.Volumes).Count > 0))
            + Listing(
                "The drains of these nodes are overdue by the clock of this machine, so they will be forced in the copy",
                NodesWhere(node => node.HasOverdueDrain))
            + paused
            + batch;

        IEnumerable<string> JobsWhere(Func<RemoteJob, bool> differs) => jobs.Where(differs).Select(job => NameOf(job.Key));

        IEnumerable<string> NodesWhere(Func<RemoteNode, bool> differs) => nodes.Where(differs).Select(node => $"'{node.Name}'");
    }

    private string DescribeContent(ExportedSeed seed, SeedSecrets secrets)
    {
        var counts = seed.Lists.Select(list => CountText.Of(list.Records.Count, list.Noun));
        var (drains, reason) = options.Allocations ? ("", "finished or stopped") : ("drains, ", "finished, or started by another job");
        var jobs = OmittedJobs > 0 ? $", {CountText.Of(OmittedJobs, "job")} ({reason})" : "";
        var redacted = secrets.Redacted > 0
            ? $" The export replaced {CountText.Of(secrets.Redacted, "value")} with '{SecretNames.Redacted}', because such "
                + "values may be secret (--keep-values keeps them)."
                + Listing("--keep KEY[,KEY…] keeps the values of these redacted keys", secrets.RedactedKeys)
            : "";
        var work = options.Allocations ? "" : " Without allocations, a rehearsal of this copy proves nothing about the original.";
        var metadata = _withoutLayers > 0
            ? $" The metadata of {CountText.Of(_withoutLayers, "ready node")} is all static in the seed, "
                + "because the client did not return it."
            : "";
        return $"Exported from {cluster.Address}: {string.Join(", ", counts)}. Not included: node secrets, ACL tokens, variables, {drains}"
            + $"history{jobs}.{work}{redacted} Secrets can remain, so read the seed before you share it."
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

    private async Task<string> DescribeRegionAsync(IReadOnlyList<RemoteJob> jobs)
    {
        var region = options.Region.Length > 0
            ? options.Region
            : jobs.Select(job => job.Region).FirstOrDefault(name => name.Length > 0);
        region ??= await cluster.FindOnlyRegionAsync();
        return region is null or DefaultRegion ? "" : $" Start the server with --Agent:Region {region}, the region of this cluster.";
    }
}
