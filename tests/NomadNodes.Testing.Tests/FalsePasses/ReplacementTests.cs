using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;
using static NomadNodes.Testing.Tests.FalsePasses.Verdict;

namespace NomadNodes.Testing.Tests.FalsePasses;

/// <summary>Runs the section "Wait for replacements" of docs/false-passes.md, and the rows of its table.</summary>
[Trait("Level", "Landing")]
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

    /// <summary>If another node joins, the replacement runs, so even the correct service terminates a machine.</summary>
    [Theory]
    [InlineData(ReplacementWait.BeforeTheTermination, null, false)]
    [InlineData(ReplacementWait.AfterTheTermination, null, true)]
    [InlineData(ReplacementWait.BeforeTheTermination, 0, true)]
    [InlineData(ReplacementWait.BeforeTheTermination, 90, true)]
    public async Task Machine_IsKept_OnlyWithoutASpareNodeOrANewMachine(ReplacementWait wait, int? secondsToJoin, bool isTerminated)
    {
        await using var nomad = await StartAsync(startDelay: TimeSpan.FromMinutes(2));
        List<string> terminated = [];

        await FollowRecipeAsync(nomad, async () =>
        {
            if (secondsToJoin is { } seconds)
            {
                await nomad.Nodes.AddAsync(n => n.JoinsAfter(TimeSpan.FromSeconds(seconds)));
            }

            return RunServiceAsync(nomad, wait, id =>
            {
                terminated.Add(id);
                return nomad.Nodes.TerminateAsync(id, byService: true);
            });
        });

        Assert.Equal(isTerminated, terminated.Count > 0);
    }

    /// <summary>The service reads the job, and then its allocations. A rule for both reads hides a bug in the second one.</summary>
    [Theory]
    [InlineData(ReplacementWait.BeforeTheTermination, "/v1/job/api", null)]
    [InlineData(ReplacementWait.TakesAnErrorForSuccess, "/v1/job/*", null)]
    [InlineData(ReplacementWait.TakesAnErrorForAStoppedJob, "/v1/job/api", TwoAreMissing)]
    [InlineData(ReplacementWait.TakesAnErrorForAStoppedJob, "/v1/job/*/allocations", null)]
    public async Task FaultRule_FindsAnErrorThatCountsAsSuccess_IfOnlyThatReadFails(ReplacementWait wait, string path, string? failure)
    {
        await using var nomad = await StartAsync();
        var rule = new FaultRule { Path = path, Status = 500, For = TimeSpan.FromMinutes(1) };

        await ShouldEndWithAsync(failure, FollowRecipeAsync(nomad, () => DisturbWaitAsync(nomad, wait, () => nomad.Faults.AddAsync(rule))));

        await nomad.Faults.ShouldHaveAppliedAsync();
    }

    [Theory]
    [InlineData(ReplacementWait.BeforeTheTermination, null)]
    [InlineData(ReplacementWait.TakesAnErrorForSuccess, TwoAreMissing)]
    public async Task FaultRuleOfThePage_FindsAnErrorThatCountsAsSuccess(ReplacementWait wait, string? failure)
    {
        await using var nomad = await StartAsync();
        using var http = nomad.CreateClient();
        var page = await File.ReadAllTextAsync(Repository.PathOf("docs", "false-passes.md"));
        var rule = JsonNode.Parse(Regex.Match(page, @"\[fault rule]\S+ such as `(.+?)`").Groups[1].Value);

        await ShouldEndWithAsync(
            failure, FollowRecipeAsync(nomad, () => DisturbWaitAsync(nomad, wait, () => http.PostAsJsonAsync("/_emulator/faults", rule))));

        Assert.NotEqual(0, Assert.Single(await nomad.Faults.ListAsync()).Applied);
    }

    [Fact]
    public async Task Outage_HidesAnErrorThatCountsAsSuccess()
    {
        await using var nomad = await StartAsync();
        var outage = new ServerCondition { NoQuorum = true, For = TimeSpan.FromMinutes(1) };

        await FollowRecipeAsync(
            nomad, () => DisturbWaitAsync(nomad, ReplacementWait.TakesAnErrorForSuccess, () => nomad.Condition.SetAsync(outage)));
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

        await nomad.Warnings.ShouldBeEmptyAsync();
    }

    /// <summary>Starts the service, injects a failure while it waits for the replacement, and returns its task.</summary>
    private static async Task<Task> DisturbWaitAsync(NomadServer nomad, ReplacementWait wait, Func<Task> inject)
    {
        var service = RunServiceAsync(nomad, wait);
        await nomad.Clock.RunForAsync(service, TimeSpan.FromMinutes(2));
        await inject();
        return service;
    }

    private static async Task RunServiceAsync(NomadServer nomad, ReplacementWait wait, Func<string, Task>? terminate = null)
    {
        using var http = nomad.CreateClient();
        await new Roller(http, nomad.Clock.Provider, terminate ?? (id => nomad.Nodes.TerminateAsync(id, byService: true)), wait).RunAsync();
    }
}
