using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator.Feed;

public sealed class FeedTests : ServerTest
{
    [Fact]
    public async Task Feed_BeginsWithTheWholeCluster()
    {
        await Server.RegisterAsync();

        using var feed = await FeedReader.OpenAsync(Server.Client);
        var line = await feed.ReadAsync(line => line.TryGetProperty("Nodes", out _));

        Assert.Equal(TestServer.NodeId, line.GetProperty("Nodes")[0].GetProperty("ID").GetString());
        Assert.Equal(Server.Index, line.GetProperty("Index").GetUInt64());
        Assert.Equal("enterprise", line.GetProperty("Cluster").GetProperty("Edition").GetString());
    }

    [Theory]
    [InlineData("/_emulator/feed", "no")]
    [InlineData("/v1/event/stream", null)]
    [InlineData("/v1/agent/monitor", null)]
    public async Task Feed_TellsNginxNotToBuffer_UnlikeTheStreamsOfNomad(string path, string? buffering)
    {
        using var response = await Server.Client.GetAsync(new Uri(path, UriKind.Relative), HttpCompletionOption.ResponseHeadersRead);

        response.EnsureSuccessStatusCode();
        Assert.Equal(buffering, response.Headers.TryGetValues("X-Accel-Buffering", out var values) ? values.Single() : null);
    }

    [Fact]
    public async Task Feed_SendsOnlyWhatHasChanged()
    {
        await Server.RegisterAsync();
        await Server.RegisterAsync(TestServer.OtherId);
        using var feed = await FeedReader.OpenAsync(Server.Client);
        await feed.ReadAsync(line => line.TryGetProperty("Nodes", out _));

        await Server.SendOkAsync("PUT", $"/_emulator/node/{TestServer.OtherId}/silence", """{"Silent": true}""");
        var changed = await feed.ReadAsync(line => line.TryGetProperty("Nodes", out _));
        await Server.SendOkAsync("DELETE", $"/_emulator/node/{TestServer.NodeId}");
        var removed = await feed.ReadAsync(line => line.TryGetProperty("RemovedNodes", out _));

        var node = Assert.Single(changed.GetProperty("Nodes").EnumerateArray());
        Assert.True(node.GetProperty("Silent").GetBoolean());
        Assert.False(changed.TryGetProperty("Cluster", out _));
        Assert.Equal(TestServer.NodeId, Assert.Single(removed.GetProperty("RemovedNodes").EnumerateArray()).GetString());
    }

    [Fact]
    public async Task Feed_ShowsThatASilentMachineTurnsOff()
    {
        await Server.RegisterAsync();
        await Server.SendOkAsync("PUT", $"/_emulator/node/{TestServer.NodeId}/silence", """{"Silent": true}""");
        using var feed = await FeedReader.OpenAsync(Server.Client);
        var silent = await feed.ReadAsync(line => line.TryGetProperty("Nodes", out _));

        await Server.SendOkAsync("PUT", $"/_emulator/node/{TestServer.NodeId}/terminate");
        var off = await feed.ReadAsync(line => line.TryGetProperty("Nodes", out _));

        Assert.False(silent.GetProperty("Nodes")[0].GetProperty("Off").GetBoolean());
        Assert.True(off.GetProperty("Nodes")[0].GetProperty("Off").GetBoolean());
    }

    [Fact]
    public async Task Feed_ShowsRequestsAndFaultRules()
    {
        using var feed = await FeedReader.OpenAsync(Server.Client);
        await Server.SendOkAsync("POST", "/_emulator/faults", """{"Name": "busy", "Path": "/v1/nodes", "Status": 503}""");
        using var response = await Server.Client.GetAsync(new Uri("/v1/nodes?x=1", UriKind.Relative));

        var line = await feed.ReadAsync(line =>
            line.TryGetProperty("Requests", out var requests) && requests[0].TryGetProperty("Duration", out _));

        var request = line.GetProperty("Requests")[0];
        Assert.Equal(
            ("/v1/nodes?x=1", 503, "busy"),
            (request.GetProperty("Target").GetString(),
                request.GetProperty("Status").GetInt32(), request.GetProperty("Fault").GetString()));
    }

    [Fact]
    public async Task Pools_HaveTheirSettings_AlsoWithoutNodes()
    {
        using var feed = await FeedReader.OpenAsync(Server.Client);
        await feed.ReadAsync(line => line.TryGetProperty("Pools", out _));
        await Server.SendAsync("PUT", "/v1/node/pools", """
            {"Name": "spare", "Description": "For later", "Meta": {"team": "ops"},
             "SchedulerConfiguration": {"SchedulerAlgorithm": "spread", "MemoryOversubscriptionEnabled": false}}
            """);
        var created = await feed.ReadAsync(line => line.TryGetProperty("Pools", out _));
        await Server.SendAsync("DELETE", "/v1/node/pool/spare");
        var deleted = await feed.ReadAsync(line => line.TryGetProperty("Pools", out _));

        var pool = Row(created, "Pools", "Name", "spare");
        Assert.Equal("For later", pool.GetProperty("Description").GetString());
        Assert.Equal("ops", pool.GetProperty("Meta").GetProperty("team").GetString());
        Assert.Equal("spread", pool.GetProperty("SchedulerAlgorithm").GetString());
        Assert.False(pool.GetProperty("MemoryOversubscriptionEnabled").GetBoolean());
        Assert.Equal(["all", "default"], deleted.GetProperty("Pools").EnumerateArray().Select(one => one.GetProperty("Name").GetString()));
    }

    [Fact]
    public async Task Pools_SumTheCapacityAndUseOfReadyNodes()
    {
        await AddNodeAsync(TestServer.NodeId);
        await RunJobAsync("web", "service", count: 2);
        await AddNodeAsync(TestServer.OtherId, pool: "gpu");
        using var feed = await FeedReader.OpenAsync(Server.Client);
        var first = await feed.ReadAsync(line => line.TryGetProperty("Pools", out _));

        await Server.SendOkAsync("PUT", $"/_emulator/node/{TestServer.NodeId}/status", """{"Status": "down"}""");
        var down = await feed.ReadAsync(line => line.TryGetProperty("Pools", out _));
        await Server.SendOkAsync("DELETE", $"/_emulator/node/{TestServer.OtherId}");
        var removed = await feed.ReadAsync(line => line.TryGetProperty("Pools", out _));

        Assert.Equal([(256, 1024), (0, 1024), (256, 2048)], [MemoryOf(first, "default"), MemoryOf(first, "gpu"), MemoryOf(first, "all")]);
        Assert.Equal([(0, 0), (0, 1024)], [MemoryOf(down, "default"), MemoryOf(down, "all")]);
        Assert.Equal([(0, 0), (0, 0)], [MemoryOf(removed, "gpu"), MemoryOf(removed, "all")]);
    }

    [Fact]
    public async Task Drain_CountsAReplacement_OnlyWhenItRuns()
    {
        await AddNodeAsync(TestServer.NodeId);
        await RunJobAsync("web", "service", count: 2);
        await Server.SendOkAsync("PUT", $"/v1/node/{TestServer.NodeId}/drain", """{"DrainSpec": {"Deadline": 3600000000000}}""");
        await AdvanceAsync("1m");
        Assert.Equal((1, 0, 1, true), await ReadDrainAsync());

        await AddNodeAsync(TestServer.OtherId);
        await AdvanceAsync("100ms");
        Assert.Equal((1, 0, 1, false), await ReadDrainAsync());

        await AdvanceAsync("400ms");
        Assert.Equal((1, 1, 1, false), await ReadDrainAsync());
    }

    [Theory]
    [InlineData("service", 2, "", 0)]
    [InlineData("service", 10, "", 2)]
    [InlineData("service", 10, """, "Stop": true""", 0)]
    [InlineData("batch", 10, "", 2)]
    [InlineData("batch", 2, """, "Periodic": {"Spec": "@yearly"}""", 0)]
    [InlineData("system", 1, "", 0)]
    public async Task Job_HasItsPool_AndTheAllocationsThatShouldRunAndDoNot(string type, int count, string more, int missing)
    {
        await AddNodeAsync(TestServer.NodeId, pool: "gpu");
        await RunJobAsync("web", type, count, """, "NodePool": "gpu" """ + more);

        var job = Row(await ReadEverythingAsync(), "Jobs", "ID", "web");

        Assert.Equal(("gpu", missing), (job.GetProperty("NodePool").GetString(), job.GetProperty("Missing").GetInt32()));
    }

    [Fact]
    public async Task Job_HasTheReasonOfTheExplanation_UntilItRuns()
    {
        await AddNodeAsync(TestServer.NodeId);
        await RunJobAsync("web", "service", count: 10);
        using var feed = await FeedReader.OpenAsync(Server.Client);
        var blocked = Row(await feed.ReadAsync(_ => true), "Jobs", "ID", "web").GetProperty("WaitsFor");
        var explained = Row(await Server.SendOkAsync("GET", "/_emulator/explanation"), "Jobs", "ID", "web").GetProperty("WaitsFor");

        await AddNodeAsync(TestServer.OtherId);
        await AdvanceAsync("1m");

        Assert.Equal("web: 8 of 10 placed; 1 node evaluated, exhausted: memory (1)", Assert.Single(blocked.EnumerateArray()).GetString());
        Assert.Equal(explained.GetRawText(), blocked.GetRawText());
        await feed.ReadAsync(line => line.TryGetProperty("Jobs", out var jobs) && jobs[0].GetProperty("WaitsFor").GetArrayLength() == 0);
    }

    [Theory]
    [InlineData("system", "0s")]
    [InlineData("service", "1s")]
    public async Task Job_CountsAStoppingAllocationAndItsReplacementOnce(string type, string untilReplaced)
    {
        await AddNodeAsync(TestServer.NodeId);
        await RunJobAsync("web", type, count: 1);
        await Server.SendOkAsync("PUT", $"/v1/node/{TestServer.NodeId}/drain", """{"DrainSpec": {"Deadline": -1}}""");
        await AdvanceAsync("0s");
        await Server.SendOkAsync("PUT", $"/v1/node/{TestServer.NodeId}/drain", """{"DrainSpec": null, "MarkEligible": true}""");
        await AdvanceAsync(untilReplaced);

        var job = Row(await ReadEverythingAsync(), "Jobs", "ID", "web");

        var allocs = (await Server.SendOkAsync("GET", "/v1/job/web/allocations")).EnumerateArray();
        Assert.Equal(["pending", "running"], allocs.Select(alloc => alloc.GetProperty("ClientStatus").GetString()).Order());
        Assert.Equal((0, 1), (job.GetProperty("Running").GetInt32(), job.GetProperty("Missing").GetInt32()));
    }

    [Fact]
    public async Task Node_NamesADriverThatHasGone_ButNoneThatItNeverHad()
    {
        await Server.SendOkAsync("PUT", "/_emulator/nodes", $$"""{"ID": "{{TestServer.NodeId}}", "Status": "ready", "Fill": true}""");
        await Server.SendOkAsync("PUT", $"/_emulator/node/{TestServer.NodeId}/driver", """{"Name": "exec", "Detected": false}""");

        var node = Row(await ReadEverythingAsync(), "Nodes", "ID", TestServer.NodeId);

        Assert.Equal(["exec"], node.GetProperty("FailedDrivers").EnumerateArray().Select(name => name.GetString()));
    }

    [Fact]
    public async Task BatchJob_DoesNotMissWhatHasCompleted()
    {
        await AddNodeAsync(TestServer.NodeId);
        await RunJobAsync("report", "batch", count: 2);
        await Server.SendOkAsync(
            "PUT", $"/_emulator/node/{TestServer.NodeId}/client", """{"Step": "set", "Job": "report", "ClientStatus": "complete"}""");

        var job = Row(await ReadEverythingAsync(), "Jobs", "ID", "report");

        Assert.Equal((0, 0), (job.GetProperty("Running").GetInt32(), job.GetProperty("Missing").GetInt32()));
    }

    [Theory]
    [InlineData(""", "Constraints": [{"LTarget": "${node.class}", "RTarget": "none", "Operand": "="}]""", "1 node evaluated")]
    [InlineData(""", "Priority": 60, "Reschedule": {"Attempts": 0}""", "2 failed")]
    public async Task BatchJob_MissesWhatOnlyAnEarlierVersionHasCompleted(string change, string reason)
    {
        await AddNodeAsync(TestServer.NodeId);
        await RunJobAsync("report", "batch", count: 2);
        await ReportAsync("complete");
        await RunJobAsync("report", "batch", count: 2, change);
        await ReportAsync("failed");

        var job = Row(await ReadEverythingAsync(), "Jobs", "ID", "report");

        Assert.Equal(2, job.GetProperty("Missing").GetInt32());
        Assert.StartsWith($"report: 0 of 2 placed; {reason}", job.GetProperty("WaitsFor")[0].GetString(), StringComparison.Ordinal);

        async Task ReportAsync(string status)
        {
            var step = $$"""{"Step": "set", "Job": "report", "ClientStatus": "{{status}}"}""";
            await Server.SendOkAsync("PUT", $"/_emulator/node/{TestServer.NodeId}/client", step);
            await AdvanceAsync("0s");
        }
    }

    [Theory]
    [InlineData("complete", 0)]
    [InlineData("failed", 1)]
    public async Task SysbatchJob_MissesWhatHasFailed(string status, int missing)
    {
        await AddNodeAsync(TestServer.NodeId);
        await RunJobAsync("patch", "sysbatch", count: 1);
        await Server.SendOkAsync(
            "PUT", $"/_emulator/node/{TestServer.NodeId}/client", $$"""{"Step": "set", "Job": "patch", "ClientStatus": "{{status}}"}""");

        Assert.Equal(missing, Row(await ReadEverythingAsync(), "Jobs", "ID", "patch").GetProperty("Missing").GetInt32());
    }

    [Fact]
    public async Task ForcedDrain_DoesNotWaitForReplacements()
    {
        await AddNodeAsync(TestServer.NodeId);
        await RunJobAsync("web", "service", count: 3);
        await Server.SendOkAsync("PUT", $"/v1/node/{TestServer.NodeId}/drain", """{"DrainSpec": {"Deadline": -1}}""");

        var drain = Row(await ReadEverythingAsync(), "Drains", "ID", TestServer.NodeId);

        Assert.Equal((true, false), (drain.GetProperty("Forced").GetBoolean(), drain.GetProperty("Stuck").GetBoolean()));
        Assert.Equal("web: 3 allocations are about to stop, because the drain is forced", drain.GetProperty("WaitsFor")[0].GetString());
    }

    [Fact]
    public async Task LargeCluster_ArrivesInSeveralLines()
    {
        await Server.SendOkAsync("POST", "/_emulator/nodes/scale", """{"Count": 5001}""");
        using var feed = await FeedReader.OpenAsync(Server.Client);

        var first = await feed.ReadAsync(line => line.TryGetProperty("Nodes", out _));
        var second = await feed.ReadAsync(line => line.TryGetProperty("Nodes", out _));

        var nodes = first.GetProperty("Nodes").EnumerateArray().Concat(second.GetProperty("Nodes").EnumerateArray());
        Assert.Equal(5000, first.GetProperty("Nodes").GetArrayLength());
        Assert.Equal(5001, nodes.DistinctBy(node => node.GetProperty("ID").GetString()).Count());
    }

    private static JsonElement Row(JsonElement line, string table, string member, string value) =>
        line.GetProperty(table).EnumerateArray().Single(row => row.GetProperty(member).GetString() == value);

    private static (int Used, int Capacity) MemoryOf(JsonElement line, string name)
    {
        int Memory(string amount) => Row(line, "Pools", "Name", name).GetProperty(amount).GetProperty("MemoryMB").GetInt32();
        return (Memory("Used"), Memory("Capacity"));
    }

    /// <summary>Adds a node that has room for eight allocations of <see cref="RunJobAsync"/>.</summary>
    private Task<JsonElement> AddNodeAsync(string id, string pool = "default") => Server.RegisterAsync(id, $$$"""
        , "Status": "ready", "Datacenter": "dc1", "NodePool": "{{{pool}}}", "Attributes": {"driver.docker": "1"},
        "NodeResources": {"Cpu": {"CpuShares": 4000}, "Memory": {"MemoryMB": 1024}, "Disk": {"DiskMB": 10000}}
        """);

    private async Task RunJobAsync(string id, string type, int count, string more = "")
    {
        await Server.SendOkAsync("PUT", "/_emulator/clock", """{"Mode": "manual"}""");
        await Server.SendOkAsync("PUT", "/v1/jobs", $$$"""
            {"Job": {"ID": "{{{id}}}", "Type": "{{{type}}}", "Datacenters": ["*"]{{{more}}}, "TaskGroups": [{"Name": "g",
             "Count": {{{count}}}, "Tasks": [{"Name": "t", "Driver": "docker", "Resources": {"CPU": 100, "MemoryMB": 128}}]}]}}
            """);
        await AdvanceAsync("5s");
    }

    private Task<JsonElement> AdvanceAsync(string by) => Server.SendOkAsync("POST", "/_emulator/clock/advance", $$"""{"By": "{{by}}"}""");

    private async Task<JsonElement> ReadEverythingAsync()
    {
        using var feed = await FeedReader.OpenAsync(Server.Client);
        return await feed.ReadAsync(_ => true);
    }

    private async Task<(int Moved, int Replaced, int Remaining, bool Stuck)> ReadDrainAsync()
    {
        var drain = Row(await ReadEverythingAsync(), "Drains", "ID", TestServer.NodeId);
        int Count(string name) => drain.GetProperty(name).GetInt32();
        return (Count("Moved"), Count("Replaced"), Count("Remaining"), drain.GetProperty("Stuck").GetBoolean());
    }

    /// <summary>Reads the lines of a feed until one of them meets a condition.</summary>
    private sealed class FeedReader(HttpResponseMessage response, StreamReader lines) : IDisposable
    {
        private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(30);

        public static async Task<FeedReader> OpenAsync(HttpClient client)
        {
            var response = await client.GetAsync(new Uri("/_emulator/feed", UriKind.Relative), HttpCompletionOption.ResponseHeadersRead);
            return new FeedReader(response, new StreamReader(await response.Content.ReadAsStreamAsync()));
        }

        public async Task<JsonElement> ReadAsync(Predicate<JsonElement> isWanted)
        {
            using var timeout = new CancellationTokenSource(MaxWait);
            while (await lines.ReadLineAsync(timeout.Token) is { } text)
            {
                var line = JsonSerializer.Deserialize<JsonElement>(text);
                if (isWanted(line))
                {
                    return line;
                }
            }

            throw new InvalidOperationException("The feed has ended.");
        }

        public void Dispose()
        {
            lines.Dispose();
            response.Dispose();
        }
    }
}
