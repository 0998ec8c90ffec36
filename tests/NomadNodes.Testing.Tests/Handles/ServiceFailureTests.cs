using System.Net.Http.Json;
using NomadNodes.Settings;
using NomadNodes.Testing.Tests.Support;

namespace NomadNodes.Testing.Tests.Handles;

/// <summary>The exception of a clock run whose service has failed.</summary>
public sealed class ServiceFailureTests
{
    [Fact]
    public async Task FailureOfTheService_IsTheInnerException()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var client = nomad.CreateClient();

        var error = await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.Clock.RunAsync(client.GetStringAsync("/v1/node/pool/a")));

        Assert.IsType<HttpRequestException>(error.InnerException);
        Assert.EndsWith("It gave up after the request 1: GET /v1/node/pool/a: 404 node pool not found", error.Message);
    }

    [Fact]
    public async Task FailureOfTheService_NamesAnEarlierRequestThatFailed()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var client = nomad.CreateClient();
        var service = client.GetStringAsync("/v1/node/pool/a");
        await Task.WhenAny(service);
        await client.GetStringAsync("/v1/nodes");

        var error = await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.Clock.RunAsync(service));

        Assert.EndsWith("The last request that failed was 1: GET /v1/node/pool/a: 404 node pool not found", error.Message);
    }

    [Theory]
    [InlineData(false, false, ": 500 Internal Server Error")]
    [InlineData(false, true, ": 500 Internal Server Error, but it took effect")]
    [InlineData(true, false, ": no response")]
    [InlineData(true, true, ": no response, but it took effect")]
    public async Task FailureOfTheService_SaysWhetherItsWriteTookEffect(bool drop, bool afterWrite, string ending)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var client = nomad.CreateClient();
        var rule = new FaultRule { Path = "/v1/node/pools", AfterWrite = afterWrite };
        await nomad.Faults.AddAsync(drop ? rule with { Drop = true } : rule with { Status = 500 });

        var error = await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.Clock.RunAsync(CreatePoolAsync()));

        Assert.EndsWith($"It gave up after the request 1: PUT /v1/node/pools{ending}", error.Message);

        async Task CreatePoolAsync() => (await client.PutAsJsonAsync("/v1/node/pools", new { Name = "a" })).EnsureSuccessStatusCode();
    }

    [Fact]
    public async Task FailureOfTheService_NamesTheEffect_AlsoIfTheJournalKeepsOneRequest()
    {
        await using var nomad = await NomadServer.StartAsync(o =>
        {
            o.Clock = ClockMode.Manual;
            o.Adjust = settings => settings with { Journal = new JournalSettings { Capacity = 1 } };
        });
        using var client = nomad.CreateClient();
        await nomad.Faults.AddAsync(new FaultRule { Path = "/v1/node/pools", Status = 500, AfterWrite = true });
        using var response = await client.PutAsJsonAsync("/v1/node/pools", new { Name = "a" });

        Assert.EndsWith(", but it took effect", await DescribeFailureAsync(nomad));
    }

    [Theory]
    [InlineData("GET", "/v1/nodes")]
    [InlineData("POST", "/v1/jobs/statuses")]
    public async Task FailureOfTheService_NamesItsFailedWriteLast_IfItHasClosedAWatch(string method, string path)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var client = nomad.CreateClient();
        await nomad.Faults.AddAsync(new FaultRule { Path = "/v1/node/pools", Status = 500, AfterWrite = true });
        using var response = await client.PutAsJsonAsync("/v1/node/pools", new { Name = "a" });
        await WaitForEndAsync(nomad, status: 500);

        await OpenAndCloseWatchAsync(nomad, method, path);

        await ShouldNameAsync(
            nomad,
            $"It stopped waiting for the request 2: {method} {path}?index=1000: no response",
            "The last request that failed was 1: PUT /v1/node/pools: 500 Internal Server Error, but it took effect");
    }

    [Fact]
    public async Task FailureOfTheService_NamesAReadThatItHasClosed()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);

        await OpenAndCloseWatchAsync(nomad);

        await ShouldNameAsync(nomad, "It stopped waiting for the request 1: GET /v1/nodes?index=1000: no response");
    }

    [Fact]
    public async Task FailureOfTheService_NamesAClosedRead_ThatFollowsAnError()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);

        await ReadMissingPoolAsync(nomad);
        await OpenAndCloseWatchAsync(nomad);

        await ShouldNameAsync(
            nomad,
            "It stopped waiting for the request 2: GET /v1/nodes?index=1000: no response",
            "The last request that failed was 1: GET /v1/node/pool/a: 404 node pool not found");
    }

    [Fact]
    public async Task FailureOfTheService_NamesAClosedRead_ThatOutlastsAnError()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);

        await OpenAndCloseWatchAsync(nomad, whileOpen: () => ReadMissingPoolAsync(nomad));

        await ShouldNameAsync(
            nomad,
            "It stopped waiting for the request 1: GET /v1/nodes?index=1000: no response",
            "It gave up after the request 2: GET /v1/node/pool/a: 404 node pool not found");
    }

    [Fact]
    public async Task FailureOfTheService_OmitsAClosedRead_ThatEndedBeforeAnError()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);

        await OpenAndCloseWatchAsync(nomad);
        await ReadMissingPoolAsync(nomad);

        await ShouldNameAsync(nomad, "It gave up after the request 2: GET /v1/node/pool/a: 404 node pool not found");
    }

    [Fact]
    public async Task FailureOfTheService_OmitsAClosedRead_IfAnOlderWatchFailsLater()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var client = nomad.CreateClient();
        var path = $"/v1/node/pool/a?index={(await nomad.Pools.AddAsync("a")).ModifyIndex}";
        var watch = client.GetAsync(path);
        await nomad.Requests.WaitForAsync("WATCH", "/v1/node/pool/a");

        await OpenAndCloseWatchAsync(nomad);
        await nomad.Pools.RemoveAsync("a");
        using var response = await watch;
        await WaitForEndAsync(nomad, status: 404);

        await ShouldNameAsync(nomad, $"The last request that failed was 1: GET {path}: 404 node pool not found");
    }

    [Fact]
    public async Task TimeoutOfTheService_NamesItsRead_IfTheServerNoticesTheClosingLate()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var client = nomad.CreateClient();
        using var stop = new CancellationTokenSource();
        var watch = client.GetAsync("/v1/nodes?index=1000", stop.Token);
        await nomad.Requests.WaitForAsync("WATCH", "/v1/nodes");

        var message = DescribeFailureAsync(nomad, cause: new TaskCanceledException());
        // This report begins later and does not wait, so the first one has also seen the watch while it was open.
        await ShouldNameAsync(nomad);
        await stop.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => watch);
        Assert.EndsWith("It stopped waiting for the request 1: GET /v1/nodes?index=1000: no response", await message);
    }

    [Fact]
    public async Task TimeoutOfTheService_NamesNoWatchThatStaysOpen()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var client = nomad.CreateClient();
        _ = client.GetAsync("/v1/nodes?index=1000");
        await nomad.Requests.WaitForAsync("WATCH", "/v1/nodes");

        Assert.Equal("The service has failed: broken", await DescribeFailureAsync(nomad, cause: new TimeoutException()));
    }

    [Fact]
    public async Task FailureOfTheService_NamesAReadThatTheServerHasDropped()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var client = nomad.CreateClient();
        await nomad.Faults.AddAsync(new FaultRule { Path = "/v1/nodes", Drop = true });

        await Assert.ThrowsAsync<HttpRequestException>(() => client.GetStringAsync("/v1/nodes"));

        var last = (await nomad.Requests.ListAsync())[^1];
        await ShouldNameAsync(nomad, $"It gave up after the request {last.Sequence}: GET /v1/nodes: no response");
    }

    [Fact]
    public async Task FailedService_IsReported_AlsoWithoutAJournal()
    {
        await using var nomad = await NomadServer.StartAsync(o =>
        {
            o.Clock = ClockMode.Manual;
            o.Adjust = settings => settings with { Journal = new JournalSettings { Capacity = 0 } };
        });

        Assert.StartsWith("The service has failed: broken", await DescribeFailureAsync(nomad), StringComparison.Ordinal);
    }

    private static async Task OpenAndCloseWatchAsync(
        NomadServer nomad, string method = "GET", string path = "/v1/nodes", Func<Task>? whileOpen = null)
    {
        using var client = nomad.CreateClient();
        using var stop = new CancellationTokenSource();
        using var request = new HttpRequestMessage(new HttpMethod(method), $"{path}?index=1000");
        var watch = client.SendAsync(request, stop.Token);
        await nomad.Requests.WaitForAsync("WATCH", path);
        await (whileOpen?.Invoke() ?? Task.CompletedTask);

        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => watch);
        await WaitForEndAsync(nomad, status: 0);
    }

    private static async Task ReadMissingPoolAsync(NomadServer nomad)
    {
        using var client = nomad.CreateClient();
        using var response = await client.GetAsync("/v1/node/pool/a");
        await WaitForEndAsync(nomad, status: 404);
    }

    /// <summary>The journal has the status of a request a moment before its end, and the ends decide which failure is the last.</summary>
    private static async Task WaitForEndAsync(NomadServer nomad, int status)
    {
        using var limit = new CancellationTokenSource(Timeouts.TooLong);
        var filter = new RequestFilter { Status = status };
        while (await nomad.Requests.WaitForAsync(filter, cancellationToken: limit.Token) is [{ Duration: null }])
        {
            await Task.Yield();
        }
    }

    private static async Task ShouldNameAsync(NomadServer nomad, params string[] lines)
    {
        var message = await DescribeFailureAsync(nomad);
        Assert.Equal(["The service has failed: broken", .. lines], message.Split(Environment.NewLine));
    }

    private static async Task<string> DescribeFailureAsync(NomadServer nomad, Exception? cause = null)
    {
        var service = Task.FromException(new InvalidOperationException("broken", cause));
        return (await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.Clock.RunAsync(service))).Message;
    }
}
