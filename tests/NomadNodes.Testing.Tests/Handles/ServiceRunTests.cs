using System.Text.Json.Nodes;
using NomadNodes.Settings;
using NomadNodes.Testing.Records;
using NomadNodes.Testing.Tests.Support;
using NomadNodes.Tests.Support;

namespace NomadNodes.Testing.Tests.Handles;

/// <summary>
/// Time passes only while the service waits. A round is one rolling drain of 50 nodes, and all rounds must have the same history. Run that
/// test also while the machine is busy.
/// </summary>
public sealed class ServiceRunTests
{
    private static readonly object Drain = new { DrainSpec = new { Deadline = 0 } };

    [Fact]
    public async Task RollingDrainOf50Nodes_HasTheSameHistory_InEveryRun()
    {
        var first = await RunAsync();

        Assert.Equal(50, first.Count(change => change.Change == "drain-completed"));
        for (var run = 1; run < TestRounds.Or(2); run++)
        {
            Assert.Equal(first, await RunAsync());
        }

        static async Task<IReadOnlyList<HistoryChange>> RunAsync()
        {
            await using var nomad = await NomadServer.StartAsync(o => (o.Clock, o.SimulationSeed) = (ClockMode.Manual, 1));
            using var client = nomad.CreateClient();
            var nodes = await nomad.Nodes.AddAsync(50);
            await nomad.Jobs.RunAsync("web", 50);
            await nomad.Clock.RunAsync(MaintainAsync(client, nodes, () => Task.CompletedTask));
            return [.. (await nomad.History.GetAsync()).Changes.Select(change => change with { Request = null })];
        }
    }

    [Fact]
    public async Task Clock_StandsStill_WhileTheServiceIsAtWork()
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Clock, o.Patience) = (ClockMode.Manual, Timeouts.Short));
        using var client = nomad.CreateClient();
        var node = await nomad.Nodes.AddAsync();
        var start = await nomad.Clock.GetAsync();
        await client.PutAsJsonAsync($"/v1/node/{node.ID}/drain", Drain);

        var error = await Assert.ThrowsAsync<NomadTimeoutException>(() => nomad.Clock.RunAsync(new TaskCompletionSource().Task));

        Assert.Equal(start, await nomad.Clock.GetAsync());
        Assert.Contains("The service has no blocking query or event stream, and does not poll.", error.Message);
    }

    [Fact]
    public async Task Step_WaitsForADelayedRequest_EvenIfAnotherOneIsBlocked()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var client = nomad.CreateClient();
        await nomad.Faults.AddAsync(new FaultRule { Path = "/v1/jobs", Delay = TimeSpan.FromHours(1) });
        _ = client.GetAsync("/v1/nodes?index=1000");
        var delayed = client.GetAsync("/v1/jobs");
        await nomad.Requests.WaitForAsync("GET", "*", count: 2);

        var busy = await StepAsync(client, "0s");
        await nomad.Faults.ClearAsync();
        await delayed;
        var waiting = await StepAsync(client, "1m");

        Assert.Equal("A request of the service is neither finished nor blocked.", (string)busy["Reason"]!);
        Assert.Equal((false, true), ((bool)busy["Waiting"]!, (bool)waiting["Waiting"]!));
        Assert.True((DateTimeOffset)waiting["Now"]! > (DateTimeOffset)busy["Now"]!);
    }

    [Fact]
    public async Task Step_CountsAPoll_UnderARuleThatLetsItSucceed()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var client = nomad.CreateClient();
        await nomad.Faults.AddAsync(new FaultRule { KnownLeader = false });

        await client.GetAsync("/v1/nodes");
        var once = await StepAsync(client, "0s");
        await client.GetAsync("/v1/nodes");
        var twice = await StepAsync(client, "1m");

        Assert.Equal((false, true), ((bool)once["Waiting"]!, (bool)twice["Waiting"]!));
    }

    [Fact]
    public async Task Step_AfterOneThatChangedNothing_Pauses_EvenIfTheServiceSendsRequests()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var client = nomad.CreateClient();
        _ = client.GetAsync("/v1/nodes?index=1000");
        await StepAsync(client, "1m");
        await client.GetAsync("/v1/jobs");

        using var response = await client.PostAsJsonAsync("/_emulator/clock/step", new { Pause = "1h" });

        Assert.False((bool)(await response.Content.ReadFromJsonAsync<JsonNode>())!["Waiting"]!);
    }

    [Fact]
    public async Task Service_ThatFollowsTheEventStream_GetsItsEvents()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var client = nomad.CreateClient();
        var node = await nomad.Nodes.AddAsync();
        await nomad.Nodes.SilenceAsync(node.ID);

        await nomad.Clock.RunAsync(WaitUntilDownAsync());

        Assert.Equal("down", (await nomad.Nodes.GetAsync(node.ID)).Status);

        async Task WaitUntilDownAsync()
        {
            using var events = new StreamReader(await client.GetStreamAsync("/v1/event/stream?topic=Node"));
            while (!(await events.ReadLineAsync())!.Contains("\"Status\":\"down\""))
            {
            }
        }
    }

    [Fact]
    public async Task Request_ThatWaitsForALeader_CountsAsBlocked()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var client = nomad.CreateClient();
        await nomad.Condition.StartElectionAsync();

        await nomad.Clock.RunAsync(RetryAsync());

        await nomad.Requests.ShouldHaveAsync(new RequestFilter { Status = 200 }, count: 1);

        async Task RetryAsync()
        {
            while (!(await client.GetAsync("/v1/nodes")).IsSuccessStatusCode)
            {
            }
        }
    }

    [Fact]
    public async Task RunUntilAsync_GoesOn_WhenTheServiceHasFallenSilent()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var client = nomad.CreateClient();
        var node = await nomad.Nodes.AddAsync();
        await nomad.Jobs.RunAsync("web");
        var start = await nomad.Clock.GetAsync();
        await client.PutAsJsonAsync($"/v1/node/{node.ID}/drain", Drain);

        await nomad.Clock.RunUntilAsync(async () => !(await nomad.Nodes.GetAsync(node.ID)).Drain);

        Assert.Equal(TimeSpan.FromMilliseconds(1300), (await nomad.Clock.GetAsync()).Now - start.Now);
    }

    [Fact]
    public async Task SharedProvider_IsAdvanced_ForJobsDrainsAndTheTimersOfTheService()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        var time = nomad.Clock.Provider;
        var start = time.GetUtcNow();
        using var client = nomad.CreateClient();
        var nodes = await nomad.Nodes.AddAsync(2);
        await nomad.Jobs.RunAsync("web", 2);

        await nomad.Clock.RunAsync(MaintainAsync(client, nodes, () => Task.Delay(TimeSpan.FromMinutes(2), time)));

        await nomad.History.ShouldHaveDrainedAtMostAsync(1);
        await nomad.History.ShouldHaveInOrderAsync(nodes[1].ID, ["drain-completed", "eligible"]);
        Assert.True(time.GetUtcNow() - start >= TimeSpan.FromMinutes(4));
    }

    [Fact]
    public async Task StuckDrain_EndsTheRun_WithItsReason()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var client = nomad.CreateClient();
        var nodes = await nomad.Nodes.AddAsync(1);
        await nomad.Jobs.RunAsync("web", 2);

        var error = await Assert.ThrowsAsync<NomadTimeoutException>(
            () => nomad.Clock.RunAsync(MaintainAsync(client, nodes, () => Task.CompletedTask), atMost: TimeSpan.FromMinutes(10)));

        Assert.StartsWith("Waited 00:10:00 of the cluster's time for the service.", error.Message);
        Assert.Contains("web: no node for the replacement", error.Message);
    }

    [Fact]
    public async Task RunningClock_IsRejected()
    {
        await using var nomad = await NomadServer.StartAsync();

        var error = await Assert.ThrowsAsync<NomadControlException>(() => nomad.Clock.RunAsync(new TaskCompletionSource().Task));

        Assert.Contains("Steps need a manual clock", error.Message);
    }

    private static async Task<JsonNode> StepAsync(HttpClient client, string timeout)
    {
        using var response = await client.PostAsJsonAsync("/_emulator/clock/step", new { Timeout = timeout });
        return (await response.Content.ReadFromJsonAsync<JsonNode>())!;
    }

    private static async Task MaintainAsync(HttpClient client, IEnumerable<NomadNode> nodes, Func<Task> patch)
    {
        foreach (var path in nodes.Select(node => $"/v1/node/{node.ID}"))
        {
            await client.PostAsJsonAsync($"{path}/drain", Drain);
            var node = (await client.GetFromJsonAsync<JsonNode>(path))!;
            while (node["DrainStrategy"] is not null)
            {
                node = (await client.GetFromJsonAsync<JsonNode>($"{path}?index={node["ModifyIndex"]}"))!;
            }

            await patch();
            await client.PostAsJsonAsync($"{path}/eligibility", new { Eligibility = "eligible" });
        }
    }
}
