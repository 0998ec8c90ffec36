using System.Text.Json;
using NomadNodes.Emulator.Clock;
using NomadNodes.Emulator.Warnings;
using NomadNodes.Tests.Support;
using static NomadNodes.Emulator.Warnings.LoopWarnings;

namespace NomadNodes.Tests.Emulator;

public sealed class LoopWarningTests : WarningTest
{
    private const int Many = 2 * ReadLimit;

    [Theory]
    [InlineData("/v1/nodes", "Send the X-Nomad-Index of the last response as the parameter index")]
    [InlineData("/v1/nodes?index=0&wait=60s", "Its index never advances: it stays 0, and the response has ")]
    [InlineData("/v1/nodes?index=1&wait=60s", "Its index never advances: it stays 1, and the response has ")]
    [InlineData("/v1/agent/members", "This path has no blocking queries")]
    public async Task ReadInALoop_IsABusyLoop(string target, string advice)
    {
        await AdvanceAsync("1ms");
        await RepeatAsync(ReadLimit, target);
        Assert.Empty(await WarningsAsync());

        await RepeatAsync(11, target);

        var warning = await SingleAsync("busy-loop");
        Assert.Equal((ReadLimit + 10, $"GET {target}"), (warning.Count, warning.Request));
        Assert.Contains($"First request: GET {target}. {advice}", warning.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task TwoLoops_AreFound_BesideAPollerAndOnABusyMachine()
    {
        for (var round = 0; round < 6; round++)
        {
            for (var i = 0; i < 70; i++)
            {
                await RepeatAsync(1, "/v1/nodes");
                await RepeatAsync(1, "/v1/evaluations");
            }

            await RepeatAsync(1, "/v1/jobs");
            await PauseAsync(TimeSpan.FromMilliseconds(4));
        }

        Assert.Equal(["GET /v1/evaluations", "GET /v1/nodes"], (await WarningsAsync()).Select(warning => warning.Request).Order());
    }

    [Theory]
    [InlineData("/v1/nodes?index=1")]
    [InlineData("/v1/nodes?index=0&wait=60s")]
    public async Task WatchThatNeverBlocks_IsABusyLoop_AlsoOfASlowClient(string target)
    {
        for (var sent = 0; sent < Many; sent++)
        {
            await RepeatAsync(1, target);
            await PauseAsync(TimeSpan.FromMilliseconds(20));
        }

        await SingleAsync("busy-loop");
    }

    [Fact]
    public async Task WatchThatWaitsBriefly_IsNoLoop()
    {
        await using var server = await TestServer.StartAsync();

        for (var sent = 0; sent <= ReadLimit; sent++)
        {
            await server.SendOkAsync("GET", "/v1/nodes?index=9999&wait=1us");
        }

        Assert.Empty(await WarningsOfAsync(server));
    }

    [Theory]
    [InlineData("/v1/nodes", 1, 3)]
    [InlineData("/v1/nodes?index=0", 1, 3)]
    [InlineData("/v1/nodes?wait=60s", 1, 3)]
    [InlineData("/v1/nodes?index=0&wait=60s", 1, 50)]
    [InlineData("/v1/nodes", 20, 10)]
    [InlineData("/v1/nodes", 150, 100)]
    [InlineData("/v1/node/pool/missing", 1, 3)]
    [InlineData("/v1/node/pool/missing", 5, 10)]
    public async Task PauseInRealTime_IsNoLoop(string target, int burst, int milliseconds)
    {
        for (var sent = 0; sent < Many; sent += burst)
        {
            await RepeatAsync(burst, target);
            await PauseAsync(TimeSpan.FromMilliseconds(milliseconds));
        }

        Assert.Empty(await WarningsAsync());
    }

    [Theory]
    [InlineData("/v1/nodes")]
    [InlineData("/v1/node/pool/missing")]
    public async Task PauseOnAManualClock_IsNoLoop(string target)
    {
        for (var sent = 0; sent < Many; sent += 20)
        {
            await RepeatAsync(20, target);
            await AdvanceAsync("1ms");
        }

        Assert.Empty(await WarningsAsync());
    }

    [Theory]
    [InlineData("/v1/nodes", "busy-loop")]
    [InlineData("/v1/nodes?index=1&wait=5m", "busy-loop")]
    [InlineData("/v1/nodes?index=0&wait=60s", "busy-loop")]
    [InlineData("/v1/node/pool/missing", "retry-without-pause")]
    public async Task StepsThatTheLoopCauses_AreNoPause(string target, string kind)
    {
        await RunPeriodicJobAsync();

        for (var sent = 0; sent < Many; sent += 4)
        {
            await RepeatAsync(4, target);
            await StepAsync();
        }

        await SingleAsync(kind);
    }

    [Theory]
    [InlineData("/v1/nodes", 30)]
    [InlineData("/v1/nodes?index=0&wait=60s", 500)]
    public async Task PollerThatPausesInRealTime_IsNoLoop_InSteps(string target, int milliseconds)
    {
        await RunPeriodicJobAsync();

        for (var sent = 0; sent < Many; sent += 10)
        {
            await RepeatAsync(10, target);
            await StepAsync();
            await PauseAsync(TimeSpan.FromMilliseconds(milliseconds));
        }

        Assert.Empty(await WarningsAsync());
    }

    [Fact]
    public async Task PollerThatSleepsOnTheClock_IsNoLoop_InSteps()
    {
        for (var sent = 0; sent < Many; sent += 20)
        {
            await RepeatAsync(20, "/v1/nodes");
            var sleep = Server.SendOkAsync("POST", "/_emulator/clock/sleep", """{"By": "1ms"}""");
            await Timeouts.WaitUntilAsync(() => Server.Cluster.Get<Sleepers>().Count == 1);
            await StepAsync();
            await sleep;
        }

        Assert.Empty(await WarningsAsync());
    }

    [Fact]
    public async Task SleepThatIsAbandoned_IsNoPause()
    {
        for (var sent = 0; sent < Many; sent += 50)
        {
            await RepeatAsync(50, "/v1/nodes");
            using var abandon = new CancellationTokenSource();
            var sleep = Server.Cluster.Get<Sleepers>().SleepAsync(TimeSpan.FromSeconds(30), abandon.Token);
            await abandon.CancelAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => sleep);
        }

        await SingleAsync("busy-loop");
    }

    [Fact]
    public async Task RealTime_IsNoPause_IfAllTimersFollowTheClock()
    {
        await Server.SendOkAsync("POST", "/_emulator/clock/step", """{"By": "0s", "Timeout": "0s", "AllTimersFollow": true}""");

        for (var sent = 0; sent < 2 * RetryLimit; sent++)
        {
            await Server.SendAsync("GET", "/v1/node/pool/missing");
            await PauseAsync(TimeSpan.FromSeconds(1));
        }

        await SingleAsync("retry-without-pause");
    }

    [Theory]
    [InlineData("1us", 1)]
    [InlineData("100us", 0)]
    [InlineData("1ms", 0)]
    public async Task AdvancesBetweenRetries_AreAPause_WhenTheyAddUpToAMillisecond(string by, int warnings)
    {
        for (var sent = 0; sent < 2 * RetryLimit; sent++)
        {
            await Server.SendAsync("GET", "/v1/node/pool/missing");
            await AdvanceAsync(by);
        }

        Assert.Equal(warnings, (await WarningsAsync()).Length);
    }

    [Fact]
    public async Task WatchWithAPassedIndex_IsABusyLoop_WhateverChanges()
    {
        for (var sent = 0; sent < Many; sent += 20)
        {
            await Server.SendOkAsync("PUT", "/_emulator/nodes", $$"""{"Name": "n{{sent}}"}""");
            await RepeatAsync(20, "/v1/nodes?index=1");
        }

        await SingleAsync("busy-loop");
    }

    [Fact]
    public async Task PauseOnAScaledClock_IsNoLoop()
    {
        await Server.SendOkAsync("PUT", "/_emulator/clock", """{"Mode": "scaled", "Scale": 100}""");

        for (var sent = 0; sent < Many; sent += 4)
        {
            await RepeatAsync(4, "/v1/nodes");
            await PauseAsync(TimeSpan.FromMilliseconds(0.2));
        }

        Assert.Empty(await WarningsAsync());
    }

    [Fact]
    public async Task ReadsAfterEachChange_AreNoLoop()
    {
        for (var sent = 0; sent < Many; sent += 20)
        {
            await Server.SendOkAsync("PUT", "/_emulator/nodes", $$"""{"Name": "n{{sent}}"}""");
            await RepeatAsync(20, "/v1/nodes");
        }

        Assert.Empty(await WarningsAsync());
    }

    [Fact]
    public async Task SameReadForEachOfManyObjects_IsNoLoop()
    {
        for (var i = 0; i < Many; i++)
        {
            await RepeatAsync(1, $"/v1/nodes?prefix={i:x4}");
            await RepeatAsync(1, "/v1/node/pool/default");
        }

        Assert.Empty(await WarningsAsync());
    }

    [Fact]
    public async Task SameReadForEachObjectOfEachPage_IsNoLoop_InEachRound()
    {
        for (var round = 0; round < 2; round++)
        {
            await RepeatForEachPageAsync("/v1/node/pool/default");
            await AdvanceAsync("1s");
        }

        Assert.Empty(await WarningsAsync());
    }

    [Theory]
    [InlineData("next_token")]
    [InlineData("index=1&next_token")]
    public async Task SamePagesAfterAPauseInRealTime_AreNoLoop(string parameter)
    {
        for (var round = 0; round < 3; round++)
        {
            await RepeatForEachPageAsync("/v1/node/pool/default", parameter);
            await PauseAsync(TimeSpan.FromSeconds(10));
        }

        Assert.Empty(await WarningsAsync());
    }

    [Theory]
    [InlineData("prefix")]
    [InlineData("next_token")]
    public async Task SamePagesWithoutAPause_AreABusyLoop(string parameter)
    {
        await RepeatForEachPageAsync("/v1/node/pool/default", parameter);
        await RepeatForEachPageAsync("/v1/node/pool/default", parameter);

        await SingleAsync("busy-loop");
    }

    [Theory]
    [InlineData("")]
    [InlineData("&next_token=")]
    public async Task Loop_IsFound_BesideAWatchThatItsStepsWake(string parameters)
    {
        for (var sent = 0; sent < Many; sent += 20)
        {
            var index = Server.Index;
            await RepeatAsync(20, "/v1/nodes");
            await Server.Cluster.Get<LoopWarnings>().IgnoreStepAsync(() => Server.SendOkAsync("PUT", "/_emulator/nodes", "{}"));
            await Server.SendOkAsync("GET", $"/v1/nodes?index={index}{parameters}");
        }

        Assert.Equal("GET /v1/nodes", (await SingleAsync("busy-loop")).Request);
    }

    [Theory]
    [InlineData("/v1/nodes?index=0&wait=60s", "busy-loop")]
    [InlineData("/v1/node/pool/missing", "retry-without-pause")]
    public async Task LoopOfWatchesOrRetries_IsFound_BesideNewRequests(string target, string kind)
    {
        await RepeatForEachPageAsync(target);

        await SingleAsync(kind);
    }

    [Fact]
    public async Task CallsOfTheFixture_AreNoLoop()
    {
        Server.Client.DefaultRequestHeaders.Add("X-Emulator-Unseen", "true");

        await RepeatAsync(Many, "/v1/nodes?status=ready");

        Assert.Empty(await WarningsAsync());
    }

    [Fact]
    public void OverlappingRequests_AreNoLoop()
    {
        static Instant At(int microseconds) => new(TimeSpan.FromMicroseconds(microseconds), default);
        int Reported(int duration)
        {
            var (counter, rule) = (new RepeatCounter(), new LoopRule(ReadLimit, TimeSpan.FromMilliseconds(3)));
            return Enumerable.Range(1, Many)
                .Sum(i => counter.Count(new EndedRequest(Hash: 7, default, At(100 * i), At((100 * i) + duration)), rule));
        }

        Assert.Equal((Many - 1, 0), (Reported(duration: 90), Reported(duration: 110)));
    }

    [Theory]
    [InlineData("""{"Status": 503}""", "GET", "/v1/nodes?index=9999", null, "the status 503 (Service Unavailable)")]
    [InlineData("""{"Status": 500}""", "PUT", "/v1/node/pools", """{"Name": "a"}""", "the status 500")]
    [InlineData("""{"Path": "/other", "Status": 500}""", "PUT", "/v1/node/x/purge", "null", "the status 500 (node lookup failed")]
    [InlineData("""{"Path": "/other", "Status": 500}""", "GET", "/v1/node/pool/missing", null, "the status 404 (node pool not found)")]
    public async Task FailedRequestInALoop_IsARetryWithoutPause(string fault, string method, string target, string? body, string failure)
    {
        await Server.SendOkAsync("PUT", "/_emulator/faults", fault);

        for (var i = 0; i <= RetryLimit; i++)
        {
            await Server.SendAsync(method, target, body);
        }

        var warning = await SingleAsync("retry-without-pause");
        Assert.Equal($"{method} {target}", warning.Request);
        Assert.StartsWith($"A request that failed with {failure}", warning.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("PUT", "/_emulator/faults", """{"Drop": true}""")]
    [InlineData("POST", "/_emulator/election", null)]
    public async Task ClosedWatchInALoop_IsARetryWithoutPause(string method, string call, string? body)
    {
        await Server.SendOkAsync(method, call, body);

        // A request ends on the server after the client has seen its connection close, so the number of them is not exact.
        for (var i = 0; i < 20 * RetryLimit && (await WarningsAsync()).Length == 0; i++)
        {
            await Assert.ThrowsAsync<HttpRequestException>(() => Server.SendAsync("GET", "/v1/nodes?stale&index=9999"));
        }

        Assert.Contains("failed with a broken connection", (await SingleAsync("retry-without-pause")).Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("PUT", 200)]
    [InlineData("PUT", 307)]
    [InlineData("GET", 200)]
    public async Task SuccessfulResponseOfARule_IsNoFailure(string method, int status)
    {
        await Server.SendOkAsync("PUT", "/_emulator/faults", $$"""{"Status": {{status}}, "Text": "{}"}""");

        for (var i = 0; i < 2 * RetryLimit; i++)
        {
            await Server.SendAsync(method, "/v1/var/leader");
        }

        Assert.Empty(await WarningsAsync());
    }

    [Fact]
    public async Task SuppliedReadInALoop_IsABusyLoop()
    {
        await Server.SendOkAsync("PUT", "/_emulator/faults", """{"Status": 200, "Text": "{}"}""");

        await RepeatAsync(ReadLimit + 1, "/v1/var/leader");

        await SingleAsync("busy-loop");
    }

    [Fact]
    public async Task DifferentWritesThatFail_AreNoRetries()
    {
        await Server.SendOkAsync("PUT", "/_emulator/faults", """{"Status": 500}""");

        for (var i = 0; i < 2 * RetryLimit; i++)
        {
            await Server.SendAsync("PUT", "/v1/node/pools", $$"""{"Name": "p{{i}}"}""");
        }

        Assert.Empty(await WarningsAsync());
    }

    private async Task RepeatAsync(int times, string target)
    {
        for (var i = 0; i < times; i++)
        {
            await Server.SendAsync("GET", target);
        }
    }

    // The repetitions of one page stay below both limits, and those of all pages exceed them.
    private async Task RepeatForEachPageAsync(string target, string parameter = "prefix")
    {
        for (var page = 0; page < 6; page++)
        {
            await RepeatAsync(1, $"/v1/nodes?{parameter}={page:x2}");
            await RepeatAsync(RetryLimit - 1, target);
        }
    }

    // Each step then has writes.
    private Task<JsonElement> RunPeriodicJobAsync() => Server.SendOkAsync("PUT", "/v1/jobs", """
        {"Job": {"ID": "cron", "Type": "batch", "Periodic": {"Spec": "* * * * *"},
         "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}}
        """);

    // The real time of this test stands still, so a step cannot wait. A request can end on the server after the client has its response.
    private async Task StepAsync()
    {
        const string Step = """{"Timeout": "0s", "Pause": "0s", "WaitForThreads": false}""";
        while (!(await Server.SendOkAsync("POST", "/_emulator/clock/step", Step)).GetProperty("Waiting").GetBoolean())
        {
        }
    }

    private async Task PauseAsync(TimeSpan time)
    {
        // When the next request on the connection has its response, the last one has ended.
        await Server.SendOkAsync("GET", "/_emulator/clock");
        RealTime.Advance(time);
    }
}
