using System.Net;
using System.Text.Json;
using NomadNodes.Emulator.Clock;
using NomadNodes.Emulator.Explanations;
using NomadNodes.Emulator.Sweeps;
using NomadNodes.Emulator.Warnings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>The fields of a step that save Go's Bubble a call, or describe its service.</summary>
public sealed class StepsOfABubbleTests
{
    private const string Path = "/_emulator/clock/step";

    [Fact]
    public async Task AdvanceFirst_PassesEvents_AndTheLookFollowsIt()
    {
        await using var server = await TroubledServer.StartAsync();
        var start = (await LookAsync(server)).GetProperty("Now").GetDateTimeOffset();
        var sleep = server.Control.SendOkAsync("POST", "/_emulator/clock/sleep", """{"By": "1s"}""");
        await Timeouts.WaitUntilAsync(() => server.Control.Cluster.Get<Sleepers>().Count == 1);

        var step = await LookAsync(server, """, "AdvanceFirst": "1m" """);

        Assert.Equal(start.AddMinutes(1), step.GetProperty("Now").GetDateTimeOffset());
        Assert.Equal(0, step.GetProperty("Open").GetProperty("Count").GetInt32());
        await sleep;
    }

    [Theory]
    [InlineData("-1s", "AdvanceFirst: '-1s' is not a valid duration.")]
    [InlineData("90000h", "87840h")]
    public async Task WrongAdvanceFirst_IsRejected(string by, string expected)
    {
        await using var server = await TroubledServer.StartAsync();

        var errors = await server.Control.ErrorsAsync(HttpStatusCode.BadRequest, "POST", Path, $$"""{"AdvanceFirst": "{{by}}"}""");

        Assert.Contains(expected, Assert.Single(errors), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/_emulator/faults", """{"Election": true}""")]
    [InlineData("/_emulator/sweep", """{"Run": "GET /v1/nodes#1:error"}""")]
    public async Task FaultFree_EndsWithARuleOrAPlannedFailure(string path, string body)
    {
        await using var server = await TroubledServer.StartAsync();
        Assert.True((await LookAsync(server)).GetProperty("FaultFree").GetBoolean());

        await server.Control.SendOkAsync("PUT", path, body);

        Assert.False((await LookAsync(server)).GetProperty("FaultFree").GetBoolean());
    }

    [Fact]
    public async Task AllTimersFollow_CountsForASweep_UntilAReset()
    {
        await using var server = await TroubledServer.StartAsync();
        await LookAsync(server, """, "AllTimersFollow": true""");
        await LookAsync(server);
        await server.GetAsync("/v1/nodes");
        Assert.False(ViewOfSweep(server).MayOutrunTimers);

        await server.Control.SendOkAsync("POST", "/_emulator/reset");
        await server.GetAsync("/v1/nodes");

        Assert.True(ViewOfSweep(server).MayOutrunTimers);
    }

    private static Task<JsonElement> LookAsync(TroubledServer server, string more = "") =>
        server.Control.SendOkAsync(
            "POST", Path, $$"""{"By": "0s", "Pause": "0s", "Silence": "0s", "Timeout": "1m", "WaitForThreads": false{{more}}}""");

    private static SweepView ViewOfSweep(TroubledServer server)
    {
        var cluster = server.Control.Cluster;
        return cluster.Get<ServerSweep>().View([], depth: null, cluster.Get<RunStory>(), cluster.Get<WarningLists>());
    }
}
