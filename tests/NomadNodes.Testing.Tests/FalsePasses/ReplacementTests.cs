using System.Net.Http.Json;
using System.Text.Json.Nodes;
using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests.FalsePasses;

/// <summary>Runs the section "Wait for replacements" of docs/false-passes.md, and the rows of its table.</summary>
[Trait("Suite", "Full")]
public sealed class ReplacementTests
{
    private const string TwoAreMissing = "never to run fewer than 2";

    [Theory]
    [InlineData(ReplacementWait.BeforeTheTermination, null)]
    [InlineData(ReplacementWait.AfterTheTermination, null)]
    [InlineData(ReplacementWait.GivesUpAfterATimeout, null)]
    [InlineData(ReplacementWait.IgnoresHealth, null)]
    [InlineData(ReplacementWait.None, TwoAreMissing)]
    [InlineData(ReplacementWait.ReadsOneNamespace, TwoAreMissing)]
    [InlineData(ReplacementWait.GoesOnAfterATimeout, TwoAreMissing)]
    public async Task Recipe_PassesOnlyAServiceThatWaits(ReplacementWait wait, string? failure)
    {
        await using var nomad = await StartAsync();

        await ShouldEndWithAsync(failure, FollowRecipeAsync(nomad, () => Task.FromResult(RunServiceAsync(nomad, wait))));
    }

    [Fact]
    public async Task Recipe_FailsAServiceThatDrainsNothing()
    {
        await using var nomad = await StartAsync();

        await ShouldEndWithAsync("no drain", FollowRecipeAsync(nomad, () => Task.FromResult(Task.CompletedTask)));
    }

    [Theory]
    [InlineData(ReplacementWait.BeforeTheTermination, false, null)]
    [InlineData(ReplacementWait.TakesAnErrorForSuccess, false, TwoAreMissing)]
    [InlineData(ReplacementWait.TakesAnErrorForSuccess, true, null)]
    public async Task FaultRule_FindsAnErrorThatCountsAsSuccess_WhichAnOutageHides(ReplacementWait wait, bool isOutage, string? failure)
    {
        await using var nomad = await StartAsync();
        var minute = TimeSpan.FromMinutes(1);

        await ShouldEndWithAsync(failure, FollowRecipeAsync(nomad, async () =>
        {
            var service = RunServiceAsync(nomad, wait);
            await nomad.Clock.RunForAsync(service, 2 * minute);
            await (isOutage
                ? nomad.Condition.SetAsync(new ServerCondition { NoQuorum = true, For = minute })
                : (Task)nomad.Faults.AddAsync(new FaultRule { Path = "/v1/job/*", Status = 500, For = minute }));
            return service;
        }));
        await (isOutage ? Task.CompletedTask : nomad.Faults.ShouldHaveAppliedAsync());
    }

    /// <summary>Each of the two runs finds a bug that the other one misses.</summary>
    [Theory]
    [InlineData(ReplacementWait.BeforeTheTermination, true, null)]
    [InlineData(ReplacementWait.BeforeTheTermination, false, null)]
    [InlineData(ReplacementWait.NeedsASpareNode, true, null)]
    [InlineData(ReplacementWait.NeedsASpareNode, false, null)]
    [InlineData(ReplacementWait.IgnoresHealth, true, null)]
    [InlineData(ReplacementWait.AcceptsPending, true, TwoAreMissing)]
    [InlineData(ReplacementWait.AcceptsPending, false, null)]
    [InlineData(ReplacementWait.GoesOnAfterATimeout, true, null)]
    [InlineData(ReplacementWait.GoesOnAfterATimeout, false, TwoAreMissing)]
    public async Task SlowStart_NeedsARunWithAndWithoutASpareNode(ReplacementWait wait, bool hasSpareNode, string? failure)
    {
        await using var nomad = await StartAsync(startDelay: TimeSpan.FromMinutes(2));

        async Task<Task> StartServiceAsync()
        {
            await (hasSpareNode ? nomad.Nodes.AddAsync() : Task.CompletedTask);
            return RunServiceAsync(nomad, wait);
        }

        var expectsADrain = hasSpareNode || wait is not ReplacementWait.NeedsASpareNode;
        await ShouldEndWithAsync(failure, FollowRecipeAsync(nomad, StartServiceAsync, expectsADrain));
    }

    [Theory]
    [InlineData(ReplacementWait.AfterTheTermination, null)]
    [InlineData(ReplacementWait.None, TwoAreMissing)]
    public async Task SlowStart_FindsAMissingWaitAfterAReboot(ReplacementWait wait, string? failure)
    {
        await using var nomad = await StartAsync(startDelay: TimeSpan.FromMinutes(2));

        async Task RebootAsync(string id)
        {
            await nomad.Nodes.RebootAsync(id, byService: true, joinAfter: TimeSpan.FromMinutes(2));
            await Task.Delay(TimeSpan.FromSeconds(150), nomad.Clock.Provider);
            await nomad.Nodes.SetEligibilityAsync(id, eligible: true);
            await Task.Delay(TimeSpan.FromSeconds(30), nomad.Clock.Provider);
        }

        await ShouldEndWithAsync(failure, FollowRecipeAsync(nomad, () => Task.FromResult(RunServiceAsync(nomad, wait, RebootAsync))));
    }

    [Theory]
    [InlineData(ReplacementWait.BeforeTheTermination, null)]
    [InlineData(ReplacementWait.AcceptsPending, "but found 2")]
    [InlineData(ReplacementWait.IgnoresHealth, "but found 2")]
    public async Task SlowPrestartTask_FindsAReplacementThatIsNotHealthy(ReplacementWait wait, string? failure)
    {
        await using var nomad = await StartAsync();
        var tasks = JsonNode.Parse("""
            [
                {"Name": "p", "Driver": "docker", "Lifecycle": {"Hook": "prestart"}, "Config": {"run_for": "2m"}},
                {"Name": "t", "Driver": "docker"}
            ]
            """);
        await nomad.Jobs.RunAsync("api", count: 3, j =>
            j.WithConstraint("", "distinct_hosts", "true").WithMigrate(maxParallel: 2).WithInGroup("Tasks", tasks));
        await nomad.Nodes.AddAsync();

        await nomad.Clock.RunForAsync(RunServiceAsync(nomad, wait), TimeSpan.FromMinutes(2));

        await ShouldEndWithAsync(failure, nomad.Requests.ShouldHaveAsync("WRITE", "/v1/node/*/drain", count: 1));
    }

    private static async Task<NomadServer> StartAsync(TimeSpan? startDelay = null)
    {
        var nomad = await NomadServer.StartAsync(o => (o.Clock, o.StartDelay) = (ClockMode.Manual, startDelay));
        await nomad.Nodes.AddAsync(2, (n, _) => n.WithClass("old"));
        await nomad.Nodes.AddAsync();
        return nomad;
    }

    /// <param name="nomad">The cluster.</param>
    /// <param name="start">Starts the service, and returns its task.</param>
    /// <param name="expectsADrain">False omits the check <c>drained-without-force</c>.</param>
    private static async Task FollowRecipeAsync(NomadServer nomad, Func<Task<Task>> start, bool expectsADrain = true)
    {
        var poolSize = (await nomad.Nodes.ListAsync()).Count;
        using var setup = nomad.CreateClient();
        setup.DefaultRequestHeaders.Add("X-Emulator-Unseen", "1");
        await setup.PostAsJsonAsync("/v1/namespace/shop", new { Name = "shop" });
        await nomad.Jobs.RunAsync("api", poolSize, j =>
            j.InNamespace("shop").WithConstraint("", "distinct_hosts", "true").WithMigrate(maxParallel: 2));
        var service = await start();
        await nomad.Clock.RunForAsync(service, TimeSpan.FromMinutes(15));
        await nomad.History.ShouldHaveRunAtLeastAsync("api", poolSize - 1, @namespace: "shop");
        if (expectsADrain)
        {
            await nomad.History.ShouldHaveDrainedWithoutForceAsync();
        }

        await nomad.Warnings.ShouldBeEmptyAsync(hints: true);
    }

    private static async Task RunServiceAsync(NomadServer nomad, ReplacementWait wait, Func<string, Task>? terminate = null)
    {
        using var http = nomad.CreateClient();
        await new Roller(http, nomad.Clock.Provider, terminate ?? (id => nomad.Nodes.TerminateAsync(id, byService: true)), wait).RunAsync();
    }

    private static async Task ShouldEndWithAsync(string? failure, Task test)
    {
        if (failure is null)
        {
            await test;
            return;
        }

        var error = await Assert.ThrowsAsync<NomadAssertionException>(() => test);
        Assert.Contains(failure, error.Message, StringComparison.Ordinal);
    }
}
