using System.Globalization;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Tests.Support;

/// <summary>
/// A server on a loopback port with a manual clock, and its blocked readers. So only changes wake them, and not the time.
/// </summary>
internal sealed class BlockingServer : IAsyncDisposable
{
    private readonly ServerApp _app;
    private readonly HttpClient _client;

    private BlockingServer(ServerApp app, ManualTimeProvider clock)
    {
        _app = app;
        Clock = clock;
        _client = new HttpClient { BaseAddress = app.Address, Timeout = Timeouts.Long };
    }

    public ManualTimeProvider Clock { get; }

    public NodeAgents Agents => _app.Cluster.Get<NodeAgents>();

    public long Runs => _app.Cluster.Get<BlockingQuery>().Runs;

    public int Waiting => _app.Cluster.Get<BlockingQuery>().Waiting;

    public static async Task<BlockingServer> StartAsync()
    {
        var clock = new ManualTimeProvider();
        var settings = new ServerSettings
        {
            Http = new HttpSettings { Port = 0 },
            Data = new DataSettings { Directory = "" },
            Log = new LogSettings { Level = LogDetail.Off },
            Seed = "empty",
        };
        return new BlockingServer(await ServerApp.StartAsync(settings, clock), clock);
    }

    public static string Id(int number) => $"{number:x8}-0000-4000-8000-000000000000";

    public static UuidKey Key(int number) => UuidKey.Of(Id(number));

    /// <summary>Gives the index of the last registration.</summary>
    public async Task<ulong> RegisterAsync(params int[] numbers)
    {
        var outcome = await Agents.RegisterAsync([.. numbers.Select(number => new Node { ID = Id(number), Status = NodeStatus.Ready })]);
        return outcome.Succeeded(out var registered, out var error) ? registered.Index : throw new InvalidOperationException(error.Text);
    }

    public async Task<QueryResponse> GetAsync(string target, CancellationToken abort = default)
    {
        using var response = await _client.GetAsync(target, abort);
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

    public async Task ResetAsync()
    {
        using var empty = new StringContent("");
        using var response = await _client.PostAsync(new Uri("/_emulator/reset", UriKind.Relative), empty);
        response.EnsureSuccessStatusCode();
    }

    public Task StopAsync() => _app.DisposeAsync().AsTask();

    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        await _app.DisposeAsync();
    }
}

/// <summary>The response to a read.</summary>
/// <param name="Status">The HTTP status.</param>
/// <param name="Index">X-Nomad-Index.</param>
/// <param name="Body">The decoded text.</param>
internal sealed record QueryResponse(int Status, ulong Index, string Body);
