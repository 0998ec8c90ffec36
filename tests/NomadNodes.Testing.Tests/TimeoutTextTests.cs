using NomadNodes.Settings;
using NomadNodes.Testing.Tests.Support;

namespace NomadNodes.Testing.Tests;

/// <summary>A timeout has the server's explanation, which names the mistake of a service.</summary>
public sealed class TimeoutTextTests
{
    private const string GaveUp = "It may have stopped at that error.";

    private static readonly TimeSpan Brief = TimeSpan.FromMilliseconds(50);

    [Fact]
    public async Task EachWait_HasTheExplanation()
    {
        await using var nomad = await StartAsync(o => o.Patience = Timeouts.Short);
        var node = await nomad.Nodes.AddAsync();
        await nomad.Jobs.RegisterAsync("lost", j => j.InDatacenters("dc9"));
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));
        Func<Task>[] waits =
        [
            () => nomad.Nodes.WaitForAsync(node.ID, _ => false, Brief),
            () => nomad.Nodes.WaitForRemovalAsync(node.ID, Brief),
            () => nomad.Jobs.WaitForRunningAsync("lost", Brief),
            () => nomad.Jobs.RunAsync("other", 1, j => j.InDatacenters("dc9")),
            () => nomad.Requests.WaitForAsync("GET", "/v1/nodes", timeout: Brief),
            () => nomad.Requests.WaitForWatchersAsync("/v1/nodes", timeout: Brief),
            () => nomad.Clock.AdvanceUntilAsync(() => Task.FromResult(false), Brief),
            () => nomad.Clock.RunAsync(new TaskCompletionSource().Task, Brief),
        ];

        foreach (var wait in waits)
        {
            Assert.Contains("lost: 0 of 1 placed; no eligible node", (await Assert.ThrowsAsync<NomadTimeoutException>(wait)).Message);
        }
    }

    [Fact]
    public async Task ServiceThatStopsAtAnError_IsNamed()
    {
        await using var nomad = await StartAsync(o => o.Acl = true);
        var node = await nomad.Nodes.AddAsync();
        var reader = await nomad.Tokens.CreateAsync(t => t.WithPolicy("reader", """node { policy = "read" }"""));
        using var client = nomad.CreateClient(reader.SecretID);

        await client.PostAsync($"/v1/node/{node.ID}/purge", null);
        await EndedAsync(nomad);

        var text = await TextAsync(nomad);
        Assert.Contains($"request 1: POST /v1/node/{node.ID}/purge: 403 Permission denied", text);
        Assert.Contains("on the cluster's clock, 1m0s ago", text);
        Assert.Contains(GaveUp, text);
        Assert.DoesNotContain(reader.SecretID, text);
    }

    [Fact]
    public async Task RepeatedFailure_HasItsCountAndTheVersion_AndIsNoStopDuringAPause()
    {
        await using var nomad = await StartAsync(o => o.NomadVersion = "1.9");
        using var client = nomad.CreateClient();

        for (var attempt = 1; attempt <= 3; attempt++)
        {
            await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));
            await client.GetAsync($"/v1/nodes?filter=Meta%20is%20not%20nil&index={attempt}");
        }

        await EndedAsync(nomad);
        var text = await TextAsync(nomad);
        Assert.Matches(@"with Nomad 1\.9.*\s+3 times from .* request 3: GET /v1/nodes\?filter=Meta is not nil&index=3: \d00 failed", text);
        Assert.DoesNotContain(GaveUp, text);
    }

    [Fact]
    public async Task FailureThatIsOver_IsMarked_AndOpenRequestsAreListed()
    {
        await using var nomad = await StartAsync();
        using var client = nomad.CreateClient();
        await nomad.Faults.AddAsync(new FaultRule { Name = "busy", Path = "/v1/nodes", Status = 503, Count = 1 });
        await nomad.Faults.AddAsync(new FaultRule { Name = "slow", Path = "/v1/regions", Delay = TimeSpan.FromMinutes(10) });
        await client.GetAsync("/v1/nodes");
        await client.GetAsync("/v1/nodes");

        _ = client.GetAsync("/v1/nodes?index=1000");
        _ = client.GetAsync("/v1/regions");
        await nomad.Requests.WaitForAsync(new RequestFilter { Pending = true }, count: 2);

        var text = await TextAsync(nomad);
        Assert.Contains("GET /v1/nodes: 503 Service Unavailable (fault rule busy); a later one has succeeded", text);
        Assert.Matches(@"GET /v1/regions: in progress \(fault rule slow\)\s+.* GET /v1/nodes\?index=1000: waits for a change", text);
        Assert.DoesNotContain("no open request", text);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("?namespace=*", false)]
    [InlineData("?namespace=prod", false)]
    public async Task BlockedJob_InANamespaceThatTheServiceDoesNotRead_IsNamed(string query, bool isMissed)
    {
        await using var nomad = await StartAsync(o => o.SeedDocument = """{"Namespaces": [{"Name": "prod"}]}""");
        using var client = nomad.CreateClient();
        await nomad.Jobs.RegisterAsync("web", j => j.InNamespace("prod"));

        await client.GetAsync("/v1/jobs?namespace=*");
        await client.GetAsync("/v1/evaluations");
        await client.GetAsync("/v1/evaluations" + query);

        var text = await TextAsync(nomad);
        Assert.Contains("prod/web: 0 of 1 placed", text);
        Assert.Equal(isMissed, text.Contains("The service has read /v1/evaluations only for other namespaces.", StringComparison.Ordinal));
    }

    [Fact]
    public async Task BlockedJob_WhoseDeploymentHasFailed_IsNamedWithBoth()
    {
        await using var nomad = await StartAsync(o => (o.SeedDocument, o.UseJobTimes) = ("""{"Namespaces": [{"Name": "prod"}]}""", true));
        using var client = nomad.CreateClient();
        await nomad.Nodes.AddAsync(n => n.WithResources(2000, 4096, 10_000));
        await nomad.Jobs.RegisterAsync("web", j => j.InNamespace("prod").WithCount(4).WithResources(900, 64));
        await client.GetAsync("/v1/evaluations");

        Assert.Matches(
            @"prod/web: 2 of 4 placed; .*exhausted.*\s+prod/web: 2 of 4 healthy; Failed due to progress deadline\s+The service has read",
            await TextAsync(nomad, TimeSpan.FromHours(1)));
    }

    [Fact]
    public async Task StaleReads_OfALaggingServer_AreNamed()
    {
        await using var nomad = await StartAsync();
        using var client = nomad.CreateClient();
        await client.GetAsync("/v1/jobs?stale");
        await nomad.Condition.SetAsync(new ServerCondition { Follower = true, Lagging = true });

        await client.GetAsync("/v1/nodes?stale");
        await client.GetAsync("/v1/nodes?stale");
        await client.GetAsync("/v1/node/pools");

        var text = await TextAsync(nomad);
        Assert.Contains("The server lags.", text);
        Assert.Matches(@"got old data, because they have the parameter stale:\s+2 times .* GET /v1/nodes\?stale\s+The last request", text);
    }

    [Theory]
    [InlineData(ClockMode.Manual)]
    [InlineData(ClockMode.Real)]
    public async Task JobWithoutAQuorum_SaysSo(ClockMode clock)
    {
        await using var nomad = await StartAsync(o => o.Clock = clock);
        await nomad.Nodes.AddAsync();
        await nomad.Condition.SetAsync(new ServerCondition { NoQuorum = true });

        var error = await Assert.ThrowsAsync<NomadTimeoutException>(() => nomad.Jobs.RunAsync("web", timeout: Brief));

        Assert.Contains("The cluster has no quorum.", error.Message);
        Assert.Contains("web: 0 of 1 placed; the scheduler has not processed its evaluation", error.Message);
    }

    [Fact]
    public async Task Job_SaysWhatItWaitsFor_FromItsStartToItsFailure()
    {
        await using var nomad = await StartAsync(o => o.UseJobTimes = true);
        using var client = nomad.CreateClient();
        await nomad.Jobs.RegisterAsync("web");
        await nomad.Nodes.AddAsync(n => n.WithResources(cpu: 1, memory: 1));
        Assert.Contains("that was before 1 more node joined the pool", await TextAsync(nomad));

        var node = await nomad.Nodes.AddAsync();
        Assert.Contains("web: 1 of 1 placed; 1 not started by the client", await TextAsync(nomad, Brief));
        Assert.Contains("web: 0 of 1 healthy; Deployment is running", await TextAsync(nomad, TimeSpan.FromSeconds(2)));
        Assert.DoesNotContain("web", await TextAsync(nomad));

        await client.PutAsJsonAsync($"/_emulator/node/{node.ID}/client", new { Step = "set", Job = "web", ClientStatus = "failed" });
        Assert.Contains("web: 0 of 1 placed; the next attempt is at ", await TextAsync(nomad, Brief));
    }

    [Fact]
    public async Task Warnings_AreListed()
    {
        await using var nomad = await StartAsync();
        using var client = nomad.CreateClient();

        await client.GetAsync("/v1/nodes?per-page=1");

        Assert.Matches(@"warns of these mistakes:\s+ignored-parameter: .*per-page", await TextAsync(nomad));
    }

    [Fact]
    public async Task AwaitedJob_IsListed_AmongMany()
    {
        await using var nomad = await StartAsync();
        for (var i = 0; i < 8; i++)
        {
            await nomad.Jobs.RegisterAsync($"job-{i}");
        }

        var error = await Assert.ThrowsAsync<NomadTimeoutException>(() => nomad.Jobs.WaitForRunningAsync("job-0", Brief));

        Assert.Matches(@"These jobs wait:\s+job-0: (.*\s+){5}and 3 more", error.Message);
    }

    [Fact]
    public async Task JournalThatIsOff_IsNoEvidenceOfSilence()
    {
        await using var nomad = await StartAsync(o => o.Adjust = settings => settings with { Journal = new() { Capacity = 0 } });

        Assert.EndsWith("Nothing is known of the service's requests, because Journal:Capacity is 0.", await TextAsync(nomad));
    }

    private static Task<NomadServer> StartAsync(Action<NomadServerOptions>? configure = null) => NomadServer.StartAsync(o =>
    {
        o.Clock = ClockMode.Manual;
        configure?.Invoke(o);
    });

    // A client has its response a moment before the request has ended in the server.
    private static async Task EndedAsync(NomadServer nomad)
    {
        using var timeout = new CancellationTokenSource(Timeouts.TooLong);
        using var client = nomad.CreateClient();
        while (!(await client.GetStringAsync("/_emulator/explanation", timeout.Token)).Contains("no open request"))
        {
            await Task.Yield();
        }
    }

    private static async Task<string> TextAsync(NomadServer nomad, TimeSpan? time = null) =>
        (await Assert.ThrowsAsync<NomadTimeoutException>(() =>
            nomad.Clock.AdvanceUntilAsync(() => Task.FromResult(false), time ?? TimeSpan.FromMinutes(1)))).Message;
}
