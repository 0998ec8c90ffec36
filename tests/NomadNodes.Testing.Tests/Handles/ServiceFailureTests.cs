using NomadNodes.Settings;
using NomadNodes.Testing.Control;

namespace NomadNodes.Testing.Tests.Handles;

/// <summary>The exception of a clock run whose service has failed.</summary>
public sealed class ServiceFailureTests
{
    private const string Writes = "Writes that failed or have no response:";
    private const string Errors = "Reads that got an error:";
    private const string Unanswered = "Reads without a response:";
    private const string OneRequest = "The journal has recorded 1 request in all.";
    private const string NoEffect = ", and it has not taken effect so far";

    [Fact]
    public async Task FailureOfTheService_IsTheInnerException()
    {
        await using var nomad = await StartAsync();
        using var client = nomad.CreateClient();

        var error = await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.Clock.RunAsync(client.GetStringAsync("/v1/node/pool/a")));

        Assert.IsType<HttpRequestException>(error.InnerException);
        Assert.EndsWith("request 1: GET /v1/node/pool/a: 404 node pool not found", error.Message);
    }

    [Fact]
    public async Task Message_HasNoList_IfEachRequestHasSucceeded()
    {
        await using var nomad = await StartAsync();
        await SendAsync(nomad, "GET", "/v1/nodes");
        await SendAsync(nomad, "PUT", "/v1/node/pools");

        await ShouldListAsync(nomad, "The journal has recorded 2 requests in all.");
    }

    [Theory]
    [InlineData(false, false, $"500 Internal Server Error{NoEffect}")]
    [InlineData(false, true, "500 Internal Server Error, but it took effect")]
    [InlineData(true, false, $"no response{NoEffect}")]
    [InlineData(true, true, "no response, but it took effect")]
    public async Task Message_SaysWhetherAWriteTookEffect(bool drop, bool afterWrite, string ending)
    {
        await using var nomad = await StartAsync();
        var rule = new FaultRule { Path = "/v1/node/pools", AfterWrite = afterWrite };
        await nomad.Faults.AddAsync(drop ? rule with { Drop = true } : rule with { Status = 500 });

        await Record.ExceptionAsync(() => SendAsync(nomad, "PUT", "/v1/node/pools"));

        await ShouldListAsync(nomad, OneRequest, Writes, $"  request 1: PUT /v1/node/pools: {ending}");
    }

    [Theory]
    [InlineData("PUT", Writes, NoEffect)]
    [InlineData("GET", Unanswered, "")]
    public async Task Message_ListsADelayedRequest_BeforeTheServerNoticesItsEnd(string method, string title, string effect)
    {
        await using var nomad = await StartAsync();
        await nomad.Faults.AddAsync(new FaultRule { Path = "/v1/node/pools", Delay = TimeSpan.FromHours(1) });
        _ = SendAsync(nomad, method, "/v1/node/pools");
        await nomad.Requests.WaitForAsync(method, "/v1/node/pools");

        await ShouldListAsync(nomad, OneRequest, title, $"  request 1: {method} /v1/node/pools: waiting for the response{effect}");
    }

    [Theory]
    [InlineData("GET", "/v1/nodes")]
    [InlineData("POST", "/v1/jobs/statuses")]
    public async Task Message_ListsEachKind_AndOnlyTheLastOfMany(string method, string path)
    {
        await using var nomad = await StartAsync();
        await nomad.Faults.AddAsync(new FaultRule { Path = "/v1/node/pools", Status = 500, AfterWrite = true });
        await SendAsync(nomad, "PUT", "/v1/node/pools");
        _ = SendAsync(nomad, method, $"{path}?index=1000");
        await nomad.Requests.WaitForAsync("WATCH", path);
        await CloseWatchAsync(nomad);
        for (var read = 0; read < 7; read++)
        {
            await SendAsync(nomad, "GET", "/v1/node/pool/b");
        }

        await ShouldListAsync(nomad, [
            "The journal has recorded 10 requests in all.",
            Writes,
            "  request 1: PUT /v1/node/pools: 500 Internal Server Error, but it took effect",
            "Reads that got an error (the last 5 of 7):",
            .. Enumerable.Range(6, 5).Select(number => $"  request {number}: GET /v1/node/pool/b: 404 node pool not found"),
            Unanswered,
            $"  request 2: {method} {path}?index=1000: waiting for the response",
            "  request 3: GET /v1/jobs?index=1000: no response"]);
    }

    [Fact]
    public async Task Message_CountsTheRequestsThatTheJournalHasDropped()
    {
        await using var nomad = await StartAsync(new JournalSettings { Capacity = 1 });
        await SendAsync(nomad, "GET", "/v1/node/pool/a");
        await SendAsync(nomad, "GET", "/v1/node/pool/b");

        await ShouldListAsync(
            nomad,
            "The journal has recorded 2 requests in all, and has kept the last 1.",
            Errors,
            "  request 2: GET /v1/node/pool/b: 404 node pool not found");
    }

    [Fact]
    public async Task FailedService_IsReported_AlsoWithoutAJournal()
    {
        await using var nomad = await StartAsync(new JournalSettings { Capacity = 0 });

        await ShouldListAsync(nomad);
    }

    [Theory]
    [InlineData(typeof(TaskCanceledException))]
    [InlineData(typeof(OperationCanceledException))]
    public async Task CancelledService_GivesTheSameKindOfCancellation_WithTheLists(Type type)
    {
        await using var nomad = await StartAsync();
        await CloseWatchAsync(nomad);
        var token = new CancellationToken(canceled: true);
        var cause = (Exception)Activator.CreateInstance(type, "too late", new TimeoutException(), token)!;

        var error = (OperationCanceledException)await Assert.ThrowsAsync(type, () => nomad.Clock.RunAsync(ThrowAsync(cause)));

        Assert.Equal(
            ["The service was cancelled: too late", OneRequest, Unanswered, "  request 1: GET /v1/jobs?index=1000: no response"],
            error.Message.Split(Environment.NewLine));
        Assert.Same(cause, error.InnerException);
        Assert.Equal(token, error.CancellationToken);
        Assert.EndsWith($"The exception is {ExceptionText.TypeAndPlace(cause)}.", ExceptionText.Of(error));
    }

    private static Task<NomadServer> StartAsync(JournalSettings? journal = null) => NomadServer.StartAsync(o =>
    {
        o.Clock = ClockMode.Manual;
        o.Adjust = settings => settings with { Journal = journal ?? settings.Journal };
    });

    private static async Task ThrowAsync(Exception error)
    {
        await Task.Yield();
        throw error;
    }

    private static async Task SendAsync(NomadServer nomad, string method, string path, CancellationToken stop = default)
    {
        using var client = nomad.CreateClient();
        using var request = new HttpRequestMessage(new HttpMethod(method), path);
        request.Content = method is "PUT" ? JsonContent.Create(new { Name = "a" }) : null;
        using var response = await client.SendAsync(request, stop);
    }

    private static async Task CloseWatchAsync(NomadServer nomad)
    {
        using var stop = new CancellationTokenSource();
        var watch = SendAsync(nomad, "GET", "/v1/jobs?index=1000", stop.Token);
        await nomad.Requests.WaitForAsync("WATCH", "/v1/jobs");
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => watch);
        await nomad.Requests.WaitForAsync(new RequestFilter { Status = 0 });
    }

    private static async Task ShouldListAsync(NomadServer nomad, params string[] lines)
    {
        var service = Task.FromException(new InvalidOperationException("broken"));
        var error = await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.Clock.RunAsync(service));
        Assert.Equal(["The service has failed: broken", .. lines], error.Message.Split(Environment.NewLine));
    }
}
