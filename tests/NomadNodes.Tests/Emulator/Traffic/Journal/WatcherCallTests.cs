using System.Net;
using NomadNodes.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>GET /_emulator/requests/watchers.</summary>
public sealed class WatcherCallTests : ServerTest
{
    private const string Path = "/_emulator/requests/watchers";

    [Fact]
    public async Task Watchers_AreListed_WithoutTheirSecrets()
    {
        await Server.RegisterAsync();
        var reader = await BlockedReader.StartAsync(Server, "/v1/nodes?token=5eed0009-0000-4000-8000-000000000009", Server.Index);

        var response = await Server.SendOkAsync("GET", $"{Path}?path=/v1/*&timeout=30s");

        Assert.Equal(
            $$"""{"Watchers":[{"Path":"/v1/nodes","Query":"token=redacted&index={{Server.Index}}&wait=300s"}]}""",
            response.GetRawText());
        await Server.SendOkAsync("POST", "/_emulator/reset");
        await reader.Response;
    }

    [Theory]
    [InlineData("/v1/services")]
    [InlineData("/v1/service/web")]
    [InlineData("/v1/job/web/services")]
    [InlineData("/v1/job/web/versions")]
    [InlineData("/v1/job/web/scale")]
    [InlineData("/v1/jobs/statuses")]
    [InlineData("/v1/scaling/policies")]
    [InlineData("/v1/scaling/policy/" + TestServer.OtherId)]
    public async Task Watchers_IncludeTheReadersOfServicesAndJobs(string path)
    {
        var watch = Server.SendAsync("GET", path + "?index=1000");

        var seen = await Server.SendOkAsync("GET", Path);

        Assert.Equal(path, Assert.Single(seen.GetProperty("Watchers").EnumerateArray()).GetProperty("Path").GetString());
        Assert.Equal(1, Server.Cluster.Get<BlockedReaders>().CountResting());
        await Server.SendOkAsync("POST", "/_emulator/reset");
        await watch;
    }

    [Fact]
    public async Task Wait_Ends_WhenAWatcherArrives()
    {
        var wait = Server.SendOkAsync("GET", $"{Path}?timeout=1h");
        await Timeouts.WaitUntilAsync(() => Server.Cluster.Get<BlockedReaders>().IsWaitingForReaders);

        var watch = Server.SendAsync("GET", "/v1/nodes?index=1000");

        Assert.Single((await wait.WaitAsync(Timeouts.Long)).GetProperty("Watchers").EnumerateArray());
        await Server.SendOkAsync("POST", "/_emulator/reset");
        await watch;
    }

    [Fact]
    public async Task Wait_ListsTheJournal_IfNoClientWatches()
    {
        await Server.SendAsync("GET", "/v1/nodes");

        Assert.Equal(
            [
                "0 of 2 clients had seen the present state and waited for changes within 1ms. The journal contains 1 request:",
                "1: GET /v1/nodes: 200",
            ],
            await Server.ErrorsAsync(HttpStatusCode.RequestTimeout, "GET", $"{Path}?count=2&timeout=1ms"));
    }

    [Fact]
    public async Task Wait_IsRejected_IfParametersAreWrong() => Assert.Equal(
        [
            "path: 'nodes' is not a valid path. It lacks its first slash. Use a form such as /v1/node/:id/drain or /v1/node/*.",
            "count: '0' is not a whole number between 1 and 1000000.",
            "timeout: '2d' is not a valid duration. Use 0s to 1h, such as 500ms or 30s.",
        ],
        await Server.ErrorsAsync(HttpStatusCode.BadRequest, "GET", $"{Path}?path=nodes&count=0&timeout=2d"));

    [Fact]
    public async Task Wait_Ends_WhenTheServerStops()
    {
        var server = await TestServer.StartAsync();
        using var client = new HttpClient { BaseAddress = server.App.Address };
        var wait = client.GetAsync(new Uri($"{Path}?path=/v1/nodes&timeout=1h", UriKind.Relative));
        await Timeouts.WaitUntilAsync(() => server.App.Cluster.Get<BlockedReaders>().IsWaitingForReaders);

        await server.DisposeAsync();

        using var response = await wait.WaitAsync(Timeouts.Long);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, response.StatusCode);
        Assert.Contains("The server is stopping.", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }
}
