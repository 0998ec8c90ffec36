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

    private static async Task PostAsync(HttpClient client, string path, string json)
    {
        using var body = new StringContent(json);
        (await client.PostAsync(path, body)).EnsureSuccessStatusCode();
    }
}
