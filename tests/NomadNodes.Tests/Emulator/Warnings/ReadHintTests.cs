using System.Net;
using NomadNodes.Emulator.Requests;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>The hints about blocking queries, pages and stale reads.</summary>
public sealed class ReadHintTests : WarningTest
{
    private const string Watch = "/v1/node/pools?index=999&wait=5m";
    private const string FirstPage = "/v1/nodes?per_page=2";

    [Theory]
    [InlineData("close close close", true)]
    [InlineData("close close", false)]
    [InlineData("close read close read close", false)]
    [InlineData("close change-and-close close", false)]
    [InlineData("close-halfway close-halfway close-halfway", true)]
    [InlineData("close-late close-late close-late", false)]
    [InlineData("close-three", false)]
    [InlineData("close close clear close", false)]
    [InlineData("fault close close close", false)]
    public async Task AbandonedQuery_IsATimeoutBelowTheWait(string steps, bool hasHint)
    {
        foreach (var step in steps.Split(' '))
        {
            await (step switch
            {
                "close" => CloseAsync(1, () => PassAsync(10)),
                "close-halfway" => CloseAsync(1, () => PassAsync(150)),
                "close-late" => CloseAsync(1, () => PassAsync(299)),
                "close-three" => CloseAsync(3, () => PassAsync(10)),
                "change-and-close" => CloseAsync(1, () => Server.RegisterAsync()),
                "read" => Server.SendOkAsync("GET", "/v1/node/pools"),
                "fault" => Server.SendOkAsync("POST", "/_emulator/faults", """{"BytesPerSecond": 100000}"""),
                _ => Server.SendOkAsync("DELETE", "/_emulator/history"),
            });
        }

        (string, long, string?)[] expected = hasHint ? [("abandoned-query", 3, $"GET {Watch}")] : [];
        Assert.Equal(expected, (await HintsAsync()).Select(hint => (hint.Kind, hint.Count, hint.Request)));
    }

    [Theory]
    [InlineData("first first first", 3)]
    [InlineData("first first first first", 4)]
    [InlineData("first first", 0)]
    [InlineData("first next first first first", 0)]
    [InlineData("first first first next", 0)]
    [InlineData("first first first remove first", 0)]
    [InlineData("first first first clear first first first", 3)]
    [InlineData("one one one", 0)]
    [InlineData("newest newest newest", 0)]
    [InlineData("all all all", 0)]
    [InlineData("pools look-up look-up look-up", 0)]
    public async Task UnreadPage_ComesAtTheThirdRead_UnlessTheClientSeesTheRest(string steps, long count)
    {
        foreach (var step in steps.Split(' '))
        {
            Task sent = step switch
            {
                "first" => Server.SendOkAsync("GET", FirstPage),
                "next" => Server.SendOkAsync("GET", $"{FirstPage}&next_token={Nodes[2]}"),
                "one" => Server.SendOkAsync("GET", "/v1/nodes?per_page=1"),
                "newest" => Server.SendOkAsync("GET", $"{FirstPage}&reverse=true"),
                "pools" => Task.WhenAll("abc".Select(end => Server.SendOkAsync("PUT", "/v1/node/pools", $$"""{"Name": "p{{end}}"}"""))),
                "look-up" => Server.SendOkAsync("GET", "/v1/node/pools?per_page=2&prefix=p"),
                "all" => Server.SendOkAsync("GET", "/v1/nodes?per_page=3"),
                "remove" => Server.SendOkAsync("DELETE", $"/_emulator/node/{Nodes[0]}"),
                _ => Server.SendOkAsync("DELETE", "/_emulator/history"),
            };
            await sent;
        }

        (string, long, string?)[] expected = count > 0 ? [("unread-page", count, $"GET {FirstPage}")] : [];
        Assert.Equal(expected, (await HintsAsync()).Select(hint => (hint.Kind, hint.Count, hint.Request)));
    }

    [Fact]
    public async Task UnreadPage_Stays_AfterASuppliedResponseWithoutAToken()
    {
        await Server.SendOkAsync("PUT", "/_emulator/faults", """{"Status": 200, "Text": "[]", "Skip": 3}""");
        for (var read = 0; read < 3; read++)
        {
            await Server.SendOkAsync("GET", FirstPage);
        }

        // From the server, this response would show that the list fits on one page.
        Assert.Empty((await Server.SendOkAsync("GET", FirstPage)).EnumerateArray());

        Assert.Equal("unread-page", Assert.Single(await HintsAsync()).Kind);
    }

    [Theory]
    [InlineData("lag drain stale", true)]
    [InlineData("lag create stale-pool", true)]
    [InlineData("drain lag stale", false)]
    [InlineData("drain stale", false)]
    [InlineData("lag drain consistent", false)]
    [InlineData("job lag evaluate stale", false)]
    [InlineData("lag drain blocking", false)]
    [InlineData("lag drain stale-other", false)]
    [InlineData("lag drain-by-test stale", false)]
    [InlineData("lag drain catch-up lag stale", false)]
    public async Task StaleOwnWrite_IsAnOldStateOfTheWrittenObject(string steps, bool hasHint)
    {
        var node = $"/v1/node/{Nodes[0]}";
        const string Drain = """{"DrainSpec": {}}""";
        const string SystemJob = """
            {"Job": {"ID": "logs", "Type": "system", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}}
            """;

        foreach (var step in steps.Split(' '))
        {
            if (step is "drain-by-test")
            {
                Server.Client.DefaultRequestHeaders.Add("X-Emulator-Unseen", "true");
            }

            await (step switch
            {
                "lag" => Server.SendOkAsync("PUT", "/_emulator/condition", """{"Lagging": true}"""),
                "catch-up" => Server.SendOkAsync("PUT", "/_emulator/condition", "{}"),
                "drain" or "drain-by-test" => Server.SendOkAsync("PUT", $"{node}/drain", Drain),
                "job" => Server.SendOkAsync("PUT", "/v1/jobs", SystemJob),
                "evaluate" => Server.SendOkAsync("PUT", $"{node}/evaluate"),
                "create" => Server.SendOkAsync("PUT", "/v1/node/pool/gpu", """{"Name": "gpu"}"""),
                "stale-pool" => Server.SendAsync("GET", "/v1/node/pool/gpu?stale"),
                "stale" => Server.SendOkAsync("GET", $"{node}?stale"),
                "stale-other" => Server.SendOkAsync("GET", $"/v1/node/{Nodes[1]}?stale"),
                "blocking" => Server.SendOkAsync("GET", $"{node}?stale&index=1"),
                _ => (Task)Server.SendOkAsync("GET", node),
            });
            Server.Client.DefaultRequestHeaders.Clear();
        }

        Assert.Equal(hasHint ? ["stale-own-write"] : [], (await HintsAsync()).Select(hint => hint.Kind));
    }

    [Theory]
    [InlineData("drain nodes?stale", 1)]
    [InlineData("drain nodes?stale nodes?stale", 2)]
    [InlineData("drain node/pool/default/nodes?stale", 1)]
    [InlineData("drain nodes?stale&filter=SchedulingEligibility==eligible", 1)]
    [InlineData("drain nodes?stale&filter=NodePool==gpu", 0)]
    [InlineData("drain nodes?stale&prefix=OTHER", 0)]
    [InlineData("drain jobs?stale node/pools?stale node/ID/allocations?stale", 0)]
    [InlineData("pool node/pool/gpu?stale", 1)]
    [InlineData("pool node/pools?stale", 1)]
    [InlineData("pool node/pool/other?stale node/pools?stale&prefix=d", 0)]
    [InlineData("job job/web?stale", 1)]
    [InlineData("job job/web/summary?stale", 1)]
    [InlineData("job jobs?stale&namespace=*", 1)]
    [InlineData("job jobs?stale&namespace=other job/web/allocations?stale", 0)]
    [InlineData("namespace namespace/prod?stale", 1)]
    [InlineData("variable vars?stale&prefix=a/", 1)]
    [InlineData("variable vars?stale&prefix=b/", 0)]
    [InlineData("drain nodes?stale nodes", 0)]
    [InlineData("drain nodes?stale node/ID", 0)]
    [InlineData("drain nodes?stale node/ID?index=1", 0)]
    [InlineData("drain nodes?stale nodes?stale&index=1", 0)]
    [InlineData("drain node/ID?stale catch-up node/ID", 0)]
    [InlineData("drain node/ID?stale drain-other node/ID", 0)]
    [InlineData("job job/web/summary?stale job/web/summary", 0)]
    [InlineData("drain node/ID?stale node/OTHER nodes?index=1", 1)]
    [InlineData("drain nodes?stale nodes nodes?stale", 1)]
    [InlineData("drain nodes?stale drain-other nodes", 1)]
    public async Task StaleOwnWrite_IsAlsoAListOrA404_UnlessTheClientReadsAgainBeforeItActs(string steps, long count)
    {
        const string Job = """{"Job": {"ID": "web", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}}""";
        await Server.SendOkAsync("PUT", "/_emulator/condition", """{"Lagging": true}""");

        foreach (var step in steps.Split(' '))
        {
            var read = step.Replace("ID", Nodes[0], StringComparison.Ordinal).Replace("OTHER", Nodes[1], StringComparison.Ordinal);
            await (step switch
            {
                "catch-up" => Server.SendOkAsync("PUT", "/_emulator/condition", "{}"),
                "drain" => Server.SendOkAsync("PUT", $"/v1/node/{Nodes[0]}/drain", """{"DrainSpec": {}}"""),
                "drain-other" => Server.SendOkAsync("PUT", $"/v1/node/{Nodes[1]}/drain", """{"DrainSpec": {}}"""),
                "pool" => Server.SendOkAsync("PUT", "/v1/node/pools", """{"Name": "gpu"}"""),
                "job" => Server.SendOkAsync("PUT", "/v1/jobs", Job),
                "namespace" => Server.SendOkAsync("PUT", "/v1/namespace", """{"Name": "prod"}"""),
                "variable" => Server.SendOkAsync("PUT", "/v1/var/a/b", """{"Items": {"c": "d"}}"""),
                _ => (Task)Server.SendAsync("GET", $"/v1/{read}"),
            });
        }

        (string, long)[] expected = count > 0 ? [("stale-own-write", count)] : [];
        Assert.Equal(expected, (await HintsAsync()).Select(hint => (hint.Kind, hint.Count)));
    }

    [Fact]
    public async Task StaleOwnWrite_IsNoWriteThatWasRefused()
    {
        await Server.SendOkAsync("PUT", "/_emulator/condition", """{"Lagging": true}""");
        Server.Client.DefaultRequestHeaders.Add("X-Emulator-Unseen", "true");
        await Server.SendOkAsync("PUT", "/v1/var/a", """{"Items": {"by": "test"}}""");
        Server.Client.DefaultRequestHeaders.Clear();

        // The conflict has the index of the test's write.
        var (refusal, _) = await Server.SendAsync("PUT", "/v1/var/a?cas=0", """{"Items": {"by": "service"}}""");
        var (read, _) = await Server.SendAsync("GET", "/v1/var/a?stale");

        Assert.Equal((HttpStatusCode.Conflict, HttpStatusCode.NotFound), (refusal, read));
        Assert.Empty(await HintsAsync());
    }

    [Fact]
    public async Task StaleOwnWrite_IsNoReadThatWasCutOff()
    {
        await Server.SendOkAsync("PUT", "/_emulator/condition", """{"Lagging": true}""");
        await Server.SendOkAsync("PUT", $"/v1/node/{Nodes[0]}/drain", """{"DrainSpec": {}}""");
        await Server.SendOkAsync("PUT", "/_emulator/faults", """{"Method": "GET", "Drop": true}""");

        await Assert.ThrowsAsync<HttpRequestException>(() => Server.SendAsync("GET", $"/v1/node/{Nodes[0]}?stale"));
        var open = Server.Cluster.Get<OpenRequests>();
        await Timeouts.WaitUntilAsync(() => open.Begun == open.Ended);

        Assert.Empty(await HintsAsync());
    }

    private Task PassAsync(int seconds)
    {
        RealTime.Advance(TimeSpan.FromSeconds(seconds));
        return Task.CompletedTask;
    }

    private Task CloseAsync(int count, Func<Task> meanwhile) => CloseWatchesAsync(Watch, count, meanwhile);
}
