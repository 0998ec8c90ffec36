namespace FleetKeeper;

/// <summary>Provides the machines on which Nomad's clients run.</summary>
internal interface ICloud
{
    Task<Machine[]> ListAsync(CancellationToken stop);

    /// <summary>Orders a machine. Its node has the same name, and joins the cluster when the machine has booted.</summary>
    Task LaunchAsync(string image, string? replaces, CancellationToken stop);

    Task TerminateAsync(Machine machine, CancellationToken stop);
}

/// <summary>A machine of the cloud. <paramref name="Replaces"/> is the name of an outdated one, or null.</summary>
internal sealed record Machine(string Name, string Image, string? Replaces, DateTimeOffset Launched);

/// <summary>Asks people to start and stop machines. Replace it with a client of your cloud.</summary>
internal sealed partial class ManualCloud(TimeProvider time, ILogger<ManualCloud> log) : ICloud
{
    private Machine[] _machines = [];
    private int _number;

    public Task<Machine[]> ListAsync(CancellationToken stop) => Task.FromResult(_machines);

    public Task LaunchAsync(string image, string? replaces, CancellationToken stop)
    {
        _machines = [.. _machines, new Machine($"machine-{++_number}", image, replaces, time.GetUtcNow())];
        LogOrder(log, "Start", _machines[^1]);
        return Task.CompletedTask;
    }

    public Task TerminateAsync(Machine machine, CancellationToken stop)
    {
        _machines = [.. _machines.Except([machine])];
        LogOrder(log, "Stop", machine);
        return Task.CompletedTask;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Action} {Machine}")]
    private static partial void LogOrder(ILogger logger, string action, Machine machine);
}
