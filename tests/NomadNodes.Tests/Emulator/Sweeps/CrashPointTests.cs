using System.Net;
using System.Text.Json;
using NomadNodes.Emulator.Sweeps;
using NomadNodes.Settings;

namespace NomadNodes.Tests.Emulator;

/// <summary>The crash of a cluster whose steps say that its service can restart, and the points that a fake declares.</summary>
public sealed class CrashPointTests : IAsyncLifetime
{
    private const string Point = "/_emulator/sweep/point";
    private const string Crash = "/_emulator/sweep/crash";

    private TroubledServer _server = null!;

    public async ValueTask InitializeAsync() =>
        _server = await TroubledServer.StartAsync(change: settings => settings with { Clock = new() { Mode = ClockMode.Manual } });

    public async ValueTask DisposeAsync() => await _server.DisposeAsync();

    [Fact]
    public async Task Point_OutsideASweep_DoesNothing()
    {
        Assert.False(await DeclareAsync("after the launch"));

        Assert.Empty((await ShowAsync()).Points);
        Assert.Equal(0, (await _server.Control.SendOkAsync("GET", "/_emulator/requests")).GetProperty("Requests").GetArrayLength());
    }

    [Fact]
    public async Task Point_GetsOneCrash_ForEachOfItsFirstTwoCalls()
    {
        await _server.Control.SendOkAsync("PUT", "/_emulator/sweep", "{}");
        for (var call = 0; call < 3; call++)
        {
            await DeclareAsync("launch: done");
        }

        Assert.Equal(
            ["POINT launch: done#1:crash-after", "POINT launch: done#2:crash-after"],
            (await ShowAsync()).Points.SelectMany(point => point.Runs));
    }

    [Fact]
    public async Task PlannedPoint_KeepsTheClock_UntilTheCrashIsCarriedOut()
    {
        await _server.Control.SendOkAsync("PUT", "/_emulator/sweep", """{"Run": "POINT after the launch#2:crash-after"}""");
        await StepAsync("""{"By": "0s", "Timeout": "0s", "CanRestart": true}""");
        Assert.False(await DeclareAsync("after the launch"));

        var second = DeclareAsync("after the launch");
        await _server.Control.SendOkAsync("GET", Crash);
        Assert.Equal((false, true), await StepAsync("""{"Timeout": "1h", "Silence": "0s"}"""));
        Assert.False(second.IsCompleted);

        await _server.Control.SendOkAsync("POST", Crash);
        Assert.True(await second);
        Assert.False((await StepAsync("""{"By": "0s", "Timeout": "0s"}""")).Crash);
        Assert.Equal("the point 'after the launch'", Assert.Single((await ShowAsync()).Injections).Request);
    }

    [Fact]
    public async Task CrashOfARestartableService_SparesOtherClusters()
    {
        await _server.Control.SendOkAsync("PUT", "/_emulator/sweep", """{"Run": "POINT here#1:crash-after"}""");
        await _server.Control.SendOkAsync("POST", "/_emulator/clusters/other");
        await StepAsync("""{"By": "0s", "Timeout": "0s", "CanRestart": true}""");
        var point = DeclareAsync("here");
        await _server.Control.SendOkAsync("GET", Crash);
        await _server.Control.SendOkAsync("POST", Crash);
        await point;

        using var request = new HttpRequestMessage(HttpMethod.Get, "/v1/nodes") { Headers = { { "X-Emulator-Cluster", "other" } } };
        using var response = await _server.Control.Client.SendAsync(request);

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        await Assert.ThrowsAsync<HttpRequestException>(() => _server.GetAsync("/v1/nodes"));
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("""{"Name": null}""")]
    [InlineData("""{"Name": "launch #1"}""")]
    [InlineData("""{"Name": "two\nlines"}""")]
    public async Task WrongName_IsRejected(string body) => Assert.StartsWith(
        "Name: ",
        Assert.Single(await _server.Control.ErrorsAsync(HttpStatusCode.BadRequest, "POST", Point, body)),
        StringComparison.Ordinal);

    [Fact]
    public async Task TooManyNames_AreRejected()
    {
        await _server.Control.SendOkAsync("PUT", "/_emulator/sweep", "{}");
        for (var number = 0; number < ServerSweep.MaxDeclaredNames; number++)
        {
            await DeclareAsync($"launch {number}");
        }

        var errors = await _server.Control.ErrorsAsync(HttpStatusCode.BadRequest, "POST", Point, """{"Name": "another"}""");

        Assert.Contains("Leave IDs and counts out of a name.", Assert.Single(errors), StringComparison.Ordinal);
        Assert.False(await DeclareAsync("launch 0"));
    }

    [Fact]
    public async Task OtherFailureAtAPoint_IsRejected() => Assert.Equal(
        ["Run: a declared point gets only crash-after."],
        await _server.Control.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", "/_emulator/sweep", """{"Run": "POINT here#1:lost"}"""));

    private async Task<bool> DeclareAsync(string name) =>
        (await _server.Control.SendOkAsync("POST", Point, JsonSerializer.Serialize(new { Name = name }))).GetProperty("Crash").GetBoolean();

    private async Task<(bool Waiting, bool Crash)> StepAsync(string body)
    {
        var step = await _server.Control.SendOkAsync("POST", "/_emulator/clock/step", body);
        return (step.GetProperty("Waiting").GetBoolean(), step.GetProperty("Crash").GetBoolean());
    }

    private async Task<SweepView> ShowAsync() =>
        (await _server.Control.SendOkAsync("GET", "/_emulator/sweep?failures=default,crash-before,crash-after")).Deserialize<SweepView>()!;
}
