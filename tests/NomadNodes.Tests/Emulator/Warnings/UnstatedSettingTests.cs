using System.Net;
using System.Net.Sockets;
using System.Text;
using Microsoft.Extensions.Configuration;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class UnstatedSettingTests : WarningTest
{
    private const string Pool = """{"Name": "shop", "SchedulerConfiguration": {}}""";
    private const string Watch = "/v1/node/pools?index=1000";

    public static TheoryData<string, string, string?> Writes { get; } = new()
    {
        { "/v1/node/pools", Pool, "a pool with a SchedulerConfiguration" },
        { "/v1/node/pools", """{"Name": "shop", "SchedulerConfiguration": null}""", null },
        { "/v1/namespace/a", """{"Name": "a", "NodePoolConfiguration": {"Default": "default"}}""", "with a NodePoolConfiguration" },
        { "/v1/namespace/a", """{"Name": "a"}""", null },
        { "/v1/jobs", JobWith(""", "Resources": {"Cores": 1, "NUMA": {"Affinity": "none"}}"""), null },
        { "/v1/jobs", JobWith(""", "Resources": {"Cores": 1, "NUMA": {"Affinity": "prefer"}}"""), "a job with" },
        { "/v1/jobs", JobWith(""", "Vault": {"Role": "r", "Namespace": "team"}"""), "a job with" },
        { "/v1/jobs", JobWith(""", "Consul": {"Cluster": "other"}"""), "a job with" },
        { "/v1/jobs", JobWith(""", "Schedule": {"Cron": {"Start": "0 0 9 * * * *", "End": "0 17", "Timezone": "UTC"}}"""), "a job with" },
        { "/v1/jobs", JobWith(""), null },
    };

    [Theory]
    [MemberData(nameof(Writes))]
    public async Task Write_HasTheHint_IfTheCommunityEditionRejectsIt(string path, string body, string? feature)
    {
        await Server.SendOkAsync("PUT", path, body);
        await AdvanceAsync("1m");

        var hints = await HintsAsync();
        Assert.Equal(feature is null ? [] : [("unstated-setting", 1L)], hints.Select(hint => (hint.Kind, hint.Count)));
        Assert.All(hints, hint => Assert.Matches($"{feature}.* PUT {path}. Set Edition .* community or enterprise", hint.Text));
        await Server.SendOkAsync("POST", "/_emulator/reset", """{"Edition": "community"}""");
        Assert.Equal(feature is null, (await Server.SendAsync("PUT", path, body)).Status is HttpStatusCode.OK);
        Assert.Empty(await HintsAsync());
    }

    [Fact]
    public async Task SeedsAndWritesOfTheTest_HaveNoHint()
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", """{"Seed": "demo"}""");
        Server.Client.DefaultRequestHeaders.Add("X-Emulator-Unseen", "true");
        await Server.SendOkAsync("PUT", "/v1/node/pools", Pool);
        Server.Client.DefaultRequestHeaders.Clear();

        await Server.SendOkAsync("PUT", "/v1/node/pools", """{"Name": "other"}""");

        Assert.Empty(await HintsAsync());
    }

    [Fact]
    public async Task EditionOfAReset_IsStatedUntilTheNextReset_AndInItsSnapshots()
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", """{"Edition": "enterprise"}""");
        await Server.SendOkAsync("PUT", "/_emulator/snapshots/saved");
        Assert.False(await PoolGetsAHintAsync(Server));

        await Server.SendOkAsync("POST", "/_emulator/reset");
        Assert.True(await PoolGetsAHintAsync(Server));

        await Server.SendOkAsync("POST", "/_emulator/snapshots/saved/restore");
        Assert.False(await PoolGetsAHintAsync(Server));
    }

    [Theory]
    [InlineData(null, "{}", true)]
    [InlineData(null, """{"Edition": "enterprise"}""", false)]
    [InlineData(Edition.Enterprise, "{}", false)]
    public async Task AdditionalCluster_HasItsOwnEditionOrThatOfTheServer_AlsoAfterAReset(Edition? ofServer, string options, bool hasHint)
    {
        await using var server = await TestServer.StartAsync(settings => settings with { GivenEdition = ofServer });
        await server.SendOkAsync("POST", "/_emulator/clusters/other", options);
        server.Client.DefaultRequestHeaders.Host = "other.localhost";

        await server.SendOkAsync("POST", "/_emulator/reset");

        Assert.Equal(hasHint, await PoolGetsAHintAsync(server));
    }

    [Fact]
    public void ShippedSettings_StateNeitherValue()
    {
        var shipped = new ConfigurationBuilder().AddJsonFile(Repository.PathOf("src", "NomadNodes.Agent", "appsettings.json"));
        var unstated = SettingsBinder.Bind(shipped.Build()).Settings;
        shipped.AddInMemoryCollection([new("Edition", "enterprise"), new("Http:Limits:MaxConnectionsPerClient", "0")]);
        var stated = SettingsBinder.Bind(shipped.Build()).Settings;

        Assert.Equal((null, null), (unstated.GivenEdition, unstated.Http.GivenMaxConnectionsPerClient));
        Assert.Equal((Edition.Enterprise, 0), (stated.GivenEdition, stated.Http.GivenMaxConnectionsPerClient));
    }

    [Theory]
    [InlineData(Watch, 100, "{}", false)]
    [InlineData(Watch, 101, "{}", true)]
    [InlineData(Watch, 101, """{"MaxConnectionsPerClient": 0}""", false)]
    [InlineData("/v1/event/stream", 101, "{}", false)]
    public async Task MoreThan100Queries_HaveTheHint_UnlessTheLimitIsStated(string target, int count, string options, bool hasHint)
    {
        await Server.SendOkAsync("POST", "/_emulator/clusters/other", options);
        Server.Client.DefaultRequestHeaders.Host = "other.localhost";

        using var watches = await OpenAsync(target, count);

        var hints = await HintsAsync();
        Assert.Equal(hasHint ? ["unstated-setting"] : [], hints.Select(hint => hint.Kind));
        Assert.All(hints, hint => Assert.Matches("Set MaxConnectionsPerClient .* 100 by default, or 0 for no limit", hint.Text));
    }

    [Fact]
    public async Task QueriesOfOtherClusters_AndThoseThatHaveEnded_DoNotCount()
    {
        await CloseWatchesAsync(Watch, 60, () => Task.CompletedTask);
        for (var i = 0; i < 60; i++)
        {
            await Server.SendOkAsync("GET", "/v1/nodes?index=1");
        }

        await Server.SendOkAsync("DELETE", "/_emulator/requests");
        using var watches = await OpenAsync(Watch, 60);
        Assert.Equal(["abandoned-query"], (await HintsAsync()).Select(hint => hint.Kind));
        await Server.SendOkAsync("POST", "/_emulator/clusters/other");
        Server.Client.DefaultRequestHeaders.Host = "other.localhost";
        using var others = await OpenAsync(Watch, 60);

        Assert.Empty(await HintsAsync());
    }

    [Theory]
    [InlineData("""{"MaxConnectionsPerClient": 100}""", "a cluster without a Port has the value of the server, which is 0. Also set Port")]
    [InlineData("""{"MaxConnectionsPerClient": -1, "Port": 0}""", "-1 is negative.")]
    public async Task LimitOfACluster_IsRefused_IfItCannotApply(string options, string error) => Assert.StartsWith(
        $"MaxConnectionsPerClient: {error}",
        Assert.Single(await Server.ErrorsAsync(HttpStatusCode.BadRequest, "POST", "/_emulator/clusters/other", options)),
        StringComparison.Ordinal);

    private static string JobWith(string fields) =>
        $$$"""{"Job": {"ID": "a", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker" {{{fields}}} }]}]}}""";

    private static async Task<bool> PoolGetsAHintAsync(TestServer server)
    {
        await server.SendOkAsync("DELETE", "/_emulator/history");
        await server.SendOkAsync("PUT", "/v1/node/pools", Pool);
        return (await HintsOfAsync(server)).Length > 0;
    }

    /// <summary>Opens watches in the cluster that the server's client names.</summary>
    private async Task<Connections> OpenAsync(string target, int count)
    {
        var request = $"GET {target} HTTP/1.1\r\nHost: {Server.Client.DefaultRequestHeaders.Host ?? "localhost"}\r\n\r\n";
        var connections = new Connections();
        while (connections.Count < count)
        {
            connections.Add(new TcpClient());
            await connections[^1].ConnectAsync(IPAddress.Loopback, Server.Port);
            await connections[^1].GetStream().WriteAsync(Encoding.ASCII.GetBytes(request));
        }

        await Server.SendOkAsync("GET", $"/_emulator/requests/wait?method=WATCH&count={count}&timeout=1m");
        return connections;
    }

    private sealed class Connections : List<TcpClient>, IDisposable
    {
        public void Dispose() => ForEach(client => client.Dispose());
    }
}
