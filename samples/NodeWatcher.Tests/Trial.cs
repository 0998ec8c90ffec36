using System.Threading.Channels;
using NomadNodes.Settings;
using NomadNodes.Testing;

namespace NodeWatcher.Tests;

/// <summary>A follower with a manual clock and one node, and a watcher that is its client.</summary>
internal sealed class Trial : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private readonly Channel<string> _reported = Channel.CreateUnbounded<string>();
    private readonly CancellationTokenSource _stop = new(Patience);
    private readonly HttpClient _client;
    private readonly string _node;
    private Task _watching = Task.CompletedTask;

    private Trial(NomadServer nomad, string node, Func<HttpClient, IWatcher> create)
    {
        (Nomad, _node, _client) = (nomad, node, nomad.CreateClient());
        Watcher = create(_client);
    }

    public NomadServer Nomad { get; }

    public IWatcher Watcher { get; }

    public CancellationToken Stop => _stop.Token;

    public static async Task<Trial> StartAsync(Func<HttpClient, IWatcher> create, int maxConnections)
    {
        var nomad = await NomadServer.StartAsync(o => (o.Clock, o.MaxConnectionsPerClient) = (ClockMode.Manual, maxConnections));
        await nomad.Condition.SetAsync(new() { Follower = true });
        return new Trial(nomad, (await nomad.Nodes.AddAsync()).ID, create);
    }

    public void Watch() => _watching = Task.Run(async () =>
    {
        try
        {
            await Watcher.WatchAsync(nodes => _reported.Writer.TryWrite(nodes[0].Status), Stop);
        }
        catch (Exception error) when (error is HttpRequestException or OperationCanceledException)
        {
            _reported.Writer.TryWrite($"The watcher has stopped: {error.Message}");
        }
    });

    public Task SetStatusAsync(string status) => Nomad.Nodes.SetStatusAsync(_node, status);

    /// <summary>Gets the status of the node in the watcher's next report.</summary>
    public async Task<string> NextReportAsync()
    {
        var report = await _reported.Reader.ReadAsync();
        Assert.False(report.StartsWith("The watcher", StringComparison.Ordinal), report);
        return report;
    }

    public async Task ShouldReportAsync(string status)
    {
        while (await NextReportAsync() != status)
        {
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _watching;
        _stop.Dispose();
        _client.Dispose();
        await Nomad.DisposeAsync();
    }
}
