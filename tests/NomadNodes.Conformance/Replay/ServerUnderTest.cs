using Microsoft.Extensions.Time.Testing;
using NomadNodes.Hosting;
using NomadNodes.Settings;
using NomadNodes.Simulation;

namespace NomadNodes.Conformance.Replay;

/// <summary>
/// The server of a scenario: a separate one in this process, or one that runs elsewhere and is reset for each scenario.
/// </summary>
internal sealed class ServerUnderTest(Uri address, IAsyncDisposable? owned = null) : IAsyncDisposable
{
    /// <summary>The collection of the tests that reset an external server, and so must run one after another.</summary>
    public const string SharedByReplays = "Replays";

    private const string UrlVariable = "CONFORMANCE_URL";

    /// <summary>Null unless the scenarios are to run against a server elsewhere, one at a time.</summary>
    public static Uri? External { get; } =
        Environment.GetEnvironmentVariable(UrlVariable) is { Length: > 0 } url ? new Uri(url) : null;

    public Uri Address => address;

    public ReplayTime Time { get; init; } = ReplayTime.Real;

    /// <summary>Gets the cluster, or null if the server is not in this process.</summary>
    public Cluster? Cluster { get; init; }

    public static Task<ServerUnderTest> StartAsync() =>
        External is null ? StartInProcessAsync() : Task.FromResult(new ServerUnderTest(External));

    public ValueTask DisposeAsync() => owned?.DisposeAsync() ?? ValueTask.CompletedTask;

    public static Task<ServerUnderTest> StartInProcessAsync() => StartInProcessAsync(new SimulationSettings());

    public static async Task<ServerUnderTest> StartInProcessAsync(SimulationSettings simulation)
    {
        var settings = new ServerSettings
        {
            Http = new HttpSettings { Port = 0 },
            Data = new DataSettings { Directory = "" },
            Seed = "empty",
            Simulation = simulation with { Mode = SimulationMode.Manual },
            Agent = new AgentSettings { Name = "server-1" },
            // The recorded server had neither.
            Integrations = new IntegrationSettings { Vault = false, Consul = false },
            Log = new LogSettings { Level = LogDetail.Off },
        };
        var time = new FakeTimeProvider(DateTimeOffset.UtcNow);
        var app = await ServerApp.StartAsync(settings, time);
        return new ServerUnderTest(app.Address, app)
        {
            Time = new ReplayTime(time, app.Cluster.Get<SimulationLoop>().SettleAsync),
            Cluster = app.Cluster,
        };
    }
}
