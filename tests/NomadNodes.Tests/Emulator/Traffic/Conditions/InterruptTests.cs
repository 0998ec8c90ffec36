using System.Net;
using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class InterruptTests
{
    [Fact]
    public async Task Interrupt_ClosesTheWatchesThatMatch()
    {
        await using var server = await TroubledServer.StartAsync();
        using var stream = await server.FollowAsync();
        using var nodes = await server.WatchRawAsync();
        using var pools = await server.WatchRawAsync("/v1/node/pools");

        Assert.Equal(1, await InterruptAsync(server, "?path=/v1/nodes"));
        await TroubledServer.AssertClosedAsync(nodes);
        Assert.Equal(["/v1/nodes 0 interrupted"], (await server.JournalAsync("?status=0")).Select(Line));

        Assert.Equal(2, await InterruptAsync(server));
        await TroubledServer.AssertClosedAsync(pools);
        await TroubledServer.AssertClosedAsync(stream);
        Assert.Equal(0, await InterruptAsync(server));
    }

    [Fact]
    public async Task Interrupt_SparesTheFixture_AndOtherClusters()
    {
        await using var server = await TroubledServer.StartAsync();
        await server.Control.SendOkAsync("POST", "/_emulator/clusters/other", "{}");
        using var unseen = await RawStream.OpenAsync(server.Port, "", "X-Emulator-Unseen: true");
        using var other = await RawStream.OpenAsync(server.Port, "", "X-Emulator-Cluster: other");

        Assert.Equal(0, await InterruptAsync(server));
    }

    [Theory]
    [InlineData(0, HttpStatusCode.Conflict)]
    [InlineData(1, HttpStatusCode.BadRequest)]
    public async Task Interrupt_FindsAWatchThatTheJournalDoesNotHave(int capacity, HttpStatusCode withWrongFilter)
    {
        await using var server = await TroubledServer.StartAsync(
            change: settings => settings with { Journal = settings.Journal with { Capacity = capacity } });
        using var watch = await server.WatchRawAsync();
        await server.GetAsync("/v1/jobs");

        await server.Control.ErrorsAsync(withWrongFilter, "POST", "/_emulator/requests/interrupt?status=x");

        Assert.Equal(1, await InterruptAsync(server, capacity == 0 ? "" : "?path=/v1/nodes"));
        await TroubledServer.AssertClosedAsync(watch);
    }

    [Fact]
    public async Task Journal_NamesTheConditionOfEachRequest()
    {
        await using var server = await TroubledServer.StartAsync();
        await server.Control.SendOkAsync("PUT", "/_emulator/snapshots/saved");
        await server.GetAsync("/v1/jobs");
        await server.SetAsync("""{"Follower": true, "Lagging": true}""");
        await server.GetAsync("/v1/jobs");
        var watch = await server.WatchAsync();
        await server.ElectAsync();
        await watch;
        await server.SetAsync("{}");
        await server.Control.SendOkAsync("POST", "/_emulator/snapshots/saved/restore", """{"AsNomad": true}""");
        await server.SendAsync("PUT", "/v1/node/pool/a", """{"Name": "a"}""");
        await server.GetAsync("/v1/jobs");

        var journal = await server.JournalAsync();
        Assert.Equal(
            [
                "/v1/jobs 200 ", "/v1/jobs 200 follower, lagging", "/v1/nodes 500 follower, lagging, election",
                "/v1/node/pool/a 200 restored", "/v1/jobs 200 ",
            ],
            journal.Select(Line));
        Assert.Equal("rpc error: EOF", journal[2].GetProperty("Error").GetString());
    }

    private static string Line(JsonElement entry) =>
        $"{entry.GetProperty("Path")} {entry.GetProperty("Status")} {entry.GetProperty("Condition")}";

    private static async Task<int> InterruptAsync(TroubledServer server, string query = "") =>
        (await server.Control.SendOkAsync("POST", "/_emulator/requests/interrupt" + query)).GetProperty("Interrupted").GetInt32();
}
