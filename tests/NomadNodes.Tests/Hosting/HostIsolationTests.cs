using System.Diagnostics;
using System.Text.Json;
using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Replacements;
using NomadNodes.Hosting;
using NomadNodes.Tests.Program;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Hosting;

/// <summary>A server in a test's process has a host, as the service under test does.</summary>
public sealed class HostIsolationTests
{
    // Other servers do without the validation, which slows down each start.
    [Fact]
    public async Task Services_CanAllBeCreated_AndNoneOfAClusterIsShared()
    {
        await using var app = await ServerApp.StartAsync(new ServerOptions(TestServer.Settings) { ValidatesServices = true }, log: null);
        using var client = new HttpClient { BaseAddress = app.Address };

        Assert.Equal("[]", await client.GetStringAsync("/v1/nodes"));
        Assert.Contains("ok", await client.GetStringAsync("/_emulator/health"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Server_IsNotTakenForTheHost_OfAFactoryThatStartsIt()
    {
        TestServer? inner = null;
        await using var outer = new ProgramHostTests.Factory();
        await using var factory = outer.WithWebHostBuilder(builder =>
            builder.ConfigureServices(_ => inner ??= TestServer.StartAsync().GetAwaiter().GetResult()));
        using var client = factory.CreateClient();
        await using var server = inner!;
        using var direct = new HttpClient { BaseAddress = server.Address };

        Assert.Equal(12, (await client.GetFromJsonAsync<JsonElement>("/v1/nodes")).GetArrayLength());
        Assert.Equal("[]", await direct.GetStringAsync("/v1/nodes"));
    }

    [Fact]
    public async Task Requests_AreNotInTheTraces_OfAspNetCore()
    {
        var trace = ActivityTraceId.CreateRandom();
        var isTraced = false;
        using var listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name == "Microsoft.AspNetCore",
            Sample = (ref _) => ActivitySamplingResult.AllData,
            ActivityStarted = activity => isTraced |= activity.TraceId == trace,
        };
        ActivitySource.AddActivityListener(listener);
        await using var server = await TestServer.StartAsync();

        RawHttp.Exchange(server.Address.Port, "GET /v1/nodes", $"traceparent: 00-{trace}-{ActivitySpanId.CreateRandom()}-01");

        Assert.False(isTraced);
    }

    [Fact]
    public async Task Stop_CompletesARequest_AtThePortOfACluster()
    {
        var server = await TestServer.StartAsync();
        await server.App.Clusters.AddAsync("a", new NewClusterOptions(new ModeOverrides(), Port: 0), "localhost");
        var journal = server.App.Clusters.Find("a")!.Cluster.Get<RequestJournal>();
        using var connection = new RawHttp(server.App.Clusters.PortAddressOf("a")!.Port);
        connection.SendText("PUT /v1/node/pools HTTP/1.1\r\nHost: localhost\r\nContent-Length: 12\r\n\r\n{\"Name\"");
        await Timeouts.WaitUntilAsync(() => journal.Read(new JournalQuery()).Entries.Count == 1);

        var stop = server.DisposeAsync();
        connection.SendText(":\"a\"}");

        Assert.Equal(200, connection.Receive("PUT").Status);
        await stop;
    }
}
