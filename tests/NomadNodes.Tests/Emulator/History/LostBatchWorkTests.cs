using System.Net;
using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>A batch job runs for an hour on each of two nodes. The steps concern the node of its first allocation.</summary>
public sealed class LostBatchWorkTests
{
    [Theory]
    [InlineData("crash 10m")]
    [InlineData("crash 5m add 2h")]
    [InlineData("crash 10m stop")]
    [InlineData("crash purge-node 10m")]
    [InlineData("crash 45s cordon start 10m")]
    [InlineData("crash 45s gc 10m")]
    [InlineData("crash 45s scale:3 10m")]
    [InlineData("crash 45s save restore 10m")]
    [InlineData("crash 45s cordon start 5s save restore 10m")]
    [InlineData("no-reschedule crash 10m")]
    [InlineData("1.9 crash 10m")]
    public Task LostWork_IsMissing_WhileItWaits(string steps) => PlayAsync(steps, HttpStatusCode.ExpectationFailed);

    [Theory]
    [InlineData("2h")]
    [InlineData("add crash 3h")]
    [InlineData("crash 45s add 3h gc 1h")]
    [InlineData("crash 45s start 3h")]
    [InlineData("crash 45s add 30s save restore 3h")]
    [InlineData("save crash 45s restore 3h")]
    [InlineData("crash 45s stop 3h")]
    [InlineData("crash 45s stop 1m save restore 3h")]
    [InlineData("crash 45s purge-job 3h")]
    [InlineData("crash 45s scale:1 3h")]
    [InlineData("crash 45s scale:0 3h")]
    [InlineData("force 1m crash 3h")]
    [InlineData("scale:3 10m")]
    [InlineData("no-reschedule crash 45s add 3h")]
    [InlineData("1.9 crash 45s add 3h")]
    public Task Work_IsNotMissing_IfItIsReplacedOrNotNeeded(string steps) => PlayAsync(steps, HttpStatusCode.OK);

    private static async Task PlayAsync(string play, HttpStatusCode expected)
    {
        var steps = play.Split(' ');
        await using var server = await TestServer.StartAsync(settings => settings with
        {
            Clock = new ClockSettings { Mode = ClockMode.Manual },
            NomadVersion = steps[0] == "1.9" ? "1.9" : settings.NomadVersion,
        });
        var node = await RunJobAsync(server, mayReschedule: steps[0] != "no-reschedule");

        foreach (var step in steps.Where(step => step is not ("1.9" or "no-reschedule")))
        {
            await TakeAsync(server, node, step);
        }

        var check = await server.SendAsync("GET", "/_emulator/history/check/below-at-most?job=report&time=75s");
        Assert.True(check.Status == expected, check.Text);
        Assert.True(expected is HttpStatusCode.OK || check.Text.Contains("but it was for", StringComparison.Ordinal), check.Text);
    }

    private static async Task<string> RunJobAsync(TestServer server, bool mayReschedule)
    {
        var task = new { Name = "t", Driver = "docker", Config = new { run_for = "1h" } };
        var policy = mayReschedule ? null : new { Attempts = 0, Unlimited = false };
        var group = new { Name = "g", Count = 2, ReschedulePolicy = policy, Tasks = new[] { task } };
        var constraint = new { Operand = "distinct_hosts" };
        var job = new { ID = "report", Type = "batch", Constraints = new[] { constraint }, TaskGroups = new[] { group } };
        await server.SendOkAsync("POST", "/_emulator/nodes/scale", """{"Count": 2}""");
        await server.SendOkAsync("PUT", "/v1/jobs", JsonSerializer.Serialize(new { Job = job }));
        await TakeAsync(server, node: "", "1m");
        return (await server.SendOkAsync("GET", "/v1/allocations")).EnumerateArray()
            .Single(alloc => alloc.GetProperty("Name").GetString() == "report.g[0]")
            .GetProperty("NodeID")
            .GetString()!;
    }

    private static Task TakeAsync(TestServer server, string node, string step) => step.Split(':') switch
    {
        ["add"] => server.SendOkAsync("PUT", "/_emulator/nodes", """{"Nodes": [{"Status": "ready"}], "Fill": true}"""),
        ["crash"] => server.SendOkAsync("PUT", $"/_emulator/node/{node}/terminate", """{"ByService": false}"""),
        ["start"] => server.SendOkAsync("PUT", $"/_emulator/node/{node}/reboot", """{"ByService": false, "JoinAfter": "0s"}"""),
        ["cordon"] => server.SendOkAsync("PUT", $"/v1/node/{node}/eligibility", """{"Eligibility": "ineligible"}"""),
        ["force"] => server.SendOkAsync("PUT", $"/v1/node/{node}/drain", """{"DrainSpec": {"Deadline": -1}}"""),
        ["purge-node"] => server.SendOkAsync("PUT", $"/v1/node/{node}/purge"),
        ["stop"] => server.SendOkAsync("DELETE", "/v1/job/report"),
        ["purge-job"] => server.SendOkAsync("DELETE", "/v1/job/report?purge=true"),
        ["scale", var count] => server.SendOkAsync("PUT", "/v1/job/report/scale", $$"""{"Target": {"Group": "g"}, "Count": {{count}}}"""),
        ["gc"] => server.SendAsync("PUT", "/v1/system/gc"),
        ["save"] => server.SendOkAsync("PUT", "/_emulator/snapshots/saved"),
        ["restore"] => server.SendOkAsync("POST", "/_emulator/snapshots/saved/restore"),
        _ => server.SendOkAsync("POST", "/_emulator/clock/advance", $$"""{"By": "{{step}}"}"""),
    };
}
