using System.Text.Json.Nodes;
using NomadNodes.Settings;
using NomadNodes.Testing.Builders;
using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Tests.Past;

/// <summary>A cluster in which much has happened, and which is at rest. Its past is built without the waits that the tests check.</summary>
public sealed class PastCluster : IAsyncLifetime
{
    /// <summary>The ID of web-1. Each job of the pool default has run there, and its drain was cancelled.</summary>
    internal const string Veteran = "00000000-0000-4000-8000-000000000001";

    /// <summary>The ID of web-2, which has joined last and has only system jobs.</summary>
    internal const string Newcomer = "00000000-0000-4000-8000-000000000002";

    /// <summary>The ID of a node that was purged after it had failed and lost allocations.</summary>
    internal const string Purged = "00000000-0000-4000-8000-000000000003";

    internal const string Snapshot = "past";

    /// <summary>The veteran, and the jobs that run on it.</summary>
    internal static readonly string[] VeteranAndItsJobs =
        ["node web-1", "job default/web", "job team/web", "job default/shop", "job default/agent"];

    internal NomadServer Nomad { get; private set; } = null!;

    internal ClusterPicture Picture { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        Nomad = await NomadServer.StartAsync(options =>
        {
            (options.Clock, options.SimulationSeed, options.Acl) = (ClockMode.Manual, 1, true);
            options.StartDelay = options.StopDelay = TimeSpan.FromSeconds(1);
            options.SeedDocument = """{"Namespaces": [{"Name": "team"}]}""";
        });
        await LoseTwoNodesAsync();
        await FailAndUpdateJobsAsync();
        await CancelADrainAsync();
        await LoseALoadAsync();
        await PurgeNodesOfTheFleetAsync();
        await Nomad.Tokens.CreateAsync(token => token.Named("reader").WithPolicy("reader", """node { policy = "read" }"""));
        await PassAsync(minutes: 10);
        await Nomad.Snapshots.SaveAsync(Snapshot);
        Picture = await ClusterPicture.TakeAsync(Nomad);
    }

    public async ValueTask DisposeAsync() => await Nomad.DisposeAsync();

    internal async Task RestoreAsync()
    {
        await Nomad.Condition.ClearAsync();
        await Nomad.Faults.ClearAsync();
        await Nomad.Requests.ClearAsync();
        await Nomad.Snapshots.RestoreAsync(Snapshot);
    }

    internal Task PassAsync(int minutes) => Nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(minutes));

    internal Task<NomadNode> VeteranAsync() => Nomad.Nodes.GetAsync(Veteran);

    internal async Task<List<NomadAllocation>> RunningAsync(string job, string @namespace = "default") =>
        [.. (await Nomad.Jobs.AllocationsAsync(job, @namespace)).Where(one => one.ClientStatus == "running")];

    internal static JobBuilder WithTwoGroups(JobBuilder job) => job.With("TaskGroups", new JsonArray(Group("front", 2), Group("back", 1)));

    private static JsonObject Group(string name, int count) => new()
    {
        ["Name"] = name,
        ["Count"] = count,
        ["Tasks"] = new JsonArray(new JsonObject { ["Name"] = "task", ["Driver"] = "docker" }),
    };

    // The nodes join one after another, so that each job can only move to the next one.
    private async Task LoseTwoNodesAsync()
    {
        var lost = await AddNodeAsync("lost");
        await StartAsync("web", job => job.WithCount(2));
        await StartAsync("agent", job => job.OfType("system"));
        await AddNodeAsync("purged", node => node.WithId(Purged));
        await TerminateAsync(lost.ID);
        await Nomad.Allocations.SetStatusAsync(Purged, "agent", "failed");
        await TerminateAsync(Purged);
        await PurgeAsync(Purged);
        await AddNodeAsync("web-1", node => node.WithId(Veteran));
    }

    private async Task FailAndUpdateJobsAsync()
    {
        await Nomad.Allocations.SetStatusAsync(Veteran, "web", "failed");
        await Nomad.Allocations.SetStatusAsync(Veteran, "agent", "failed");
        await PassAsync(minutes: 2);
        await StartAsync("web", job => job.WithCount(2).WithMeta("version", "1"));
        await StartAsync("agent", job => job.OfType("system").WithMeta("version", "1"));
        await StartAsync("web", job => job.InNamespace("team"));
        await StartAsync("shop", job => WithTwoGroups(job));
        await StartAsync("report", job => job.OfType("batch").WithCount(2));
        await StartAsync("report", job => job.OfType("batch").WithCount(2).WithMeta("version", "1"));
    }

    private async Task CancelADrainAsync()
    {
        await Nomad.Nodes.DrainAsync(Veteran);
        await PassAsync(minutes: 1);
        await Nomad.Nodes.CancelDrainAsync(Veteran);
        await Nomad.Nodes.SetEligibilityAsync(Veteran, eligible: true);
        await PassAsync(minutes: 1);
        await AddNodeAsync("web-2", node => node.WithId(Newcomer));
        await StartAsync("patch", job => job.OfType("sysbatch"));
    }

    // The replacement of the lost load waits for room.
    private async Task LoseALoadAsync()
    {
        await AddNodeAsync("gpu-1", node => node.InPool("gpu"));
        var lost = await AddNodeAsync("gpu-2", node => node.InPool("gpu"));
        await AddNodeAsync("large-1", node => node.InPool("gpu-large"));
        await AddNodeAsync("tpu-1", node => node.InPool("tpu"));
        var otherLost = await AddNodeAsync("tpu-2", node => node.InPool("tpu"));
        await Nomad.Pools.UseAsync("gpu", cpu: 0.9);
        await Nomad.Pools.UseAsync("gpu-large", cpu: 0.9);
        await Nomad.Pools.UseAsync("tpu", cpu: 0.9);
        await TerminateAsync(lost.ID);
        await TerminateAsync(otherLost.ID);
    }

    private async Task PurgeNodesOfTheFleetAsync()
    {
        await Nomad.Nodes.ScaleAsync(4, node => node.InPool("spare"));
        foreach (var node in await Nomad.Nodes.ListAsync("""Name == "fleet-00001" or Name == "fleet-00002" """))
        {
            await TerminateAsync(node.ID);
            await PurgeAsync(node.ID);
        }
    }

    private async Task<NomadNode> AddNodeAsync(string name, Action<NodeBuilder>? build = null)
    {
        var added = await Nomad.Nodes.AddAsync(node =>
        {
            node.Named(name).WithResources(cpu: 4000, memory: 8192);
            build?.Invoke(node);
        });
        await PassAsync(minutes: 1);
        return added;
    }

    private async Task StartAsync(string id, Action<JobBuilder> build)
    {
        await Nomad.Jobs.RegisterAsync(id, build);
        await PassAsync(minutes: 1);
    }

    private async Task TerminateAsync(string id)
    {
        await Nomad.Nodes.TerminateAsync(id, byService: false);
        await PassAsync(minutes: 1);
    }

    private async Task PurgeAsync(string id)
    {
        using var http = Nomad.CreateClient();
        using var response = await http.PostAsJsonAsync($"/v1/node/{id}/purge", new { });
        response.EnsureSuccessStatusCode();
    }
}
