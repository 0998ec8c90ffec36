using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Simulation;
using NomadNodes.State;
using NomadNodes.Tests.Scheduling;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Simulation;

/// <summary>Random actions of operators and machines on a cluster. The same seed gives the same actions.</summary>
internal sealed class History(StateStore store, IServiceProvider services, ClockDriver clock, int seed)
{
    private const int MostJobs = 12;
    private const int MostNodes = 24;

    private readonly Random _random = new(seed);

    /// <summary>Gets whether the jobs compete for ports, devices and cores, of which each node has only a few.</summary>
    public bool HasExclusiveResources { get; init; }

    /// <summary>A number of calls, each followed by all that it brings about.</summary>
    /// <param name="calls">The number of actions.</param>
    /// <param name="settled">Called after each.</param>
    public async Task PlayAsync(int calls, Action? settled = null)
    {
        for (var i = 0; i < 8; i++)
        {
            await RegisterNodeAsync(i);
        }

        for (var i = 0; i < calls; i++)
        {
            await CallAsync();
            await AdvanceAsync(TimeSpan.Zero);
            settled?.Invoke();
        }
    }

    /// <summary>Every agent speaks again, and enough time passes for all that may end.</summary>
    public async Task EndAsync()
    {
        foreach (var node in Tables.RecordsOf(store.Current.Nodes))
        {
            await Get<NodeAgents>().SetSilentAsync(UuidKey.Of(node.ID), silent: false);
        }

        await AdvanceAsync(TimeSpan.FromHours(3));
    }

    public async Task AdvanceAsync(TimeSpan by)
    {
        var outcome = await clock.AdvanceAsync(by, default).WaitAsync(Timeouts.Long);
        Assert.Null(outcome.Error);
    }

    private Task CallAsync() => _random.Next(20) switch
    {
        < 4 => RegisterJobAsync(),
        4 => Get<JobWrites>().DeregisterAsync("default", $"job-{_random.Next(MostJobs)}", purge: _random.Next(3) == 0),
        < 7 => RegisterNodeAsync(_random.Next(MostNodes)),
        7 => OnNodeAsync(id => Get<NodeAgents>().SetSilentAsync(UuidKey.Of(id), silent: true)),
        < 10 => OnNodeAsync(id => Get<NodeAgents>().SetSilentAsync(UuidKey.Of(id), silent: false)),
        10 => OnNodeAsync(DrainAsync),
        11 => OnNodeAsync(id => Get<NodeWrites>().DrainAsync(id, new DrainChange(null, MarkEligible: true, null, ""))),
        < 14 => OnNodeAsync(id =>
            Get<NodeWrites>().SetEligibilityAsync(id, _random.Next(3) == 0 ? NodeEligibility.Ineligible : NodeEligibility.Eligible)),
        14 when _random.Next(3) == 0 => OnNodeAsync(id => Get<NodeWrites>().PurgeAsync(id)),
        15 when _random.Next(6) == 0 => Get<GarbageWrites>().CollectAsync(GarbageThresholds.Forced),
        _ => AdvanceAsync(
            RandomJob.Pick(
                _random,
                TimeSpan.FromMilliseconds(300),
                TimeSpan.FromSeconds(1),
                TimeSpan.FromSeconds(20),
                TimeSpan.FromMinutes(2),
                TimeSpan.FromMinutes(12))),
    };

    private async Task RegisterJobAsync()
    {
        var job = RandomJob.Of(_random, _random.Next(MostJobs));
        if (HasExclusiveResources)
        {
            job = RandomJob.WithExclusiveResources(_random, job);
        }

        // Often only the count changes, as it does in life.
        if (_random.Next(3) == 0 && store.Current.Jobs.Find(new JobKey("default", job.ID))?.Record is { } known)
        {
            job = known with { TaskGroups = [known.TaskGroups![0] with { Count = job.TaskGroups![0].Count }], Stop = false };
        }

        var outcome = await Get<JobWrites>().RegisterAsync(new JobRegistrationRequest(job));
        Assert.Null(outcome.Error);
    }

    private async Task RegisterNodeAsync(int number)
    {
        var node = Make.Node(number, rack: number % 3 == 0 ? "r2" : "r1") with
        {
            Datacenter = number % 4 == 0 ? "dc2" : "dc1",
            NodePool = number % 5 == 0 ? "gpu" : NodePool.Default,
            SecretID = Guid.Empty.ToString(),
        };
        await Get<NodeAgents>().RegisterAsync([HasExclusiveResources ? WithFewPortsAndDevices(node) : node]);
    }

    private static Node WithFewPortsAndDevices(Node node)
    {
        NodeDevice[] instances = [new() { ID = "a", Healthy = true }, new() { ID = "b", Healthy = true }];
        var gpus = new NodeDeviceResource { Vendor = "nvidia", Type = "gpu", Name = "t4", Instances = instances };
        var resources = node.NodeResources! with { MinDynamicPort = 20_000, MaxDynamicPort = 20_002, Devices = [gpus] };
        return node with { NodeResources = resources };
    }

    private Task DrainAsync(string id)
    {
        var deadline = RandomJob.Pick(_random, -1L, 0L, 30 * Make.Second, 1800 * Make.Second);
        return Get<NodeWrites>().DrainAsync(
            id,
            new DrainChange(new DrainSpec(deadline, IgnoreSystemJobs: _random.Next(2) == 0), MarkEligible: false, null, ""));
    }

    private async Task OnNodeAsync(Func<string, Task> call)
    {
        var nodes = Tables.RecordsOf(store.Current.Nodes).ToList();
        if (nodes.Count > 0)
        {
            await call(nodes[_random.Next(nodes.Count)].ID);
        }
    }

    private T Get<T>()
        where T : notnull => services.GetRequiredService<T>();
}
