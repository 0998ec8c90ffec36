namespace FleetKeeper;

/// <summary>
/// Keeps a node pool at its minimum size, grows it while jobs wait, and replaces machines with an old image one at a time. Each round
/// decides on what Nomad and the cloud report, so a failed round needs no repair.
/// </summary>
/// <remarks>
/// The sample has these limits:
/// <list type="bullet">
/// <item>It terminates a machine whose node is down in two rounds in a row, even during a reboot or a partial network outage.</item>
/// <item>It terminates a machine that needs more than ten minutes to boot.</item>
/// <item>While more machines are broken than ready, or a machine has joined another pool, it only logs an error.</item>
/// <item>While a node is disconnected, it neither grows the pool for a job nor replaces an old image.</item>
/// <item>It purges the pool's down or disconnected nodes that the cloud does not list, so it must own the whole pool.</item>
/// <item>It grows the pool to its maximum for a job that fits on no machine, such as one with a misspelled constraint.</item>
/// <item>It starts a drain again that an operator has cancelled.</item>
/// <item>It sends no token. If you add one, it needs read-job in every namespace. Otherwise, a busy node looks empty.</item>
/// </list>
/// </remarks>
internal sealed partial class Keeper(NomadClient nomad, ICloud cloud, TimeProvider time, IConfiguration settings, ILogger<Keeper> log)
    : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan BootTimeout = TimeSpan.FromMinutes(10);

    private readonly string _pool = settings["Pool"] ?? "default";
    private readonly string _image = settings["Image"] ?? "v2";
    private readonly int _minimum = settings.GetValue("Minimum", 2);
    private readonly int _maximum = settings.GetValue("Maximum", 10);
    private Machine[] _brokenBefore = [];

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, time);
        do
        {
            try
            {
                await ReconcileAsync(stoppingToken);
            }
            catch (Exception error) when (error is HttpRequestException or TaskCanceledException { InnerException: TimeoutException })
            {
                LogFailed(log, error.Message);
            }
        }
        while (await timer.WaitForNextTickAsync(stoppingToken));
    }

    private async Task ReconcileAsync(CancellationToken stop)
    {
        var nodes = await nomad.ListNodesAsync(_pool, stop);
        var machines = await cloud.ListAsync(stop);
        // A machine that is installed again leaves a dead node with its name.
        Node? NodeOf(Machine machine) => nodes.Where(node => node.Name == machine.Name).MinBy(node => node.Status == "down");
        bool IsBooting(Machine machine) => NodeOf(machine)?.Status is null or "initializing";
        bool IsBroken(Machine machine) =>
            NodeOf(machine)?.Status == "down" || (IsBooting(machine) && time.GetUtcNow() - machine.Launched > BootTimeout);

        // If most machines look broken, or one is ready in another pool, the cause is more likely the network or the setting Pool.
        var broken = machines.Where(IsBroken).ToArray();
        var ready = machines.Count(machine => NodeOf(machine)?.Status == "ready");
        if (broken.Length > ready || (broken.Length > 0 && await nomad.HasReadyNodeInAnyPoolAsync(broken, stop)))
        {
            LogNoReadyNode(log, broken.Length, _pool);
            _brokenBefore = [];
            return;
        }

        // In an outage, nodes go down and return one by one, and a returning node can be initializing. So two rounds must agree.
        var dead = broken.FirstOrDefault(_brokenBefore.Contains);
        _brokenBefore = broken;

        // A node whose agent still runs would register again, so the machine ends first. A ready node shows that heartbeats arrive.
        foreach (var node in nodes.Where(node => ready > 0 && node.IsUnreachable && machines.All(machine => machine.Name != node.Name)))
        {
            await nomad.PurgeAsync(node, stop);
        }

        if (dead is not null)
        {
            await cloud.TerminateAsync(dead, stop);
        }
        else if (machines.Length < _minimum)
        {
            await cloud.LaunchAsync(_image, replaces: null, stop);
        }
        else if (ready < machines.Length)
        {
            // A machine still boots, or its node can return, so its capacity is on the way.
        }
        else if (machines.Length < _maximum && await nomad.HasBlockedJobAsync(_pool, stop))
        {
            await cloud.LaunchAsync(_image, replaces: null, stop);
        }
        else if (machines.Where(machine => machine.Image != _image).MinBy(machine => machine.Name, StringComparer.Ordinal) is { } old)
        {
            await ReplaceAsync(old, NodeOf(old)!, hasReplacement: machines.Any(machine => machine.Replaces == old.Name), stop);
        }
    }

    private async Task ReplaceAsync(Machine old, Node node, bool hasReplacement, CancellationToken stop)
    {
        if (!hasReplacement)
        {
            await cloud.LaunchAsync(_image, old.Name, stop);
        }
        else if (!node.IsDrained && !node.Drain)
        {
            await nomad.DrainAsync(node, stop);
        }
        else if (node.IsDrained && !await nomad.RunsAllocationsAsync(node, stop))
        {
            // A drain that reaches its deadline ends while tasks still stop, so its end alone is not enough.
            await cloud.TerminateAsync(old, stop);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "A request to Nomad has failed: {Reason}")]
    private static partial void LogFailed(ILogger logger, string reason);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "{Count} machine(s) have no ready node in the pool {Pool}. Check the network and the setting Pool.")]
    private static partial void LogNoReadyNode(ILogger logger, int count, string pool);
}
