using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.State;
using NomadNodes.Tests.Jobs;
using NomadNodes.Tests.Model;
using NomadNodes.Tests.Scheduling;

namespace NomadNodes.Tests.Simulation;

/// <summary>A cluster with all components of the simulation and a manual clock.</summary>
internal sealed class LiveCluster : IAsyncDisposable
{
    private readonly SimulationBench _bench;

    private LiveCluster(SimulationSettings simulation, string version) =>
        _bench = SimulationBench.WithAll(new ServerSettings { Simulation = simulation with { Seed = 1 }, NomadVersion = version });

    public SimulationBench Bench => _bench;

    public Snapshot State => _bench.Store.Current;

    public IReadOnlyList<Allocation> Live => [.. Tables.RecordsOf(State.Allocs).Where(alloc => !alloc.IsTerminal)];

    /// <summary>Gets the deployments, the latest one first.</summary>
    public IReadOnlyList<Deployment> Deployments =>
        [.. Tables.RecordsOf(State.Deployments).OrderByDescending(deployment => deployment.CreateIndex)];

    public IReadOnlyList<Evaluation> Evals => [.. Tables.RecordsOf(State.Evals).OrderBy(eval => eval.CreateIndex)];

    public static async Task<LiveCluster> StartAsync(int nodes = 0, SimulationSettings? simulation = null, string version = "2.0")
    {
        var cluster = new LiveCluster(simulation ?? new(), version);
        await cluster._bench.InitializeAsync();
        for (var i = 1; i <= nodes; i++)
        {
            await cluster.RegisterNodeAsync(i);
        }

        return cluster;
    }

    public Task RegisterNodeAsync(int number) => RegisterNodeAsync(Make.Node(number));

    public Task RegisterNodeAsync(Node node) => _bench.Get<NodeRegistrar>().RegisterAsync([node with { SecretID = Guid.Empty.ToString() }]);

    /// <summary>
    /// Registers a job <c>web</c> of one group <c>g</c> with further members of the group, the job and the task, and lets the scheduler
    /// look at it.
    /// </summary>
    public Task RegisterAsync(string group, string members = "", string task = "") =>
        RegisterJobAsync(SentJobs.OfGroup(group, members, task));

    /// <summary>Registers a job from its JSON, and lets the scheduler look at it.</summary>
    public async Task RegisterJobAsync(string json)
    {
        var job = JobCanonical.Of(SentJobs.Read(json), "global", "default");
        Assert.Null((await _bench.Get<JobWriteService>().RegisterAsync(new JobRegistrationRequest(job))).Error);
        await _bench.SettleAsync();
    }

    public async Task ScaleAsync(int count)
    {
        var request = Bodies.Read(JobScaleRequest.Form, $$"""{"Target": {"Group": "g"}, "Count": {{count}} }""");
        Assert.Null((await _bench.Get<JobScaling>().ScaleAsync("default", "web", request, isOfManagement: true)).Error);
        await _bench.SettleAsync();
    }

    public Task AdvanceAsync(double seconds) => _bench.AdvanceAsync(TimeSpan.FromSeconds(seconds));

    public async Task SilenceAsync(int number, bool silent)
    {
        await _bench.Get<NodeAgents>().SetSilentAsync(UuidKey.Of(Make.Node(number).ID), silent);
        await _bench.SettleAsync();
    }

    public Task DrainAsync(int number, DrainSpec spec) =>
        _bench.Get<NodeWriteService>().DrainAsync(Make.Node(number).ID, new DrainChange(spec, MarkEligible: false, null, ""));

    public Node? FindNode(int number) => State.Nodes.Find(UuidKey.Of(Make.Node(number).ID))?.Record;

    public Job? FindJob() => State.Jobs.Find(new JobKey("default", "web"))?.Record;

    /// <summary>Desired and client status of the only allocation.</summary>
    public (string Desired, string Client) AllocState()
    {
        var alloc = Assert.Single(Tables.RecordsOf(State.Allocs));
        return (alloc.DesiredStatus, alloc.ClientStatus);
    }

    public ValueTask DisposeAsync() => _bench.DisposeAsync();
}
