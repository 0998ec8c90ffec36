using System.Net;
using System.Text.Json;
using NomadNodes.Settings;

namespace NomadNodes.Tests.Emulator;

/// <summary>In the steps, <c>terminate:true</c> sends ByService, and <c>test-</c> hides a request. A restart takes no time.</summary>
public sealed class MachineEndTests() : WarningTest(useJobTimes: true)
{
    private const string InDrain = "was turned off during its drain, while it ran 2 allocation(s) of web";
    private const string NoDrain = "was turned off without a drain";
    private const string Failed = "after its drain request had failed";
    private const string Canceled = "was turned off after its drain was canceled";
    private const long Hour = 3_600_000_000_000;

    [Theory]
    [InlineData("terminate:true", NoDrain)]
    [InlineData("restart:true", NoDrain)]
    [InlineData("cordon terminate:true terminate:true purge", NoDrain)]
    [InlineData("test-drain reboot:true 1m", InDrain)]
    [InlineData("drain terminate", InDrain)]
    [InlineData("drain terminate drain 1m", InDrain)]
    [InlineData("drain terminate force 3s purge", InDrain)]
    [InlineData("drain restart", InDrain)]
    [InlineData("drain reboot 1m", InDrain)]
    [InlineData("drain long-reboot 1m", InDrain)]
    [InlineData("drain save cancel restore terminate", InDrain)]
    [InlineData("terminate:false restart 30s drain terminate", InDrain)]
    [InlineData("drain silence terminate:true 1m", InDrain)]
    [InlineData("silence drain hear silence terminate", InDrain)]
    [InlineData("drain silence save cancel restore terminate", InDrain)]
    [InlineData("failed-drain 5m terminate", Failed)]
    [InlineData("failed-drain cordon reboot", Failed)]
    [InlineData("drain test-cancel-ineligible terminate:true", Canceled)]
    [InlineData("drain test-cancel reboot:true", Canceled)]
    [InlineData("drain cancel save restore terminate:true", Canceled)]
    [InlineData("test-drain test-cancel-ineligible reboot:true", Canceled)]
    [InlineData("test-drain test-cancel 5m terminate:true", NoDrain)]
    [InlineData("test-drain test-cancel 5m cordon terminate:true", NoDrain)]
    [InlineData("drain cancel 5m cordon terminate:true", NoDrain)]
    [InlineData("drain cancel failed-drain terminate:true", Failed)]
    [InlineData("drain test-cancel-ineligible terminate purge", "Check that LastDrain.Status is complete")]
    [InlineData("terminate", NoDrain)]
    [InlineData("reboot", NoDrain)]
    [InlineData("cordon terminate purge", NoDrain)]
    [InlineData("cordon terminate save 1m restore purge", NoDrain)]
    [InlineData("cordon save terminate restore-as-nomad purge", NoDrain)]
    [InlineData("save failed-drain restore terminate", NoDrain)]
    [InlineData("failed-drain drain cancel terminate purge", Canceled)]
    [InlineData("test-drain terminate 1m", InDrain)]
    public async Task EndOfABusyMachine_IsReportedOnce(string steps, string text)
    {
        await PlayAsync(steps);

        var warning = await SingleAsync("removed-while-running");
        Assert.Equal(1, warning.Count);
        Assert.Contains(text, warning.Text, StringComparison.Ordinal);
        Assert.Equal(
            !steps.Contains(":true", StringComparison.Ordinal), warning.Text.Contains("ByService: false", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("drain 5m terminate:true purge")]
    [InlineData("failed-drain drain 5m terminate purge")]
    [InlineData("drain terminate:false 1m purge")]
    [InlineData("drain terminate:false terminate:true purge")]
    [InlineData("failed-drain reboot:false")]
    [InlineData("cordon terminate:false purge")]
    [InlineData("force 3s terminate:false purge")]
    [InlineData("silence drain terminate:true 1m")]
    [InlineData("silence drain silence terminate:true")]
    [InlineData("silence drain 5m terminate:true purge")]
    [InlineData("silence terminate:true 1m")]
    [InlineData("drain silence cancel drain terminate:true")]
    [InlineData("save drain silence restore-as-nomad terminate:true")]
    [InlineData("terminate:false drain purge")]
    [InlineData("long-reboot:false drain 1m")]
    [InlineData("terminate:false reboot")]
    [InlineData("remove 1m")]
    [InlineData("scale-down 1m")]
    public async Task OtherEnd_HasNoWarningAndNoHint(string steps)
    {
        await PlayAsync(steps);

        Assert.Empty(await WarningsAsync());
        Assert.Empty(await HintsAsync());
    }

    [Theory]
    [InlineData("purge")]
    [InlineData("terminate:true")]
    [InlineData("reboot:true")]
    public async Task EndOfAReadyNode_IsReported_AlsoIfItsJobMayDisconnect(string end)
    {
        await PlayAsync(end, lostAfter: Hour);

        await SingleAsync("removed-while-running");
    }

    [Theory]
    [InlineData("5s", 1)]
    [InlineData("1m", 0)]
    public async Task TaskInItsShutdownDelay_IsWork(string wait, int warnings)
    {
        await Server.SendOkAsync("PUT", "/v1/jobs", """
            {"Job": {"ID": "a", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker", "ShutdownDelay": 30000000000}]}]}}
            """);
        await AdvanceAsync("1m");
        var node = (await Server.SendOkAsync("GET", "/v1/allocations"))[0].GetProperty("NodeID").GetString();
        await Server.SendOkAsync("PUT", $"/v1/node/{node}/drain", """{"DrainSpec": {"Deadline": 3600000000000}}""");
        await AdvanceAsync(wait);

        await Server.SendOkAsync("PUT", $"/_emulator/node/{node}/terminate");

        Assert.Equal(warnings, (await WarningsAsync()).Count(warning => warning.Kind == "removed-while-running"));
    }

    [Theory]
    [InlineData("force 3s terminate purge")]
    [InlineData("force 3s terminate:true purge")]
    [InlineData("test-force 3s reboot:true")]
    public async Task TasksThatOnlyStop_AreAHint(string steps)
    {
        await PlayAsync(steps);

        Assert.Empty(await WarningsAsync());
        var hint = Assert.Single(await HintsAsync());
        Assert.Equal("ended-while-stopping", hint.Kind);
        Assert.Equal(!steps.Contains(":true", StringComparison.Ordinal), hint.Text.Contains("ByService: false", StringComparison.Ordinal));
    }

    [Fact]
    public async Task DrainBeforeTheWorkWasPlaced_DoesNotTurnTheWarningIntoAHint()
    {
        foreach (var step in new[] { "drain", "1m", "uncordon" })
        {
            await TakeAsync(step, byService: "null");
        }

        await PlayAsync("cordon stop-allocations 3s terminate:true");

        await SingleAsync("removed-while-running");
        Assert.DoesNotContain(await HintsAsync(), hint => hint.Kind == "ended-while-stopping");
    }

    [Theory]
    [InlineData("terminate:true drain 5m purge", false)]
    [InlineData("terminate:true drain 5m save restore purge", false)]
    [InlineData("terminate:true save restore drain 5m purge", false)]
    [InlineData("failed-drain terminate drain 5m purge", false)]
    [InlineData("reboot:true drain 5m purge", false)]
    [InlineData("drain terminate:true 5m purge", false)]
    [InlineData("cordon terminate force 1s purge", false)]
    [InlineData("terminate drain 5m purge", false)]
    [InlineData("drain terminate 5m purge", false)]
    [InlineData("terminate:false drain 5m purge", true)]
    [InlineData("terminate:false drain 5m terminate:true purge", true)]
    [InlineData("reboot:true 1m drain 5m terminate:true purge", true)]
    [InlineData("drain 5m terminate:true drain 1m purge", true)]
    public async Task Drain_DoesNotCount_AfterTheServiceHasEndedTheWork(string steps, bool counts)
    {
        const string Check = "/_emulator/history/check/drained-before-removal";
        await PlayAsync(steps);

        if (counts)
        {
            await Server.SendOkAsync("GET", Check);
            return;
        }

        var errors = await Server.ErrorsAsync(HttpStatusCode.ExpectationFailed, "GET", Check);
        Assert.StartsWith("The service turned off the busy machine", errors[0], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("terminate")]
    [InlineData("reboot")]
    public async Task ByService_MustBeTrueOrFalse(string call)
    {
        var errors =
            await Server.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", $"/_emulator/node/{Nodes[0]}/{call}", """{"ByService": "yes"}""");

        Assert.Matches("^ByService: .*true or false", Assert.Single(errors));
    }

    [Theory]
    [InlineData("null", 60)]
    [InlineData("true", 60)]
    [InlineData("false", 0)]
    public async Task RebootWithoutATime_TakesAMinute_UnlessItIsTheTests(string byService, int seconds)
    {
        var agent = await Server.SendOkAsync("PUT", $"/_emulator/node/{Nodes[0]}/reboot", $$"""{"ByService": {{byService}}}""");

        var start = new ClockSettings().Start;
        Assert.Equal(start.AddSeconds(seconds), agent.TryGetProperty("JoinsAt", out var joins) ? joins.GetDateTimeOffset() : start);
    }

    [Fact]
    public async Task SilenceThatBeganInTheDrain_IsReported_WhenTheNodeGoesDown()
    {
        await PlayAsync("drain silence 5m");

        Assert.Contains("went down during its drain", (await SingleAsync("removed-while-running")).Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("terminate:true", 4, 4)]
    [InlineData("failed-drain terminate", 4, 4)]
    [InlineData("terminate:true 5m", 6, 4)]
    [InlineData("reboot:true 10s", 4, 4)]
    [InlineData("reboot:true 1m", 6, 4)]
    [InlineData("reboot:true 10s reboot:true 1m", 6, 4)]
    [InlineData("terminate:true clear", 4, 4)]
    [InlineData("terminate:true save 5m restore", 4, 4)]
    [InlineData("save terminate:true restore", 6, 4)]
    [InlineData("save terminate:true 5m restore-as-nomad", 4, 4)]
    [InlineData("terminate:false 5s", 6, 6)]
    [InlineData("terminate 5s", 4, 4)]
    [InlineData("silence terminate:true 5s", 6, 6)]
    public async Task Work_StopsAtOnce_IfTheServiceEndsItsMachine(string steps, int running, int lowest)
    {
        await PlayAsync(steps);

        var group = (await Server.SendOkAsync("GET", "/_emulator/history")).GetProperty("Groups")[0];
        Assert.Equal((running, lowest), (group.GetProperty("Running").GetInt32(), group.GetProperty("Lowest").GetInt32()));
    }

    [Theory]
    [InlineData("run-at-least?job=web&count=5")]
    [InlineData("below-at-most?job=web&time=10s")]
    public async Task FailedCheck_NamesTheEndOfTheMachine(string rule)
    {
        await PlayAsync("terminate:true 5m");

        var errors = await Server.ErrorsAsync(HttpStatusCode.ExpectationFailed, "GET", $"/_emulator/history/check/{rule}");

        Assert.Contains(errors, line => line.EndsWith(": turned-off", StringComparison.Ordinal));
    }

    [Fact]
    public async Task PurgeOfALivingNode_GetsTheAdviceToWait()
    {
        await PlayAsync("drain 5m purge");

        Assert.Contains("until the node is down or disconnected", Assert.Single(await HintsAsync()).Text, StringComparison.Ordinal);
    }

    private async Task PlayAsync(string steps, long? lostAfter = null)
    {
        var task = new { Name = "t", Driver = "docker", KillTimeout = 25_000_000_000, Config = new { kill_after = "20s" } };
        var disconnect = lostAfter is null ? null : new { LostAfter = lostAfter };
        var job = new { ID = "web", TaskGroups = new[] { new { Name = "g", Count = 6, Disconnect = disconnect, Tasks = new[] { task } } } };
        await Server.SendOkAsync("PUT", "/v1/jobs", JsonSerializer.Serialize(new { Job = job }));
        await AdvanceAsync("1m");
        foreach (var step in steps.Split(' '))
        {
            if (step.StartsWith("test-", StringComparison.Ordinal))
            {
                Server.Client.DefaultRequestHeaders.Add("X-Emulator-Unseen", "true");
            }

            var parts = step.Replace("test-", "", StringComparison.Ordinal).Split(':');
            await TakeAsync(parts[0], parts is [_, var byService] ? byService : "null");
            Server.Client.DefaultRequestHeaders.Remove("X-Emulator-Unseen");
        }
    }

    private Task TakeAsync(string step, string byService)
    {
        var (node, agent) = ($"/v1/node/{Nodes[0]}", $"/_emulator/node/{Nodes[0]}");
        return step switch
        {
            "drain" => Server.SendOkAsync("PUT", node + "/drain", """{"DrainSpec": {"Deadline": 0}}"""),
            "force" => Server.SendOkAsync("PUT", node + "/drain", """{"DrainSpec": {"Deadline": -1}}"""),
            "cancel" => Server.SendOkAsync("PUT", node + "/drain", """{"MarkEligible": true}"""),
            "cancel-ineligible" => Server.SendOkAsync("PUT", node + "/drain", """{"MarkEligible": false}"""),
            "failed-drain" => FailAsync(node + "/drain"),
            "cordon" => Server.SendOkAsync("PUT", node + "/eligibility", """{"Eligibility": "ineligible"}"""),
            "uncordon" => Server.SendOkAsync("PUT", node + "/eligibility", """{"Eligibility": "eligible"}"""),
            "stop-allocations" => StopAllocationsAsync(node),
            "purge" => Server.SendOkAsync("PUT", node + "/purge"),
            "silence" => Server.SendOkAsync("PUT", agent + "/silence", """{"Silent": true}"""),
            "hear" => Server.SendOkAsync("PUT", agent + "/silence", """{"Silent": false}"""),
            "remove" => Server.SendOkAsync("DELETE", agent),
            "scale-down" => Server.SendOkAsync("POST", "/_emulator/nodes/scale", """{"Count": 0}"""),
            "clear" => Server.SendOkAsync("DELETE", "/_emulator/history"),
            "terminate" => Server.SendOkAsync("PUT", agent + "/terminate", $$"""{"ByService": {{byService}}}"""),
            "restart" => RebootAsync("0s"),
            "reboot" => RebootAsync("15s"),
            "long-reboot" => RebootAsync("5m"),
            "save" => Server.SendOkAsync("PUT", "/_emulator/snapshots/saved"),
            "restore" => Server.SendOkAsync("POST", "/_emulator/snapshots/saved/restore"),
            "restore-as-nomad" => Server.SendOkAsync("POST", "/_emulator/snapshots/saved/restore", """{"AsNomad": true}"""),
            _ => AdvanceAsync(step),
        };

        Task RebootAsync(string time) =>
            Server.SendOkAsync("PUT", agent + "/reboot", $$"""{"JoinAfter": "{{time}}", "ByService": {{byService}}}""");
    }

    private async Task StopAllocationsAsync(string node)
    {
        foreach (var alloc in (await Server.SendOkAsync("GET", node + "/allocations")).EnumerateArray())
        {
            await Server.SendOkAsync("PUT", $"/v1/allocation/{alloc.GetProperty("ID").GetString()}/stop");
        }
    }

    private async Task FailAsync(string path)
    {
        using var body = new StringContent("""{"DrainSpec": {"Deadline": "1h"}}""");
        using var response = await Server.Client.PutAsync(new Uri(path, UriKind.Relative), body);
        Assert.False(response.IsSuccessStatusCode);
    }
}
