using System.Net;
using Microsoft.Extensions.Time.Testing;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class VirtualWaitTests
{
    [Fact]
    public async Task Wait_CountsAnAdvance_AfterTheJournalShowsTheRequest()
    {
        await using var server = await TestServer.StartAsync(
            settings => settings with { Clock = new ClockSettings { Mode = ClockMode.Manual, Waits = ClockWaits.Virtual } });
        using var client = new HttpClient { BaseAddress = server.Address };
        // The delay holds the request between the journal and its query.
        await PostAsync(client, "/_emulator/faults", """{"Path": "/v1/nodes", "Delay": "24h"}""");
        var blocked = client.GetStringAsync("/v1/nodes?index=999&wait=5m");
        await client.GetStringAsync("/_emulator/requests/wait?pending=true");

        await PostAsync(client, "/_emulator/clock/advance", """{"By": "10m"}""");
        (await client.DeleteAsync("/_emulator/faults")).EnsureSuccessStatusCode();

        Assert.Equal("[]", await blocked.WaitAsync(Timeouts.Long));
    }

    [Theory]
    [InlineData("2s", 10)]
    [InlineData("32s", 35)]
    public async Task RealTimeAfter_EndsAWait_OnlyWhileTheClockStandsStill(string wait, int seconds)
    {
        var real = new FakeTimeProvider();
        await using var server = await TestServer.StartAsync(
            settings => settings with { Clock = new ClockSettings { Mode = ClockMode.Manual } }, real);
        await server.SendOkAsync("PUT", "/_emulator/clock", """{"Waits": "virtual", "RealTimeAfter": "10s"}""");
        var blocked = server.SendAsync("GET", $"/v1/nodes?index=999&wait={wait}");

        for (var round = 0; round < 3; round++)
        {
            await server.SendOkAsync("GET", "/_emulator/requests/watchers");
            await server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "1ms"}""");
            PassRealTime(seconds - 4);
        }

        await server.SendOkAsync("GET", "/_emulator/requests/watchers");
        PassRealTime(6);
        Assert.Equal((HttpStatusCode.OK, "[]"), await blocked.WaitAsync(Timeouts.Long));

        // In one large advance, the timer would see the clock's move only at the end.
        void PassRealTime(int count)
        {
            for (var second = 0; second < count; second++)
            {
                real.Advance(TimeSpan.FromSeconds(1));
            }
        }
    }

    [Theory]
    [InlineData("16ms", 20)]
    [InlineData("320ms", 350)]
    public async Task RealTimeAfterOfZero_EndsAWait_AfterItsOwnLength(string wait, int milliseconds)
    {
        var real = new FakeTimeProvider();
        await using var server = await TestServer.StartAsync(
            settings => settings with { Clock = new ClockSettings { Mode = ClockMode.Manual } }, real);
        await server.SendOkAsync("PUT", "/_emulator/clock", """{"Waits": "virtual", "RealTimeAfter": "0s"}""");
        var blocked = server.SendAsync("GET", $"/v1/nodes?index=999&wait={wait}");
        await server.SendOkAsync("GET", "/_emulator/requests/watchers");

        for (var passed = 0; passed < milliseconds; passed += 10)
        {
            real.Advance(TimeSpan.FromMilliseconds(10));
        }

        Assert.Equal((HttpStatusCode.OK, "[]"), await blocked.WaitAsync(Timeouts.Long));
    }

    [Theory]
    [InlineData("""{"Waits": "virtual", "RealTimeAfter": "soon"}""", "RealTimeAfter: 'soon' is not a valid duration.")]
    [InlineData("""{"RealTimeAfter": "10s"}""", "RealTimeAfter: needs Waits")]
    public async Task RealTimeAfter_IsValidated(string body, string error)
    {
        await using var server = await TestServer.StartAsync();

        var errors = await server.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", "/_emulator/clock", body);

        Assert.StartsWith(error, Assert.Single(errors), StringComparison.Ordinal);
    }

    private static async Task PostAsync(HttpClient client, string path, string json)
    {
        using var body = new StringContent(json);
        (await client.PostAsync(path, body)).EnsureSuccessStatusCode();
    }
}
