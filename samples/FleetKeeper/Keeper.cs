using System.Globalization;

namespace FleetKeeper;

/// <summary>Keeps a node pool at its size, and drains nodes before their maintenance.</summary>
internal sealed partial class Keeper(
    IHttpClientFactory clients, IMachines machines, TimeProvider time, IConfiguration settings, ILogger<Keeper> log)
    : BackgroundService
{
    private static readonly TimeSpan DrainTime = TimeSpan.FromHours(1);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(5);

    private readonly HttpClient _nomad = clients.CreateClient("nomad");
    private readonly string _pool = settings["Pool"] ?? "default";
    private readonly int _size = settings.GetValue("Size", 3);
    private readonly HashSet<string> _ordered = [];
    private readonly CancellationTokenSource _stop = new();

    /// <summary>Gets the nodes of the pool that can run jobs.</summary>
    public IReadOnlyList<Node> Usable { get; private set; } = [];

    /// <summary>Drains a node in time for its maintenance.</summary>
    public void ScheduleMaintenance(string node, DateTimeOffset at) => _ = DrainAsync(node, at - DrainTime, _stop.Token);

    public override void Dispose()
    {
        _stop.Cancel();
        base.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var index = 0UL;
        while (true)
        {
            try
            {
                index = await FollowAsync(index, stoppingToken);
            }
            catch (HttpRequestException error)
            {
                LogUnreachable(log, error.Message);
                await Task.Delay(RetryDelay, time, stoppingToken);
            }
        }
    }

    /// <summary>Waits until the nodes have changed since the index, and acts on the change.</summary>
    private async Task<ulong> FollowAsync(ulong index, CancellationToken stop)
    {
        using var response = await _nomad.GetAsync(new Uri($"/v1/nodes?index={index}", UriKind.Relative), stop);
        response.EnsureSuccessStatusCode();
        var nodes = (await response.Content.ReadFromJsonAsync<List<Node>>(stop))!.Where(node => node.NodePool == _pool).ToList();
        Usable = [.. nodes.Where(node => node is { Status: "ready", SchedulingEligibility: "eligible" })];
        _ordered.ExceptWith(nodes.Select(node => node.Name));
        while (Usable.Count + _ordered.Count < _size)
        {
            _ordered.Add(await machines.OrderAsync(_pool, stop));
        }

        // The index of an empty table is 0, which would not wait.
        return Math.Max(1, ulong.Parse(response.Headers.GetValues("X-Nomad-Index").Single(), CultureInfo.InvariantCulture));
    }

    private async Task DrainAsync(string node, DateTimeOffset at, CancellationToken stop)
    {
        var wait = at - time.GetUtcNow();
        await Task.Delay(wait > TimeSpan.Zero ? wait : TimeSpan.Zero, time, stop);
        while (!await TryDrainAsync(node, stop))
        {
            await Task.Delay(RetryDelay, time, stop);
        }
    }

    private async Task<bool> TryDrainAsync(string node, CancellationToken stop)
    {
        try
        {
            var request = new { DrainSpec = new { Deadline = DrainTime.Ticks * TimeSpan.NanosecondsPerTick } };
            using var response = await _nomad.PutAsJsonAsync(new Uri($"/v1/node/{node}/drain", UriKind.Relative), request, stop);
            return (int)response.StatusCode < 500;
        }
        catch (HttpRequestException error)
        {
            LogUnreachable(log, error.Message);
            return false;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Nomad cannot be reached: {Reason}")]
    private static partial void LogUnreachable(ILogger logger, string reason);
}

/// <summary>A node, as far as the service needs it.</summary>
internal sealed record Node(string ID, string Name, string NodePool, string Status, string SchedulingEligibility);
