using System.Text.Json;

namespace NomadNodes.Tests.Emulator;

/// <summary>A job runs on the first node. The other nodes are ineligible until the step <c>spare</c>.</summary>
public sealed class DisconnectedWorkTests() : WarningTest(useJobTimes: true)
{
    private const long Minute = 60_000_000_000;

    [Theory]
    [InlineData("service", "drain silence 2m", "terminate")]
    [InlineData("service", "drain silence 2m", "reboot")]
    [InlineData("service", "silence 2m", "purge")]
    [InlineData("service", "drain silence 20m", "terminate")]
    [InlineData("service", "drain silence 20m save restore", "terminate")]
    [InlineData("service", "drain silence 20m save restore-as-nomad", "terminate")]
    [InlineData("service", "spare silence 5m hear 5m no-spare silence 5m", "purge")]
    [InlineData("service", "pause-scheduler silence 2m", "purge")]
    [InlineData("unreplaced", "spare drain silence 5m", "terminate")]
    [InlineData("batch", "spare drain silence 5m", "terminate")]
    [InlineData("batch", "spare drain silence 20m", "terminate")]
    public async Task EndOfTheOnlyCopy_IsReported(string job, string disconnection, string end)
    {
        await PlayAsync(job, disconnection, end);

        var warning = Assert.Single(await WarningsAsync(), warning => warning.Kind != "forced-drain");
        Assert.Equal("removed-while-running", warning.Kind);
        Assert.Contains("are unknown, but can still run", warning.Text, StringComparison.Ordinal);
        Assert.Empty(await HintsAsync());
    }

    [Theory]
    [InlineData("service", "spare drain silence 5m", "terminate purge")]
    [InlineData("service", "spare drain silence 5m", "reboot")]
    [InlineData("service", "spare silence 5m", "purge")]
    [InlineData("service", "drain silence 2m spare 5m", "terminate purge")]
    [InlineData("service", "drain silence 2m", "stop terminate purge")]
    [InlineData("service", "drain silence 2m cancel", "terminate purge")]
    [InlineData("unreplaced", "silence 5m", "terminate purge")]
    [InlineData("unreplaced", "silence 5m", "reboot")]
    [InlineData("unreplaced", "silence 2m drain 5m", "terminate purge")]
    [InlineData("unreplaced", "drain crash 5m", "terminate purge")]
    [InlineData("unreplaced", "crash 5m", "purge")]
    [InlineData("batch", "silence 2m drain 20m", "terminate purge")]
    [InlineData("batch", "drain silence 20m", "2h terminate purge")]
    public async Task OtherEnd_HasNoWarningAndNoHint(string job, string disconnection, string end)
    {
        await PlayAsync(job, disconnection, end);

        Assert.Empty(await WarningsAsync());
        Assert.Empty(await HintsAsync());
    }

    private async Task PlayAsync(string kind, string disconnection, string end)
    {
        var task = new { Name = "t", Driver = "docker", Config = new { run_for = "24h" } };
        var disconnect = new { LostAfter = 60 * Minute, Replace = kind != "unreplaced", Reconcile = "keep_original" };
        var group = new { Name = "g", Count = 4, Disconnect = disconnect, Tasks = new[] { task } };
        var job = new { ID = "web", Type = kind == "batch" ? "batch" : "service", TaskGroups = new[] { group } };
        await TakeAsync("no-spare");
        await Server.SendOkAsync("PUT", "/v1/jobs", JsonSerializer.Serialize(new { Job = job }));
        await TakeAllAsync($"1m {disconnection}");
        Assert.Equal("disconnected", (await Server.ReadNodeAsync(Nodes[0])).GetProperty("Status").GetString());
        await TakeAllAsync(end);
    }

    private async Task TakeAllAsync(string steps)
    {
        foreach (var step in steps.Split(' '))
        {
            await TakeAsync(step);
        }
    }

    private Task TakeAsync(string step)
    {
        var (node, agent) = ($"/v1/node/{Nodes[0]}", $"/_emulator/node/{Nodes[0]}");
        return step switch
        {
            "drain" => Server.SendOkAsync("PUT", node + "/drain", $$$"""{"DrainSpec": {"Deadline": {{{15 * Minute}}}}}"""),
            "cancel" => Server.SendOkAsync("PUT", node + "/drain", """{"MarkEligible": true}"""),
            "purge" => Server.SendOkAsync("PUT", node + "/purge"),
            "stop" => Server.SendOkAsync("DELETE", "/v1/job/web"),
            "spare" => SetOthersAsync("eligible"),
            "no-spare" => SetOthersAsync("ineligible"),
            "pause-scheduler" => Server.SendOkAsync("PUT", "/v1/operator/scheduler/configuration", """{"PauseEvalBroker": true}"""),
            "silence" => Server.SendOkAsync("PUT", agent + "/silence", """{"Silent": true}"""),
            "hear" => Server.SendOkAsync("PUT", agent + "/silence", """{"Silent": false}"""),
            "crash" => Server.SendOkAsync("PUT", agent + "/terminate", """{"ByService": false}"""),
            "terminate" => Server.SendOkAsync("PUT", agent + "/terminate", """{"ByService": true}"""),
            "reboot" => Server.SendOkAsync("PUT", agent + "/reboot", """{"ByService": true, "JoinAfter": "2m"}"""),
            "save" => Server.SendOkAsync("PUT", "/_emulator/snapshots/saved"),
            "restore" => Server.SendOkAsync("POST", "/_emulator/snapshots/saved/restore"),
            "restore-as-nomad" => Server.SendOkAsync("POST", "/_emulator/snapshots/saved/restore", """{"AsNomad": true}"""),
            _ => AdvanceAsync(step),
        };
    }

    private async Task SetOthersAsync(string eligibility)
    {
        // The requests of the test must not cause the hint about nodes that are left ineligible.
        Server.Client.DefaultRequestHeaders.Add("X-Emulator-Unseen", "true");
        foreach (var id in Nodes.Skip(1))
        {
            await Server.SendOkAsync("PUT", $"/v1/node/{id}/eligibility", $$"""{"Eligibility": "{{eligibility}}"}""");
        }

        Server.Client.DefaultRequestHeaders.Remove("X-Emulator-Unseen");
    }
}
