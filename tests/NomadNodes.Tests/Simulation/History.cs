using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Scheduling;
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

    public ExpectedBoots Boots { get; } = new();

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
        for (var i = 0; i < MostNodes; i++)
        {
            await Get<NodeAgents>().SetSilentAsync(UuidKey.Of(Make.Node(i).ID), silent: false);
        }

        await AdvanceAsync(TimeSpan.FromHours(3));
    }

    public async Task AdvanceAsync(TimeSpan by)
    {
        var outcome = await clock.AdvanceAsync(by, default).WaitAsync(Timeouts.Long);
        Assert.Null(outcome.Error);
    }

    private Task CallAsync() => _random.Next(23) switch
    {
        < 4 => RegisterJobAsync(),
        4 => Get<JobWriteService>().DeregisterAsync("default", $"job-{_random.Next(MostJobs)}", purge: _random.Next(3) == 0),
        < 7 => RegisterNodeAsync(_random.Next(MostNodes)),
        7 => OnNodeAsync(SilenceAsync),
        < 10 => OnNodeAsync(id => Get<NodeAgents>().SetSilentAsync(UuidKey.Of(id), silent: false)),
        10 => OnNodeAsync(DrainAsync),
        11 => OnNodeAsync(id => Get<NodeWriteService>().DrainAsync(id, new DrainChange(null, MarkEligible: true, null, ""))),
        < 14 => OnNodeAsync(id =>
            Get<NodeWriteService>().SetEligibilityAsync(id, _random.Next(3) == 0 ? NodeEligibility.Ineligible : NodeEligibility.Eligible)),
        14 when _random.Next(3) == 0 => OnNodeAsync(PurgeAsync),
        15 when _random.Next(6) == 0 => Get<GarbageWriteService>().CollectAsync(GarbageThresholds.Forced),
        16 => BootAsync(),
        17 when _random.Next(3) == 0 => InterruptBootAsync(),
        18 => DisconnectAsync(),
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

        await RegisterAsync(job);
    }

    private async Task RegisterAsync(Job job) =>
        Assert.Null((await Get<JobWriteService>().RegisterAsync(new JobRegistrationRequest(job))).Error);

    private async Task RegisterNodeAsync(int number, BootTimes? boot = null)
    {
        var node = Make.Node(number, rack: number % 3 == 0 ? "r2" : "r1") with
        {
            Datacenter = number % 4 == 0 ? "dc2" : "dc1",
            NodePool = number % 5 == 0 ? "gpu" : NodePool.Default,
            SecretID = Guid.Empty.ToString(),
        };
        Boots.Forget(node.ID);
        var outcome = await Get<NodeRegistrar>()
            .RegisterAsync([HasExclusiveResources ? WithFewPortsAndDevices(node) : node], boots: [boot]);
        Assert.Null(outcome.Error);
    }

    private async Task BootAsync()
    {
        int[] absent = [.. Enumerable.Range(0, MostNodes).Where(number => !HasJoined(Make.Node(number).ID))];
        if (absent.Length == 0)
        {
            return;
        }

        var number = RandomJob.Pick(_random, absent);
        var (joinAfter, readyAfter) = RandomJob.Pick(_random, (0, 30), (10, 0), (90, 5), (20, 900), (1800, 120));
        var times = new BootTimes(TimeSpan.FromSeconds(joinAfter), TimeSpan.FromSeconds(readyAfter));
        await RegisterNodeAsync(number, times);
        Boots.Begin(Make.Node(number).ID, times, Get<SimulatedClock>().GetUtcNow());
    }

    private async Task InterruptBootAsync()
    {
        string[] booting = [.. Boots.Ids];
        if (booting.Length == 0)
        {
            return;
        }

        var id = RandomJob.Pick(_random, booting);
        if (HasJoined(id) || _random.Next(2) == 0)
        {
            await SilenceAsync(id);
            return;
        }

        await Get<NodeAgents>().TerminateAsync(UuidKey.Of(id));
        Boots.Cancel(id);
    }

    // A node that falls silent by chance seldom has an allocation that lets it be disconnected.
    private async Task DisconnectAsync()
    {
        string[] nodes =
        [
            .. from alloc in Tables.RecordsOf(store.Current.Allocs)
               where alloc is { IsServerTerminal: false, ClientStatus: AllocClientStatus.Running, Group.LostAfter: > 0 }
               select alloc.NodeID,
        ];
        if (nodes.Length > 0)
        {
            await SilenceAsync(RandomJob.Pick(_random, nodes));
        }
        else
        {
            await RegisterAsync(RandomJob.Of(_random, number: 0).WithGroup(group => group with
            {
                Count = 3,
                Disconnect = new DisconnectStrategy { LostAfter = 600 * Make.Second, Replace = true },
                MaxClientDisconnect = null,
                PreventRescheduleOnLost = false,
            }));
        }

        await AdvanceAsync(TimeSpan.FromMinutes(1));
    }

    private async Task SilenceAsync(string id)
    {
        Boots.Forget(id);
        await Get<NodeAgents>().SetSilentAsync(UuidKey.Of(id), silent: true);
    }

    private async Task PurgeAsync(string id)
    {
        Boots.Forget(id);
        await Get<NodeWriteService>().PurgeAsync(id);
    }

    private bool HasJoined(string id) => store.Current.Nodes.Find(UuidKey.Of(id)) is not null;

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
        return Get<NodeWriteService>().DrainAsync(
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
