using System.Text.Json.Nodes;
using NomadNodes.Settings;
using NomadNodes.Testing;

namespace RollingDrain;

/// <summary>The worker does no harm if the cloud is slow, an operator acts, or the network fails. One old node runs the job web.</summary>
public sealed class TroubleTests : IAsyncLifetime
{
    private NomadServer _nomad = null!;
    private HttpClient _client = null!;
    private string _node = "";
    private Task? _shutdown;

    public async ValueTask InitializeAsync()
    {
        _nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        _client = _nomad.CreateClient();
        _node = (await _nomad.Nodes.AddAsync(node => node.WithClass("old"))).ID;
        await _nomad.Jobs.RunAsync("web", count: 2);
        await _nomad.Nodes.AddAsync();
    }

    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        await _nomad.DisposeAsync();
    }

    [Fact]
    public async Task ANodeIsPurgedAfterItsMachineIsOff()
    {
        await _nomad.Clock.RunAsync(RunWorkerAsync());

        await _nomad.Warnings.ShouldBeEmptyAsync();
        Assert.Null(await _nomad.Nodes.FindOrNullAsync(_node));
    }

    [Fact]
    public async Task ANodeIsPurgedIfAFinishedJobKeepsItDisconnected()
    {
        var disconnect = new JsonObject { ["LostAfter"] = 60_000_000_000 };
        await _nomad.Jobs.RegisterAsync("report", job => job
            .OfType("batch").Ending(TimeSpan.FromSeconds(1)).WithConstraint("${node.class}", "=", "old")
            .WithInGroup("Disconnect", disconnect));
        await _nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));

        await _nomad.Clock.RunAsync(RunWorkerAsync(), atMost: TimeSpan.FromMinutes(10));

        await _nomad.Warnings.ShouldBeEmptyAsync();
        Assert.Null(await _nomad.Nodes.FindOrNullAsync(_node));
    }

    [Fact]
    public async Task ACancelledDrainStopsTheWorker()
    {
        var worker = RunWorkerAsync();
        await _nomad.Requests.WaitForWatchersAsync($"/v1/node/{_node}");

        await _nomad.Nodes.CancelDrainAsync(_node);

        await ShouldStopAsync(worker, "was cancelled");
    }

    [Fact]
    public async Task ABusyNodeWithoutHeartbeatsStopsTheWorker()
    {
        await _nomad.Nodes.SilenceAsync(_node);
        await _nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));

        await ShouldStopAsync(RunWorkerAsync(), "may still run");
    }

    private async Task ShouldStopAsync(Task worker, string reason)
    {
        var error = Record.ExceptionAsync(() => worker).AsTask();
        await _nomad.Clock.RunAsync(error);

        Assert.Contains(reason, (await error)?.Message, StringComparison.Ordinal);
        Assert.Null(_shutdown);
    }

    private Task RunWorkerAsync() => new Worker(_client, TerminateAsync).RunAsync();

    // A cloud accepts the call at once, and turns the machine off later.
    private Task TerminateAsync(string id)
    {
        _shutdown = ShutDownAsync(id);
        return Task.CompletedTask;
    }

    private async Task ShutDownAsync(string id)
    {
        await Task.Delay(TimeSpan.FromMinutes(2), _nomad.Clock.Provider);
        await _nomad.Nodes.TerminateAsync(id, byService: true);
    }
}
