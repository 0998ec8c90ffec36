using System.Net;
using System.Runtime.CompilerServices;
using NomadNodes.Emulator.Journal;
using NomadNodes.Hosting;
using NomadNodes.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Clusters;

public sealed class ClusterRemovalTests : ClusterTest
{
    private const string A = "a.localhost";

    [Fact]
    public async Task Remove_EndsWaitsAndStreams_AndTheNameIsFree()
    {
        await MakeAsync("a");
        var waiting = AskAsync(A, "GET", "/v1/nodes?index=100&wait=300s");
        using var stream = RawStreamOf(A);
        await Timeouts.WaitUntilAsync(() => ClusterOf("a")!.Get<BlockingQuery>().Runs > 0);
        await SendOkAsync(A, "GET", "/_emulator/requests/wait?path=/v1/event/stream&status=200&timeout=60s");

        await Server.SendOkAsync("DELETE", "/_emulator/clusters/a");

        Assert.Equal((HttpStatusCode.OK, "[]"), await waiting);
        Assert.Contains("200", (await stream).StatusLine);
        Assert.Equal(HttpStatusCode.NotFound, (await AskAsync(A, "GET", "/v1/nodes")).Status);
        await MakeAsync("a");
        Assert.Equal("[]", (await AskAsync(A, "GET", "/v1/nodes")).Text);
    }

    [Fact]
    public async Task Remove_EndsDelaysWaitsForRequestsAndLogs()
    {
        await MakeAsync("a");
        await SendOkAsync(A, "PUT", "/_emulator/faults", """{"Path": "/v1/regions", "Delay": "300s"}""");
        var delayed = AskAsync(A, "GET", "/v1/regions");
        var counting = AskAsync(A, "GET", "/_emulator/requests/wait?count=100&timeout=300s");
        var listening = AskAsync(A, "GET", "/v1/agent/monitor?plain=true");
        var cluster = ClusterOf("a")!;
        await SendOkAsync(A, "GET", "/_emulator/requests/wait?count=2&timeout=60s");
        await Timeouts.WaitUntilAsync(() => cluster.Get<RequestJournal>().HasWaiters);

        await Server.SendOkAsync("DELETE", "/_emulator/clusters/a");

        // Each request gets a response or is cut off. None continues.
        await Task.WhenAll(((Task[])[delayed, counting, listening]).Select(task => task.ContinueWith(_ => { }, TaskScheduler.Default)))
            .WaitAsync(Timeouts.Long);
    }

    [Fact]
    public async Task Remove_Responds_IfItIsSentToTheRemovedCluster()
    {
        await MakeAsync("a");

        Assert.Equal((HttpStatusCode.OK, """{"Name":"a"}"""), await AskAsync(A, "DELETE", "/_emulator/clusters/a"));
        Assert.Equal(HttpStatusCode.NotFound, (await AskAsync(A, "GET", "/v1/nodes")).Status);
        Assert.Equal("[]", (await AskAsync(null, "GET", "/v1/nodes")).Text);
    }

    [Fact]
    public async Task Remove_FreesTheCluster()
    {
        var cluster = await MakeAndRemoveAsync();

        await Garbage.ShouldBeCollectedAsync(cluster);
    }

    [Fact]
    public async Task Remove_IsRejected_IfThereIsNoSuchCluster()
    {
        await MakeAsync("b");

        Assert.Equal(
            ["The cluster 'a' does not exist. The clusters are b."],
            await Server.ErrorsAsync(HttpStatusCode.NotFound, "DELETE", "/_emulator/clusters/a"));
    }

    [Fact]
    public async Task StopOfTheServer_EndsTheWaitsOfEveryCluster()
    {
        var server = new TestServer();
        await server.InitializeAsync();
        await server.SendOkAsync("POST", "/_emulator/clusters/a");
        server.Client.DefaultRequestHeaders.Host = A;
        var waiting = server.SendAsync("GET", "/v1/nodes?index=100&wait=300s");
        var cluster = server.App.Clusters.Find("a")!.Cluster;
        await Timeouts.WaitUntilAsync(() => cluster.Get<BlockingQuery>().Runs > 0);

        await server.App.DisposeAsync();

        Assert.Equal((HttpStatusCode.OK, "[]"), await waiting);
        await Assert.ThrowsAsync<ObjectDisposedException>(() => cluster.Store.WriteAsync(_ => 0));
        server.Client.Dispose();
    }

    [Fact]
    public async Task ManyAtOnce_ComeAndGo()
    {
        var names = Enumerable.Range(0, 40).Select(i => $"suite-{i}").ToList();

        await Task.WhenAll(names.Select(async name =>
        {
            await MakeAsync(name);
            await SendOkAsync($"{name}.localhost", "PUT", "/_emulator/nodes", $$"""{"Name": "node-of-{{name}}"}""");
            Assert.Contains($"node-of-{name}\"", (await AskAsync($"{name}.localhost", "GET", "/v1/nodes")).Text);
            await Server.SendOkAsync("DELETE", $"/_emulator/clusters/{name}");
        }));

        Assert.Equal("""{"Clusters":[]}""", (await Server.SendOkAsync("GET", "/_emulator/clusters")).GetRawText());
    }

    // By itself, so that nothing of it is left on a stack.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private async Task<WeakReference> MakeAndRemoveAsync()
    {
        await MakeAsync("a");
        await SendOkAsync(A, "PUT", "/_emulator/nodes", """{"Name": "web"}""");
        await AskAsync(A, "GET", "/_emulator/state");
        var cluster = new WeakReference(ClusterOf("a")!.Store);
        await Server.SendOkAsync("DELETE", "/_emulator/clusters/a");
        return cluster;
    }

    private Cluster? ClusterOf(string name) => Server.App.Clusters.Find(name)?.Cluster;

    private Task<RawResponse> RawStreamOf(string host) => Task.Run(() =>
    {
        using var connection = new RawHttp(Server.Port);
        connection.SendText($"GET /v1/event/stream HTTP/1.1\r\nHost: {host}\r\n\r\n");
        return connection.Receive("GET");
    });
}
