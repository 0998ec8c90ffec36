using System.Net;
using System.Text.Json;
using NomadNodes.Emulator.Faults;
using NomadNodes.Emulator.Sweeps;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>The server lists the points of a run, and injects one planned failure.</summary>
public sealed class PlannedFailureTests : IAsyncLifetime
{
    private const string Eligibility = $"/v1/node/{TroubledServer.Node}/eligibility";
    private const string Write = "WRITE /v1/node/:id/eligibility#1";

    private TroubledServer _server = null!;

    public async ValueTask InitializeAsync() => _server = await TroubledServer.StartAsync(
        change: settings => settings with { Clock = new ClockSettings { Mode = ClockMode.Manual, Waits = ClockWaits.Real } });

    public async ValueTask DisposeAsync() => await _server.DisposeAsync();

    [Fact]
    public async Task Points_AreTheFirstTwoWrites_AndTheFirstReadOrWatch()
    {
        for (var i = 0; i < 3; i++)
        {
            await ListAsync();
            await _server.GetAsync("/v1/nodes?index=1");
            await _server.SendAsync(i == 0 ? "PUT" : "POST", Eligibility, TroubledServer.Ineligible);
        }

        await _server.SendAsync("DELETE", "/v1/node/pool/gone");
        await _server.GetAsync("/v1/nothing");
        await ListAsync(("X-Emulator-Unseen", "true"));

        Assert.Equal(
            ["GET /v1/nodes#1", "WATCH /v1/nodes#1", Write, "WRITE /v1/node/:id/eligibility#2", "DELETE /v1/node/pool/:id#1"],
            (await ShowAsync()).Points.Select(point => point.Name));
        Assert.Equal([6, 6, 7, 7, 7], (await ShowAsync()).Points.Select(point => point.Runs.Count));
        Assert.Equal(10, (await ShowAsync("?depth=9")).Points.Count);
        Assert.Equal(
            [$"{Write}:lost", $"{Write}:crash-after", "DELETE /v1/node/pool/:id#1:lost", "DELETE /v1/node/pool/:id#1:crash-after"],
            (await ShowAsync("?depth=1&failures=lost,crash-after")).Points.SelectMany(point => point.Runs));
    }

    [Fact]
    public async Task PlannedPoint_IsListedAtAnyDepth_OnceItIsReached()
    {
        await PlanAsync("GET /v1/nodes#3:lag");
        await ListAsync();
        await ListAsync();
        Assert.Single((await ShowAsync()).Points);

        await ListAsync();

        Assert.Equal(["GET /v1/nodes#1", "GET /v1/nodes#3"], (await ShowAsync()).Points.Select(point => point.Name));
    }

    [Fact]
    public async Task Failure_ComesOnceForEachCount_InEachCluster()
    {
        await PlanAsync("GET /v1/nodes#2:error");
        await _server.Control.SendOkAsync("DELETE", "/_emulator/faults");
        Assert.Equal((200, 500, 200), (await ListAsync(), await ListAsync(), await ListAsync()));

        await _server.Control.SendOkAsync("POST", "/_emulator/reset");
        await _server.Control.SendOkAsync("POST", "/_emulator/clusters/other");
        var other = ("X-Emulator-Cluster", "other");
        Assert.Equal((200, 200, 500, 500), (await ListAsync(), await ListAsync(other), await ListAsync(), await ListAsync(other)));

        await _server.Control.SendOkAsync("DELETE", "/_emulator/clusters/other");
        Assert.Equal(["", "", "other"], (await ShowAsync()).Injections.Select(injection => injection.Cluster));
        Assert.Equal(3, (await ShowAsync()).Rounds);
    }

    [Fact]
    public async Task PlanAndCounts_OutliveARestartAndARestore()
    {
        var directory = Directory.CreateTempSubdirectory();
        var data = new DataSettings { Directory = directory.FullName };
        await using (var server = await TestServer.StartAsync(settings => settings with { Data = data }))
        {
            await server.SendOkAsync("PUT", "/_emulator/sweep", """{"Run": "GET /v1/nodes#3:error"}""");
            await server.SendOkAsync("PUT", "/_emulator/snapshots/start");
            await server.SendOkAsync("GET", "/v1/nodes");
            await server.SendOkAsync("POST", "/_emulator/snapshots/start/restore");
            await server.SendOkAsync("GET", "/v1/nodes");
            await server.RestartAsync();

            Assert.Equal(HttpStatusCode.InternalServerError, (await server.SendAsync("GET", "/v1/nodes")).Status);
        }

        directory.Delete(recursive: true);
    }

    [Fact]
    public async Task Errors_HitOnlyTheirShape_ForAMinute()
    {
        await PlanAsync("GET /v1/nodes#1:errors");

        Assert.Equal(500, await ListAsync());
        await _server.AdvanceAsync(59);
        Assert.Equal((500, 200), (await ListAsync(), (await _server.GetAsync("/v1/nodes?index=1")).Status));
        await _server.AdvanceAsync(1);
        Assert.Equal(200, await ListAsync());
        Assert.Single((await ShowAsync()).Injections);
    }

    [Fact]
    public async Task Slow_FollowsTheClock_AlsoWithRealWaits()
    {
        await PlanAsync("GET /v1/nodes#1:slow");
        var reply = _server.GetAsync("/v1/nodes");
        await Timeouts.WaitUntilAsync(() => _server.Control.Cluster.Get<DelayedRequests>().Count == 1);
        await _server.SetStatusAsync("down");

        await _server.AdvanceAsync(45);

        Assert.Equal("ready", (await reply.WaitAsync(Timeouts.Long)).NodeStatus);
    }

    [Fact]
    public async Task Lost_IsNotInjected_IfTheServerRejectsTheWrite()
    {
        await PlanAsync($"{Write}:lost");

        Assert.Equal(500, (await _server.SendAsync("POST", Eligibility, """{"Eligibility": "maybe"}""")).Status);
        Assert.Equal(200, (await _server.SendAsync("POST", Eligibility, TroubledServer.Ineligible)).Status);

        Assert.Empty((await ShowAsync()).Injections);
    }

    [Fact]
    public async Task Trouble_LeavesTheResponseToTheRulesOfTheTest()
    {
        await PlanAsync("GET /v1/nodes#1:lag");
        await _server.Control.SendOkAsync("PUT", "/_emulator/faults", """{"Status": 503, "Count": 1}""");

        Assert.Equal(503, await ListAsync());

        Assert.Contains("the condition was set: lagging", (await ShowAsync()).Story, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("lost")]
    [InlineData("slow")]
    [InlineData("crash-after")]
    public async Task RuleOfTheTest_RefusesTheRequest_AndTheFailureTakesTheNextOne(string failure)
    {
        await PlanAsync($"{Write}:{failure}");
        await _server.Control.SendOkAsync("PUT", "/_emulator/faults", """{"Method": "WRITE", "Status": 403, "Count": 1}""");

        Assert.Equal(403, (await _server.SendAsync("POST", Eligibility, TroubledServer.Ineligible)).Status);
        Assert.Equal("eligible", (await _server.GetAsync("/v1/nodes")).Json[0].GetProperty("SchedulingEligibility").GetString());
        Assert.Empty((await ShowAsync()).Injections);

        _ = Record.ExceptionAsync(() => _server.SendAsync("POST", Eligibility, TroubledServer.Ineligible)).AsTask();
        await Timeouts.WaitUntilAsync(() => _server.Control.Cluster.Get<ClusterFailure>().ReadCourse().NeedsClock);
    }

    [Fact]
    public async Task Election_HitsItsRequest_HoweverFastTheClockRuns()
    {
        await _server.Control.SendOkAsync("PUT", "/_emulator/clock", """{"Mode": "scaled", "Scale": 10000}""");
        await PlanAsync("GET /v1/nodes#1:election");

        Assert.Equal(500, await ListAsync());
    }

    [Fact]
    public async Task RealTime_OfASlowResponse_EndsWhenTheClientGivesUpAndRetries()
    {
        await _server.Control.SendOkAsync("PUT", "/_emulator/sweep", """{"Run": "GET /v1/nodes#1:slow", "RealTime": true}""");
        using var timeout = new CancellationTokenSource();
        var reply = _server.Control.Client.GetAsync("/v1/nodes", timeout.Token);
        await Timeouts.WaitUntilAsync(() => _server.Control.Cluster.Get<DelayedRequests>().Count == 1);
        Assert.True(await IsInRealTimeAsync());

        await timeout.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => reply);
        await Timeouts.WaitUntilAsync(() => _server.Control.Cluster.Get<DelayedRequests>().Count == 0);
        Assert.True(await IsInRealTimeAsync());

        // The first retry can arrive before the server has ended the slow request.
        for (var retries = 0; await IsInRealTimeAsync(); retries++)
        {
            Assert.InRange(retries, 0, 1000);
            await ListAsync();
        }
    }

    [Fact]
    public async Task RealTime_OfALostWrite_OutlastsTheWriteOfAnotherWorker()
    {
        await _server.Control.SendOkAsync("PUT", "/_emulator/sweep", $$"""{"Run": "{{Write}}:lost", "RealTime": true}""");
        await Assert.ThrowsAsync<HttpRequestException>(() => _server.SendAsync("POST", Eligibility, TroubledServer.Ineligible));

        await _server.SendAsync("POST", Eligibility, TroubledServer.Ineligible);

        Assert.True(await IsInRealTimeAsync());
    }

    [Fact]
    public async Task Slow_IsNotInjected_IfOnlyTheStopOfItsClusterEndsTheWatch()
    {
        await PlanAsync("WATCH /v1/nodes#1:slow");
        var reply = _server.GetAsync("/v1/nodes?index=1000000");
        await _server.Control.SendOkAsync("GET", "/_emulator/requests/watchers");

        _server.Control.Cluster.Lifecycle.EndWaits();
        await Record.ExceptionAsync(() => reply);

        Assert.Empty((await ShowAsync()).Injections);
    }

    [Fact]
    public async Task RealTime_EndsAtAReset()
    {
        await _server.Control.SendOkAsync("PUT", "/_emulator/sweep", """{"Run": "GET /v1/nodes#1:errors", "RealTime": true}""");
        Assert.Equal((500, 500, true), (await ListAsync(), await ListAsync(), await IsInRealTimeAsync()));

        await _server.Control.SendOkAsync("POST", "/_emulator/reset");

        Assert.False(await IsInRealTimeAsync());
    }

    [Fact]
    public async Task Story_OutlivesTheClusterWithTheFailure()
    {
        await PlanAsync("GET /v1/nodes#1:error");
        await _server.Control.SendOkAsync("POST", "/_emulator/clusters/other");
        await ListAsync(("X-Emulator-Cluster", "other"));

        await _server.Control.SendOkAsync("DELETE", "/_emulator/clusters/other");

        Assert.Contains("the fault rule sweep-error was applied", (await ShowAsync()).Story, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("crash-before", "eligible")]
    [InlineData("crash-after", "ineligible")]
    public async Task Crash_HoldsTheService_AndThenDropsItsRequests_UntilItHasEnded(string failure, string expected)
    {
        await PlanAsync($"{Write}:{failure}");
        Assert.False((await _server.Control.SendOkAsync("POST", "/_emulator/sweep/crash")).GetProperty("Crash").GetBoolean());
        var write = _server.SendAsync("POST", Eligibility, TroubledServer.Ineligible);
        Assert.True((await _server.Control.SendOkAsync("GET", "/_emulator/sweep/crash")).GetProperty("Crash").GetBoolean());
        var step = await _server.Control.SendOkAsync("POST", "/_emulator/clock/step", """{"Timeout": "0s", "Silence": "0s"}""");
        Assert.Equal((false, false), (step.GetProperty("Waiting").GetBoolean(), write.IsCompleted));

        await _server.Control.SendOkAsync("POST", "/_emulator/sweep/crash");
        await Assert.ThrowsAsync<HttpRequestException>(() => write);
        await Assert.ThrowsAsync<HttpRequestException>(() => _server.SendAsync("POST", Eligibility, """{"Eligibility": "eligible"}"""));

        await _server.Control.SendOkAsync("DELETE", "/_emulator/sweep/crash");
        Assert.Equal(expected, (await _server.GetAsync("/v1/nodes")).Json[0].GetProperty("SchedulingEligibility").GetString());
    }

    [Theory]
    [InlineData("lost", "Run: 'lost' is not the name of a run.")]
    [InlineData("GET /v1/nodes#0:error", "Run: 'GET /v1/nodes#0:error' is not the name of a run.")]
    [InlineData("GET /v1/nodez#1:error", "Run: '/v1/nodez' is not a route.")]
    [InlineData("GET /v1/nodes#1:eror", "Run: 'eror' is not one of error, errors,")]
    [InlineData("WATCH /v1/nodes#1:cut", "Run: cut applies only to WATCH /v1/event/stream.")]
    public async Task WrongName_IsRejected(string run, string expected) => Assert.StartsWith(
        expected,
        Assert.Single(await _server.Control.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", "/_emulator/sweep", $$"""{"Run": "{{run}}"}""")),
        StringComparison.Ordinal);

    private Task<JsonElement> PlanAsync(string run) => _server.Control.SendOkAsync("PUT", "/_emulator/sweep", $$"""{"Run": "{{run}}"}""");

    private async Task<bool> IsInRealTimeAsync()
    {
        var step = await _server.Control.SendOkAsync("POST", "/_emulator/clock/step", """{"By": "0s", "Timeout": "0s"}""");
        return step.GetProperty("RealTimeMs").ValueKind is JsonValueKind.Number;
    }

    private async Task<SweepView> ShowAsync(string query = "") =>
        (await _server.Control.SendOkAsync("GET", "/_emulator/sweep" + query)).Deserialize<SweepView>()!;

    private async Task<int> ListAsync(params (string Name, string Value)[] headers)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/v1/nodes");
        Array.ForEach(headers, header => request.Headers.Add(header.Name, header.Value));
        using var response = await _server.Control.Client.SendAsync(request);
        return (int)response.StatusCode;
    }
}
