namespace FleetKeeper;

/// <summary>
/// Keeps a node pool at its minimum size, grows it while jobs wait, and replaces machines with an old image one at a time. Each round
/// decides on what Nomad and the cloud report, so a failed round needs no repair.
/// </summary>
internal sealed partial class Keeper(NomadClient nomad, ICloud cloud, TimeProvider time, IConfiguration settings, ILogger<Keeper> log)
    : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan BootTimeout = TimeSpan.FromMinutes(10);

    private readonly string _pool = settings["Pool"] ?? "default";
    private readonly string _image = settings["Image"] ?? "v2";
    private readonly int _minimum = settings.GetValue("Minimum", 2);
    private readonly int _maximum = settings.GetValue("Maximum", 10);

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

        // A node whose agent still runs would register again, so the machine ends first.
        foreach (var node in nodes.Where(node => node.Status == "down" && machines.All(machine => machine.Name != node.Name)))
        {
            await nomad.PurgeAsync(node, stop);
        }

        if (machines.FirstOrDefault(IsBroken) is { } broken)
        {
            await cloud.TerminateAsync(broken, stop);
        }
        else if (machines.Length < _minimum)
        {
            await cloud.LaunchAsync(_image, replaces: null, stop);
        }
        else if (machines.Any(IsBooting))
        {
            // Its capacity is on the way.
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
}
