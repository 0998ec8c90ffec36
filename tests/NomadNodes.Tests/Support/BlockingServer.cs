using System.Globalization;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.State;

namespace NomadNodes.Tests.Support;

/// <summary>
/// A server on a loopback port with a manual clock, and its blocked readers. So only changes wake them, and not the time.
/// </summary>
internal sealed class BlockingServer(TestServer server, ManualTimeProvider clock) : IAsyncDisposable
{
    public ManualTimeProvider Clock => clock;

    public NodeAgents Agents => server.Cluster.Get<NodeAgents>();

    public long Runs => server.Cluster.Get<BlockingQuery>().Runs;

    public int Waiting => server.Cluster.Get<BlockedReaders>().Count;

    public static async Task<BlockingServer> StartAsync()
    {
        var clock = new ManualTimeProvider();
        return new BlockingServer(await TestServer.StartAsync(time: clock), clock);
    }

    public static string Id(int number) => $"{number:x8}-0000-4000-8000-000000000000";

    public static UuidKey Key(int number) => UuidKey.Of(Id(number));

    /// <summary>Gives the index of the last registration.</summary>
    public async Task<ulong> RegisterAsync(params int[] numbers)
    {
        var outcome = await server.Cluster.Get<NodeRegistrar>()
            .RegisterAsync([.. numbers.Select(number => new Node { ID = Id(number), Status = NodeStatus.Ready })]);
        return outcome.Succeeded(out var registered, out var error) ? registered.Index : throw new InvalidOperationException(error.Text);
    }

    public async Task<QueryResponse> GetAsync(string target, CancellationToken abort = default)
    {
        using var response = await server.Client.GetAsync(target, abort);
        var index = ulong.Parse(response.Headers.GetValues("X-Nomad-Index").Single(), CultureInfo.InvariantCulture);
        return new QueryResponse((int)response.StatusCode, index, await response.Content.ReadAsStringAsync(abort));
    }

    /// <summary>Starts a read that has to wait, and returns when it does.</summary>
    public async Task<Task<QueryResponse>> BlockAsync(string target, CancellationToken abort = default)
    {
        var waiting = Waiting;
        var response = GetAsync(target, abort);
        await Timeouts.WaitUntilAsync(() => Waiting == waiting + 1 || response.IsCompleted);
        Assert.False(response.IsCompleted, $"{target} did not wait.");
        return response;
    }

    public Task ResetAsync() => server.SendOkAsync("POST", "/_emulator/reset");

    public Task StopAsync() => server.App.DisposeAsync().AsTask();

    public async ValueTask DisposeAsync() => await server.DisposeAsync();
}

/// <summary>The response to a read.</summary>
/// <param name="Status">The HTTP status.</param>
/// <param name="Index">X-Nomad-Index.</param>
/// <param name="Body">The decoded text.</param>
internal sealed record QueryResponse(int Status, ulong Index, string Body);
