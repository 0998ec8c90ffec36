using System.Text.Json.Nodes;
using NomadNodes.Emulator.Rehearsals;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Emulator.Rehearsals.RehearsalSeed;

namespace NomadNodes.Tests.Emulator.Rehearsals;

public sealed class GroupVerdictTests
{
    private const string NoMemory = "1 node evaluated, exhausted: memory (1)";
    private const string Killed = "1 lost: the deadline would kill this batch work";
    private const string DistinctHosts = """ "Constraints": [{"Operand": "distinct_hosts"}], """;

    [Theory]
    [InlineData("service", "", "", 0, "")]
    [InlineData("system", "", "", 1, "1 lost: the drain stops this system job")]
    [InlineData("system", "", "\"IgnoreSystemJobs\": true,", 0, "")]
    [InlineData("batch", "", "", 1, Killed)]
    [InlineData("sysbatch", "", "", 1, Killed)]
    [InlineData("batch", "\"run_for\": \"10m\",", "", 0, "the work ends by itself")]
    [InlineData("sysbatch", "\"run_for\": \"10m\",", "", 0, "the work ends by itself")]
    [InlineData("batch", "\"run_for\": \"10m\", \"exit_code\": 1,", "", 0, "")]
    public async Task Work_IsLost_IfTheDrainEndsIt(string type, string config, string request, int lost, string reason)
    {
        await using var server = await new RehearsalSeed("ab").Job("work", "a", type: type, config: config).StartAsync();

        var report = await RehearseAsync(server, request);

        Assert.Equal([("work", lost, reason)], RowsOf(report));
        Assert.Equal(lost == 0, report.Passed);
    }

    [Theory]
    [InlineData("62m", 0, "the work ends by itself")]
    [InlineData("70m", 1, Killed)]
    public async Task BatchWork_IsNotLost_IfItCompletesInItsShutdownDelay(string runFor, int lost, string reason)
    {
        var seed = new RehearsalSeed("ab")
            .Job("work", "a", type: "batch", group: "\"ShutdownDelay\": 300000000000,", config: $"\"run_for\": \"{runFor}\",");
        await using var server = await seed.StartAsync();

        Assert.Equal([("work", lost, reason)], RowsOf(await RehearseAsync(server)));
    }

    [Fact]
    public async Task Losses_ComeFirst()
    {
        await using var server = await new RehearsalSeed("ab").Job("api", "a").Job("web", "a", 700).Job("full", "b", 700).StartAsync();

        Assert.Equal([("web", 1, $"1 lost: {NoMemory}"), ("api", 0, "")], RowsOf(await RehearseAsync(server)));
    }

    [Fact]
    public async Task Loss_HasItsReason_AfterTheDeploymentHasFailed()
    {
        await using var server = await new RehearsalSeed("ab").Job("web", "", count: 3, job: DistinctHosts).StartAsync();
        await AdvanceAsync(server, "1m");

        var web = Assert.Single((await RehearseAsync(server)).Jobs);

        Assert.Equal((2, 1, 1), (web.Before, web.After, web.Lost));
        Assert.Contains("distinct_hosts", web.Unplaced, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Work_ThatHasNotStartedYet_CanBeLost()
    {
        await using var server = await new RehearsalSeed("a").Job("web", "", count: 1).StartAsync();

        var web = Assert.Single((await RehearseAsync(server)).Jobs);

        Assert.Equal((0, 0, 1), (web.Before, web.After, web.Lost));
    }

    [Fact]
    public async Task Reschedule_DoesNotHideALoss()
    {
        await using var server = await new RehearsalSeed("ab").Job("web", "ab", 700).StartAsync();
        await server.SendOkAsync(
            "PUT", $"/_emulator/node/{IdOf('b')}/client", """{"Step": "set", "Job": "web", "ClientStatus": "failed"}""");

        var web = Assert.Single((await RehearseAsync(server)).Jobs);

        Assert.Equal((1, 1, 1), (web.Before, web.After, web.Lost));
    }

    [Fact]
    public async Task Canary_DoesNotHideALoss()
    {
        await using var server = await new RehearsalSeed("ab").Job("web", "a", 700, group: "\"Update\": {\"Canary\": 1},").StartAsync();
        var job = JsonObject.Create(await server.SendOkAsync("GET", "/v1/job/web"))!;
        job["Meta"] = new JsonObject { ["release"] = "2" };
        await server.SendOkAsync("PUT", "/v1/jobs", new JsonObject { ["Job"] = job }.ToJsonString());
        await AdvanceAsync(server, "1m");

        var web = Assert.Single((await RehearseAsync(server)).Jobs);

        Assert.Equal((2, 1, 1), (web.Before, web.After, web.Lost));
    }

    [Fact]
    public async Task SurplusOfASeed_IsLost_BecauseItCanBeACanary()
    {
        await using var server = await new RehearsalSeed("ab").Job("web", "ab", count: 1).StartAsync();

        Assert.Equal(
            [("web", 1, "1 lost: more allocations ran than the count of 1. Finish a rollout before the export")],
            RowsOf(await RehearseAsync(server)));
    }

    [Fact]
    public async Task SurplusOfAPromotion_IsNoLoss()
    {
        const string Update = """ "Update": {"Canary": 1, "AutoPromote": true}, """;
        await using var server = await new RehearsalSeed("abc").Job("web", "a", 700, group: Update).StartAsync();
        var job = JsonObject.Create(await server.SendOkAsync("GET", "/v1/job/web"))!;
        job["Meta"] = new JsonObject { ["release"] = "2" };
        await server.SendOkAsync("PUT", "/v1/jobs", new JsonObject { ["Job"] = job }.ToJsonString());
        await AdvanceAsync(server, "10.7s");

        Assert.Equal([("web", 0, "more allocations ran than the count of 1")], RowsOf(await RehearseAsync(server)));
    }

    [Theory]
    [InlineData("ab", "service", 'a', 'b', true)]
    [InlineData("ab", "batch", 'a', 'b', true)]
    [InlineData("ab", "service", 'b', 'a', true)]
    [InlineData("abc", "service", 'a', 'b', false)]
    public async Task FailedWork_IsLost_IfTheDrainLeavesNoRoomForItsReschedule(string nodes, string type, char web, char db, bool isLost)
    {
        await using var server = await new RehearsalSeed(nodes).Job("web", $"{web}", 600).Job("db", $"{db}", 600, type).StartAsync();
        await server.SendOkAsync("PUT", $"/_emulator/node/{IdOf(db)}/client", """{"Step": "set", "Job": "db", "ClientStatus": "failed"}""");

        var report = await RehearseAsync(server);

        Assert.Equal(
            isLost ? [("db", 1, $"1 lost: failed work cannot be rescheduled; {NoMemory}")] : [],
            RowsOf(report).Where(row => row.Job == "db"));
        Assert.Equal(!isLost, report.Passed);
    }

    [Fact]
    public async Task Work_ThatStaysOnTheDrainedNode_IsLost()
    {
        await using var server = await new RehearsalSeed("ab").Job("web", "a").StartAsync();
        await server.SendOkAsync("PUT", "/v1/operator/scheduler/configuration", """{"PauseEvalBroker": true}""");

        Assert.Equal([("web", 1, "1 lost: the evaluation broker is paused")], RowsOf(await RehearseAsync(server)));
    }

    [Theory]
    [InlineData("service", 700, 0)]
    [InlineData("batch", 700, 0)]
    [InlineData("system", 700, 0)]
    [InlineData("service", 400, 1)]
    [InlineData("batch", 400, 1)]
    public async Task EvictedWork_IsLost_EvenIfItStartsAgain(string type, int memory, int after)
    {
        await using var server = await new RehearsalSeed("abc")
            .Job("high", "a", 700, job: "\"Priority\": 90,")
            .Job("low", "b", memory, type, job: "\"Priority\": 20,")
            .Job("other", "c", 500, job: "\"Priority\": 90,")
            .StartAsync();
        await server.SendOkAsync(
            "PUT", "/v1/operator/scheduler/configuration", """{"PreemptionConfig": {"ServiceSchedulerEnabled": true}}""");

        var report = await RehearseAsync(server);

        var low = Assert.Single(report.Jobs, job => job.JobID == "low");
        Assert.Equal((1, after, 1), (low.Before, low.After, low.Lost));
        Assert.Matches(after == 0 ? "^1 lost: evicted by high; .+" : "^1 lost: evicted by high$", low.Reason);
        Assert.Contains(new RehearsalStep("0s", "default", "low", "g", 1), report.Timeline);
        Assert.DoesNotContain(report.Timeline, step => step.JobID == "other");
    }

    [Theory]
    [InlineData(100, 0, "1 would be killed, and start again")]
    [InlineData(700, 1, $"{Killed}; {NoMemory}")]
    public async Task KilledBatchWork_IsReplaced_InTheVersionOfAReset(int memory, int lost, string reason)
    {
        var seed = new RehearsalSeed("ab").Job("report", "a", memory, "batch").Job("web", "b", 700);
        await using var server = await seed.StartAsync("""{"NomadVersion": "1.9"}""");

        Assert.Equal([("report", lost, reason)], RowsOf(await RehearseAsync(server)));
    }

    [Fact]
    public async Task EarlierDrain_LosesItsWorkWithoutAPlace()
    {
        await using var server = await new RehearsalSeed("abc").Job("web", "a", 550).Job("db", "bb", 450).StartAsync();
        await DrainAsync(server, 'b');

        var report = await RehearseAsync(server);

        Assert.Equal([("db", 1, $"1 lost: an earlier drain moves it; {NoMemory}"), ("web", 0, "")], RowsOf(report));
        Assert.Equal((true, "1.5s"), (report.Finished, report.Duration));
    }

    [Theory]
    [InlineData("system")]
    [InlineData("batch")]
    [InlineData("sysbatch")]
    public async Task EarlierDrain_LosesNothingThatItStopsAnyway(string type)
    {
        await using var server = await new RehearsalSeed("ab").Job("work", "b", type: type).Job("other", "b", type: "batch").StartAsync();
        await DrainAsync(server, 'b');

        Assert.Contains(("work", 0, "an earlier drain stops 1"), RowsOf(await RehearseAsync(server)));
    }

    [Fact]
    public async Task EarlierDrain_ThatNeverEnds_IsListed_AndFailsNothing()
    {
        await using var server = await new RehearsalSeed("ab").Job("report", "b", type: "batch").StartAsync();
        await DrainAsync(server, 'b', hours: 0);

        var report = await RehearseAsync(server);

        Assert.Equal((true, true, "b"), (report.Passed, report.Finished, Assert.Single(report.Drains).Name));
    }

    [Fact]
    public async Task Loss_OutlastsTheThresholdsOfTheGarbageCollection()
    {
        await using var server =
            await new RehearsalSeed("ab").Job("short", "a", type: "batch").Job("long", "b", type: "batch").StartAsync();
        await DrainAsync(server, 'b', hours: 48);

        Assert.Equal(("short", 1, Killed), RowsOf(await RehearseAsync(server, "\"Longest\": \"50h\","))[0]);
    }

    private static (string Job, int Lost, string Reason)[] RowsOf(RehearsalReport report) =>
        [.. report.Jobs.Select(job => (job.JobID, job.Lost, job.Reason))];

    private static async Task AdvanceAsync(TestServer server, string by) =>
        await server.SendOkAsync("POST", "/_emulator/clock/advance", $$"""{"By": "{{by}}"}""");
}
