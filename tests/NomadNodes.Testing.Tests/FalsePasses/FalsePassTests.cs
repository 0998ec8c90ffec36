using System.Net.Http.Json;
using NomadNodes.Settings;
using NomadNodes.Testing.Records;
using NomadNodes.Tests.Support;

namespace NomadNodes.Testing.Tests.FalsePasses;

/// <summary>
/// Contains each C# line of docs/false-passes.md, and runs it. Each call must pass with a correct service, and catch a bug that an ordinary
/// test misses. tests/fixtures/false-passes does the same for the Python lines.
/// </summary>
[Trait("Suite", "Full")]
public sealed class FalsePassTests
{
    // This node is on the last page of a list.
    private const string OldId = "ffffffff-0000-4000-8000-000000000000";

    /// <summary>Starts the service. By default, its cloud terminates a machine at once, and does not state who has ordered it.</summary>
    private delegate Task StartService(Func<string, Task>? terminate = null);

    private delegate Task Scenario(NomadServer nomad, NomadNode node, StartService start);

    [Fact]
    [Trait("Suite", "Plain")]
    public void ThisFile_HasEachLineOfThePage()
    {
        var source = File.ReadLines(Repository.PathOf("tests", "NomadNodes.Testing.Tests", "FalsePasses", $"{nameof(FalsePassTests)}.cs"))
            .Select(line => line.Trim())
            .ToHashSet();
        var lines = CodeBlock.AllOf("docs/false-passes.md", "csharp")
            .SelectMany(block => block.Lines)
            .Select(line => line.Split("//")[0].Trim())
            .ToList();

        Assert.NotEmpty(lines);
        Assert.All(lines, line => Assert.Contains(line, source));
    }

    [Fact]
    public Task History_FindsADrainBeforeTheReplacement() => ShouldCatchAsync(Bug.DrainsTooEarly, "below", async (nomad, node, start) =>
    {
        await OrdinaryTestAsync(nomad, node, start);
        await nomad.History.ShouldHaveBeenBelowAtMostAsync("web", TimeSpan.FromMinutes(1));
    });

    [Fact]
    public async Task CountOfRunningAllocations_FindsLostBatchWork()
    {
        static Task TestAsync(bool isReplaced) => RunAsync(Bug.None, async (nomad, node, _) =>
        {
            await nomad.Jobs.RunAsync("report", count: 2, j => j.OfType("batch").Ending(TimeSpan.FromHours(24)));
            await nomad.Nodes.TerminateAsync(node.ID, byService: false);
            if (isReplaced)
            {
                await LaunchAsync(nomad);
            }

            await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(10));
            await nomad.History.ShouldHaveBeenBelowAtMostAsync("report", TimeSpan.FromMinutes(1));
            Assert.Equal(2, (await nomad.Jobs.AllocationsAsync("report")).Count(a => a.ClientStatus == "running"));
        });

        await TestAsync(isReplaced: true);
        await Assert.ThrowsAsync<Xunit.Sdk.EqualException>(() => TestAsync(isReplaced: false));
    }

    [Fact]
    public Task Warnings_FindADeadlineInSeconds() => ShouldCatchAsync(Bug.DeadlineInSeconds, "short-deadline", OrdinaryTestAsync);

    [Fact]
    public async Task CheckOfFaults_FindsAMisspelledPath()
    {
        static Task TestAsync(string path) => RunAsync(Bug.None, async (nomad, node, start) =>
        {
            await nomad.Faults.AddAsync(new FaultRule { Path = path, Delay = TimeSpan.FromSeconds(1), Count = 1 });
            await OrdinaryTestAsync(nomad, node, start);
            await nomad.Faults.ShouldHaveAppliedAsync();
        });

        await TestAsync("/v1/nodes");
        await Assert.ThrowsAsync<NomadAssertionException>(() => TestAsync("/v1/nodez"));
    }

    [Fact]
    public Task CancelledDrain_FindsATermination() =>
        ShouldCatchAsync(Bug.IgnoresCancellation, "removed-while-running", CancelledDrain(markEligible: false));

    [Fact]
    public Task CancelledDrainWithMarkEligible_FindsAnEndlessWait() =>
        ShouldCatchAsync(Bug.WaitsForIneligible, "The service still waits.", CancelledDrain(markEligible: true));

    [Fact]
    public Task IneligibleNode_FindsAnEarlyDrain() => ShouldCatchAsync(Bug.CountsIneligibleNodes, "below", async (nomad, _, start) =>
    {
        await nomad.Nodes.AddAsync(n => n.WithClass("new").Ineligible());
        await nomad.Clock.RunForAsync(start(), TimeSpan.FromMinutes(5));
        await nomad.History.ShouldHaveBeenBelowAtMostAsync("web", TimeSpan.FromMinutes(1));
    });

    [Fact]
    public Task ChangedMetadata_FindsAnOldValue() => ShouldCatchAsync(Bug.UsesOldMetadata, "but found 1", async (nomad, node, start) =>
    {
        await LaunchAsync(nomad);
        var service = start();
        await nomad.Clock.RunForAsync(service, TimeSpan.FromSeconds(30));
        await nomad.Nodes.SetMetaAsync(node.ID, "keep", "true");
        await nomad.Clock.RunAsync(service);
        await nomad.Requests.ShouldHaveAsync("WRITE", "/v1/node/*/drain", count: 0);
    });

    [Fact]
    public Task ByService_FindsAMissingDrain() => ShouldCatchAsync(Bug.SkipsTheDrain, "removed-while-running", (nomad, node, start) =>
    {
        Task TerminateAsync(string id) => nomad.Nodes.TerminateAsync(id, byService: true);

        return OrdinaryTestAsync(nomad, node, _ => start(TerminateAsync));
    });

    [Fact]
    public Task SlowTermination_FindsAPurge() => ShouldCatchAsync(Bug.PurgesAtOnce, "purged-while-alive", async (nomad, node, start) =>
    {
        Task TerminateAsync(string id)
        {
            _ = ShutDownAsync(id);
            return Task.CompletedTask;
        }

        async Task ShutDownAsync(string id)
        {
            await Task.Delay(TimeSpan.FromSeconds(30), nomad.Clock.Provider);
            await nomad.Nodes.TerminateAsync(id, byService: true);
        }

        await OrdinaryTestAsync(nomad, node, _ => start(TerminateAsync));
    });

    [Theory]
    [InlineData(false, "ready", 2)]
    [InlineData(true, "down", 4)]
    public Task ShortReboot_LosesTheWork_IfTheHeartbeatExpires(bool expires, string status, int allocations) =>
        RunAsync(Bug.None, async (nomad, node, _) =>
        {
            await nomad.Nodes.RebootAsync(node.ID, byService: true, joinAfter: TimeSpan.FromSeconds(15));
            if (expires)
            {
                await nomad.Nodes.ExpireAsync(node.ID);
            }

            await nomad.Clock.AdvanceAsync(TimeSpan.FromSeconds(14));
            Assert.Equal(status, (await nomad.Nodes.GetAsync(node.ID)).Status);
            await nomad.Clock.AdvanceAsync(TimeSpan.FromSeconds(2));
            Assert.Equal("ready", (await nomad.Nodes.GetAsync(node.ID)).Status);
            Assert.Equal(allocations, (await nomad.Jobs.AllocationsAsync("web")).Count);
        });

    [Fact]
    public async Task WatchWithoutAResponse_FindsAMissingTimeout()
    {
        static async Task TestAsync(TimeSpan timeout, TimeSpan patience)
        {
            await using var nomad = await NomadServer.StartAsync(o => (o.Clock, o.Patience) = (ClockMode.Manual, patience));
            using var http = nomad.CreateClient();
            await nomad.Faults.AddAsync(new FaultRule { Method = "WATCH", Path = "/v1/nodes", Delay = TimeSpan.FromHours(24), Count = 1 });
            _ = WatchAsync(http, timeout, TimeProvider.System);
            await nomad.Requests.WaitForAsync("WATCH", "/v1/nodes", count: 2);
        }

        await TestAsync(TimeSpan.FromSeconds(1), patience: TimeSpan.FromSeconds(30));
        await Assert.ThrowsAsync<NomadTimeoutException>(() => TestAsync(Timeout.InfiniteTimeSpan, patience: TimeSpan.FromSeconds(2)));
    }

    [Theory]
    [InlineData(true, 2)]
    [InlineData(false, 1)]
    public async Task WatchWithoutAResponse_IsRepeatedAfterATimeoutOnTheClock(bool hasTimeout, int watches)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var http = nomad.CreateClient();
        await nomad.Faults.AddAsync(new FaultRule { Method = "WATCH", Path = "/v1/nodes", Delay = TimeSpan.FromHours(24), Count = 1 });

        var service = WatchAsync(http, hasTimeout ? TimeSpan.FromMinutes(6) : Timeout.InfiniteTimeSpan, nomad.Clock.Provider);
        await nomad.Requests.WaitForAsync("WATCH", "/v1/nodes");
        await nomad.Clock.RunForAsync(service, TimeSpan.FromMinutes(7));

        await nomad.Requests.ShouldHaveAsync("WATCH", "/v1/nodes", watches);
    }

    [Fact]
    public Task SlowWorkInAnotherNamespace_FindsAnEarlyTermination() =>
        ShouldCatchAsync(Bug.ReadsOneNamespace, "ended-while-stopping", async (nomad, node, start) =>
        {
            using var http = nomad.CreateClient();
            await http.PostAsJsonAsync("/v1/namespace/reports", new { Name = "reports" });
            await nomad.Jobs.RunAsync("report", count: 1, j =>
                j.OfType("batch").InNamespace("reports").Ending(TimeSpan.FromHours(24)).StoppingSlowly(TimeSpan.FromSeconds(25)));
            await OrdinaryTestAsync(nomad, node, _ => start(id => nomad.Nodes.TerminateAsync(id, byService: true)));
        });

    [Fact]
    public Task Clutter_FindsAWaitForSystemJobs() => ShouldCatchAsync(Bug.WaitsForSystemJobs, "remains", async (nomad, node, start) =>
    {
        await nomad.Pools.AddClutterAsync("default");
        await OrdinaryTestAsync(nomad, node, start);
    });

    [Fact]
    public Task MachineThatNeverJoins_FindsAFixedWait() => ShouldCatchAsync(Bug.TrustsTheBootTime, "below", async (nomad, _, start) =>
    {
        await nomad.Nodes.AddAsync(n => n.JoinsAfter(TimeSpan.FromDays(365)));
        await nomad.Clock.RunForAsync(start(), TimeSpan.FromMinutes(5));
        await nomad.History.ShouldHaveBeenBelowAtMostAsync("web", TimeSpan.FromMinutes(1));
    });

    [Fact]
    public Task PoolThatIsDown_FindsAnException() => ShouldCatchAsync(Bug.ExpectsAHealthyNode, "no elements", async (nomad, node, start) =>
    {
        await nomad.Nodes.SetStatusAsync(node.ID, "down");
        await nomad.Clock.RunAsync(start());
    });

    [Fact]
    public Task ManyNodes_FindAnUnreadPage() => ShouldCatchAsync(Bug.ReadsOnePage, "remains", async (nomad, node, start) =>
    {
        await nomad.Nodes.ScaleAsync(300);
        await OrdinaryTestAsync(nomad, node, start);
    });

    private static Scenario CancelledDrain(bool markEligible) => async (nomad, node, start) =>
    {
        await LaunchAsync(nomad);
        var service = start(id => nomad.Nodes.TerminateAsync(id, byService: true));
        await nomad.Clock.RunUntilAsync(service, async () => (await nomad.Nodes.GetAsync(node.ID)).Drain);
        await nomad.Nodes.CancelDrainAsync(node.ID);
        if (markEligible)
        {
            await nomad.Nodes.SetEligibilityAsync(node.ID, eligible: true);
        }

        await nomad.Clock.RunForAsync(service, TimeSpan.FromMinutes(3));
        Assert.True(service.IsCompleted, "The service still waits.");
    };

    private static async Task ShouldCatchAsync(Bug bug, string message, Scenario scenario)
    {
        async Task AimedTestAsync(NomadServer nomad, NomadNode node, StartService start)
        {
            await scenario(nomad, node, start);
            await nomad.Warnings.ShouldBeEmptyAsync(hints: true);
        }

        var caught = Record.ExceptionAsync(() => RunAsync(bug, AimedTestAsync));
        await Task.WhenAll(RunAsync(bug, OrdinaryTestAsync), RunAsync(Bug.None, AimedTestAsync), caught);

        Assert.Contains(message, (await caught)?.Message, StringComparison.Ordinal);
    }

    private static async Task RunAsync(Bug bug, Scenario scenario)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        var node = await nomad.Nodes.AddAsync(n => n.WithId(OldId).WithClass("old"));
        await nomad.Jobs.RunAsync("web", count: 2);
        using var http = nomad.CreateClient();

        await scenario(nomad, node, terminate =>
            new Replacer(http, nomad.Clock.Provider, terminate ?? (id => nomad.Nodes.TerminateAsync(id)), bug).RunAsync());
    }

    private static async Task OrdinaryTestAsync(NomadServer nomad, NomadNode node, StartService start)
    {
        await LaunchAsync(nomad);
        await nomad.Clock.RunForAsync(start(), TimeSpan.FromMinutes(8));
        Assert.True(await nomad.Nodes.FindOrNullAsync(node.ID) is null, "The node remains.");
    }

    private static Task<NomadNode> LaunchAsync(NomadServer nomad) =>
        nomad.Nodes.AddAsync(n => n.WithClass("new").JoinsAfter(TimeSpan.FromSeconds(90)));

    /// <summary>Sends a blocking query, and repeats it once after a timeout.</summary>
    private static async Task WatchAsync(HttpClient nomad, TimeSpan timeout, TimeProvider time)
    {
        const string Path = "/v1/nodes?index=1&wait=500ms";
        using var limit = new CancellationTokenSource(timeout, time);
        try
        {
            await nomad.GetStringAsync(Path, limit.Token);
        }
        catch (OperationCanceledException) when (limit.IsCancellationRequested)
        {
            await nomad.GetStringAsync(Path);
        }
    }
}
