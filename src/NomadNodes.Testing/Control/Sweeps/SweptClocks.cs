using System.Collections.Concurrent;
using NomadNodes.Emulator.Sweeps;

namespace NomadNodes.Testing.Control;

/// <summary>
/// Sees how the test of one run lets time pass, in all clusters of its server, and gives the service its time to react to the failure.
/// </summary>
/// <param name="server">The link of the default cluster.</param>
/// <param name="order">The run.</param>
/// <param name="isRealTime">Whether its failure takes real time.</param>
internal sealed class SweptClocks(ServerLink server, RunOrder order, bool isRealTime)
{
    public const string Path = "/_emulator/sweep";

    private readonly ConcurrentStack<(string Name, ServerLink Link)> _clusters = [];
    private readonly ConcurrentDictionary<Task, bool> _work = [];
    private readonly ConcurrentQueue<ServiceHost> _hosts = [];
    private volatile bool _isServiceUnseen;
    private int _begun;
    private int _ended;
    private Prolongation? _prolongation;

    /// <summary>Gets how much longer the waits of handles can take. A fake cloud can wait while the clock keeps to real time.</summary>
    public TimeSpan ExtraPatience => isRealTime ? RunVerdict.TimeToReact : TimeSpan.Zero;

    /// <summary>Gets the links of the default cluster and of all that the test has created.</summary>
    public IEnumerable<ServerLink> Links => _clusters.Select(cluster => cluster.Link).Append(server);

    /// <summary>Gets the hosts that the run has started, or that the test has passed to the clock.</summary>
    public IEnumerable<ServiceHost> Hosts => _hosts.Distinct();

    /// <summary>Gets the number of calls that have let time pass, and have ended.</summary>
    public int EndedAdvances => Volatile.Read(ref _ended);

    /// <summary>Gets or sets whether the server drops the requests of clients, from a crash until the restart.</summary>
    public bool IsDroppingRequests { get; set; }

    public SweptWarnings Warnings { get; } = new();

    public bool IsAdvancing => Volatile.Read(ref _begun) > EndedAdvances;

    /// <summary>Gets whether a call that takes steps has begun. It can end before its first step, if the service does.</summary>
    public bool HasBegunSteps { get; private set; }

    public Prolongation Prolongation =>
        LazyInitializer.EnsureInitialized(ref _prolongation, () => new Prolongation(order, isRealTime, () => IsServiceRunning));

    /// <summary>Gets whether the service ran when time last passed. The end of a test can then cancel it, or dispose its client.</summary>
    public bool WasServiceRunning { get; private set; }

    /// <summary>Gets whether the service ran and had a timer when time last passed.</summary>
    public bool HadTimer { get; private set; }

    /// <summary>Gets whether the test has called StartService.</summary>
    public bool HasStartedService => _work.Values.Contains(true);

    private bool IsServiceRunning => _isServiceUnseen || _work.Keys.Any(work => !work.IsCompleted);

    public void AddCluster(string name, ServerLink link) => _clusters.Push((name, link));

    public void AddHost(ServiceHost host) => _hosts.Enqueue(host);

    public ServerLink LinkOf(string cluster) =>
        _clusters.FirstOrDefault(one => one.Name.Equals(cluster, StringComparison.OrdinalIgnoreCase)).Link ?? server;

    /// <summary>Gets the cluster that has got the failure, or else the default cluster.</summary>
    public ServerLink LinkOf(SweepView seen) => seen.Injections is [.., var last] ? LinkOf(last.Cluster) : server;

    /// <summary>Adds a task that completes when a service has ended.</summary>
    /// <param name="work">The task.</param>
    /// <param name="isOfStartService">Whether the run has started the service, and so knows of it in every call of the clock.</param>
    public void AddWork(Task work, bool isOfStartService) => _work.TryAdd(work, isOfStartService);

    public void NoteAdvance()
    {
        Interlocked.Increment(ref _begun);
        Interlocked.Increment(ref _ended);
    }

    /// <summary>Returns null while the server is down.</summary>
    public async Task<RunLook?> LookAsync(CancellationToken cancellationToken)
    {
        try
        {
            var seen = await server.GetAsync<SweepView>(Path, cancellationToken);
            Prolongation.NoteInjections(seen.Injections.Count);
            var clock = LinkOf(seen).Clock;
            return new RunLook(seen, HasTimer: clock.Provider?.Timers.Next is not null, HasHold: clock.Holds.IsHeldByUser);
        }
        catch (NomadControlException)
        {
            return null;
        }
    }

    /// <summary>Takes the steps of a call of the test.</summary>
    public async Task RunAsync(ServerLink cluster, RunGoal goal, CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref _begun);
        HasBegunSteps = true;
        if (goal.Host is { } host)
        {
            AddHost(host);
        }

        try
        {
            var patient = goal.IsDone is { } condition ? goal with { IsDone = () => CheckAsync(condition) } : goal;
            await ClockRunner.TakeStepsAsync(cluster, patient, cancellationToken);
            if (goal is { Kind: RunKind.Background, IsDone: not null })
            {
                NoteService(goal);
                await Prolongation.RunAsync(cluster, goal, await TimeSinceFailureAsync(cancellationToken), cancellationToken);
            }
        }
        finally
        {
            NoteService(goal);
            var hasTimer = cluster.Clock.Provider?.Timers.Next is not null;
            // An advance names no service, but a timer shows that there is one.
            WasServiceRunning = IsServiceRunning || (_work.IsEmpty && hasTimer);
            HadTimer = WasServiceRunning && hasTimer;
            Interlocked.Increment(ref _ended);
        }
    }

    private async Task<bool> CheckAsync(Func<Task<bool>> condition)
    {
        var wasDropping = IsDroppingRequests;
        try
        {
            return await condition();
        }
        catch (Exception) when (wasDropping || IsDroppingRequests)
        {
            // The server cannot tell the test's own client from the crashed service.
            return false;
        }
    }

    private void NoteService(RunGoal goal)
    {
        if (goal.Service is { } work)
        {
            AddWork(work, isOfStartService: false);
        }

        if (goal.Kind is not RunKind.Advance)
        {
            // No task shows the end of a service that the test has not named, or of a host that works with timers.
            var isUnnamed = goal.Service is null && !HasStartedService;
            _isServiceUnseen = goal.Kind is RunKind.Background && (isUnnamed || Hosts.Any(host => host.HasUnseenWork));
        }
    }

    /// <summary>Returns zero in a clean run, and null if the run awaits no reaction of the service.</summary>
    private async Task<TimeSpan?> TimeSinceFailureAsync(CancellationToken cancellationToken)
    {
        if (order.Name is not { } run)
        {
            return TimeSpan.Zero;
        }

        return RunName.IsProlonged(run) && IsServiceRunning ? (await LookAsync(cancellationToken))?.Seen.Course?.Passed : null;
    }
}
