using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using NomadNodes.Emulator.Requests;
using NomadNodes.Settings;
using NomadNodes.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>A test with three nodes. Both the real time and the cluster's clock stand still until the test advances them.</summary>
public abstract class WarningTest : IAsyncLifetime
{
    protected WarningTest(bool useJobTimes = false) => Server = new TestServer(
        settings => settings with
        {
            Clock = new ClockSettings { Mode = ClockMode.Manual },
            Simulation = new SimulationSettings { UseJobTimes = useJobTimes },
            Log = new LogSettings { Level = LogDetail.Warn },
        },
        RealTime,
        Log.Enqueue);

    internal TestServer Server { get; }

    internal ManualTimeProvider RealTime { get; } = new();

    internal ConcurrentQueue<string> Log { get; } = new();

    internal string[] Nodes { get; private set; } = [];

    public async ValueTask InitializeAsync()
    {
        await Server.InitializeAsync();
        await Server.SendOkAsync("POST", "/_emulator/nodes/scale", """{"Count": 3}""");
        Nodes = [.. (await Server.SendOkAsync("GET", "/v1/nodes")).EnumerateArray().Select(node => node.GetProperty("ID").GetString()!)];
    }

    public ValueTask DisposeAsync() => Server.DisposeAsync();

    internal static async Task<Seen[]> WarningsOfAsync(TestServer server) =>
        (await server.SendOkAsync("GET", "/_emulator/warnings")).GetProperty("Warnings").Deserialize<Seen[]>()!;

    internal static async Task<Seen[]> HintsOfAsync(TestServer server) =>
        (await server.SendOkAsync("GET", "/_emulator/warnings")).GetProperty("Hints").Deserialize<Seen[]>()!;

    internal Task<Seen[]> HintsAsync() => HintsOfAsync(Server);

    internal Task<Seen[]> WarningsAsync() => WarningsOfAsync(Server);

    internal async Task<Seen> SingleAsync(string kind)
    {
        var warning = Assert.Single(await WarningsAsync());
        Assert.Equal(kind, warning.Kind);
        return warning;
    }

    internal Task AdvanceAsync(string by) => Server.SendOkAsync("POST", "/_emulator/clock/advance", $$"""{"By": "{{by}}"}""");

    /// <summary>Sends blocking queries, and closes their connections after an action.</summary>
    internal async Task CloseWatchesAsync(string target, int count, Func<Task> meanwhile)
    {
        var clients = Enumerable.Range(0, count).Select(_ => new TcpClient()).ToList();
        foreach (var client in clients)
        {
            await client.ConnectAsync(IPAddress.Loopback, Server.Port);
            await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes($"GET {target} HTTP/1.1\r\nHost: localhost\r\n\r\n"));
        }

        await Timeouts.WaitUntilAsync(() => Server.Cluster.Get<BlockedReaders>().CountResting() == count);
        await meanwhile();
        clients.ForEach(client => client.Dispose());
        await AllRequestsHaveEndedAsync();
    }

    internal Task AllRequestsHaveEndedAsync()
    {
        var open = Server.Cluster.Get<OpenRequests>();
        return Timeouts.WaitUntilAsync(() => open.Begun == open.Ended);
    }

    internal sealed record Seen(string Kind, long Count, string Text, string? Request);
}
