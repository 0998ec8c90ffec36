using NomadNodes.Settings;
using NomadNodes.Testing;

namespace RollingDrain;

/// <summary>The requirements on the worker. The cluster has five old nodes that run the job web, and two new ones.</summary>
public sealed class RollingDrainTests : IAsyncLifetime
{
    private NomadServer _nomad = null!;
    private HttpClient _client = null!;

    internal Func<HttpClient, Func<string, Task>, Worker> CreateWorker { get; init; } = (client, end) => new Worker(client, end);

    public async ValueTask InitializeAsync()
    {
        _nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        _client = _nomad.CreateClient();
        await _nomad.Nodes.AddAsync(5, (node, i) => node.Named($"old-{i}").WithClass("old"));
        await _nomad.Jobs.RunAsync("web", count: 4, job => job.WithMigrate(maxParallel: 1));
        await _nomad.Nodes.AddAsync(2, (node, i) => node.Named($"new-{i}").WithClass("new"));
    }

    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        await _nomad.DisposeAsync();
    }

    [Fact]
    public async Task OneNodeDrainsAtATime()
    {
        await RunWorkerAsync();

        await _nomad.History.ShouldHaveDrainedAtMostAsync(1);
        await _nomad.History.ShouldHaveRunAtLeastAsync("web", 3);
        await _nomad.Warnings.ShouldBeEmptyAsync();
    }

    [Fact]
    public async Task NodesAreDrainedBeforeTheyArePurged()
    {
        await RunWorkerAsync();

        await _nomad.History.ShouldHaveDrainedBeforeRemovalAsync();
    }

    [Fact]
    public async Task DrainsAreWatchedWithBlockingQueries()
    {
        await RunWorkerAsync();

        var withoutIndex = new Dictionary<string, string?> { ["index"] = null };
        await _nomad.Requests.ShouldHaveAsync(new RequestFilter { Method = "GET", Path = "/v1/node/*", Query = withoutIndex }, count: 0);
    }

    [Fact]
    public async Task AllPagesAreRead()
    {
        await RunWorkerAsync();

        var withToken = new Dictionary<string, string?> { ["next_token"] = "*" };
        await _nomad.Requests.ShouldHaveAsync(new RequestFilter { Path = "/v1/nodes", Query = withToken });
        Assert.Empty(await _nomad.Nodes.ListAsync("NodeClass == old"));
    }

    [Fact]
    public async Task AServerErrorIsRetried()
    {
        await _nomad.Faults.AddAsync(new FaultRule { Method = "WRITE", Path = "/v1/node/*/drain", Status = 500, Count = 1 });

        await RunWorkerAsync();

        await _nomad.Faults.ShouldHaveAppliedAsync();
        Assert.Empty(await _nomad.Nodes.ListAsync("NodeClass == old"));
    }

    // Time passes only while the worker waits for the cluster.
    private Task RunWorkerAsync() =>
        _nomad.Clock.RunAsync(CreateWorker(_client, id => _nomad.Nodes.TerminateAsync(id, byService: true)).RunAsync());
}
