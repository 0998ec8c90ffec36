using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using NomadNodes.Hosting;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Simulation;

/// <summary>A cluster in memory with a manual clock, and all its events.</summary>
internal sealed class RecordedCluster : IAsyncDisposable
{
    private readonly ServiceProvider _root;
    private readonly Cluster _cluster;
    private readonly EventFollower _follower;
    private readonly EventNode _start;

    private RecordedCluster(ServiceProvider root, Cluster cluster, int calls)
    {
        _root = root;
        _cluster = cluster;
        _follower = cluster.Store.Events.Follow(0, static () => { });
        _start = _follower.ReadUpTo!;
        History = new History(cluster.Store, cluster.Services, cluster.Get<ClockDriver>(), calls);
    }

    public History History { get; }

    public ulong Index => _cluster.Store.Current.Index;

    /// <param name="seed">The server's.</param>
    /// <param name="calls">The seed of the random steps.</param>
    public static async Task<RecordedCluster> OpenAsync(long seed, int calls)
    {
        var settings = new ServerSettings
        {
            Seed = "empty",
            Data = new DataSettings { Directory = "" },
            Clock = new ClockSettings { Mode = ClockMode.Manual },
            Simulation = new SimulationSettings { Seed = seed, Jitter = 0.5 },
        };
        var options = new ServerOptions(settings)
        {
            Time = new FakeTimeProvider(TestTime.Start),
            StreamTime = new FakeTimeProvider(TestTime.Start),
        };
        var root = new ServiceCollection().AddLogging().AddNomadServices(options).BuildServiceProvider(validateScopes: true);
        var unnamed = new ClusterOptions("", settings);
        var cluster = await Cluster.OpenAsync(root.GetRequiredService<IServiceScopeFactory>(), unnamed);
        return new RecordedCluster(root, cluster, calls);
    }

    /// <summary>The lines of the event stream: index, types, keys and payloads.</summary>
    public IEnumerable<string> Lines()
    {
        for (var node = _start.Next; node is not null; node = node.Next)
        {
            yield return System.Text.Encoding.UTF8.GetString(node.Batch!.LineIn(ApiVersion.Default).Whole.Span);
        }
    }

    public async ValueTask DisposeAsync()
    {
        _follower.Dispose();
        await _cluster.DisposeAsync();
        await _root.DisposeAsync();
    }
}
