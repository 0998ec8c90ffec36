using System.Net;
using System.Text.Json;
using Microsoft.Extensions.Time.Testing;
using NomadNodes.Emulator.Journal;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>Waits for requests, with a real time that only the test advances.</summary>
public sealed class RequestsWaitTests : IAsyncLifetime
{
    private readonly FakeTimeProvider _time = new(TestTime.Start);
    private readonly TestServer _server;

    public RequestsWaitTests() => _server = new TestServer(settings => settings, _time);

    public ValueTask InitializeAsync() => _server.InitializeAsync();

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task Wait_EndsAtOnce_IfTheRequestsAreThere()
    {
        await _server.SendAsync("GET", "/v1/nodes");
        await _server.SendAsync("GET", "/v1/nodes");

        var response = await _server.SendOkAsync("GET", "/_emulator/requests/wait?count=2&path=/v1/nodes");

        Assert.Equal(2, response.GetProperty("Requests").GetArrayLength());
    }

    [Fact]
    public async Task Wait_EndsWhenTheRequestsCome()
    {
        var wait = await WaitAsync("?count=2&method=PUT&path=/v1/node/*&status=200&pointer=/Name&equals=gpu");
        await _server.SendAsync("PUT", "/v1/node/pools", """{"Name": "gpu"}""");
        await _server.SendAsync("PUT", "/v1/node/pools", """{"Name": "cpu"}""");
        Assert.False(wait.IsCompleted);

        await _server.SendAsync("PUT", "/v1/node/pools", """{"Name": "gpu"}""");

        Assert.Equal(
            [1, 3],
            (await wait.WaitAsync(Timeouts.Long))
                .GetProperty("Requests")
                .EnumerateArray()
                .Select(request => request.GetProperty("Sequence").GetInt32()));
    }

    [Fact]
    public async Task BlockingQuery_HasNoStatusAndNoIndex_IfItsClientLeaves()
    {
        using var gone = new CancellationTokenSource();
        var response = _server.Client.GetAsync("/v1/nodes?index=1000", gone.Token);
        await _server.SendOkAsync("GET", "/_emulator/requests/wait?pending=true");

        await gone.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => response);
        var ended = (await _server.SendOkAsync("GET", "/_emulator/requests/wait?pending=false")).GetProperty("Requests")[0];
        Assert.Equal(0, ended.GetProperty("Status").GetInt32());
        Assert.Equal(JsonValueKind.Null, ended.GetProperty("Index").ValueKind);
    }

    [Fact]
    public async Task Wait_EndsWithALongPollThatArrives()
    {
        await _server.RegisterAsync();
        var wait = await WaitAsync("?pending=true&path=/v1/nodes");

        await BlockedReader.StartAsync(_server, "/v1/nodes", _server.Index);

        Assert.Equal(1, (await wait.WaitAsync(Timeouts.Long)).GetProperty("Requests").GetArrayLength());
        await _server.SendOkAsync("POST", "/_emulator/reset");
    }

    [Fact]
    public async Task Wait_ReportsWhatThereWas_IfItsTimeIsOver()
    {
        await _server.SendAsync("GET", "/v1/nodes?per_page=1");
        await _server.SendAsync("GET", "/v1/no/such/path");
        var wait = ErrorsAsync(HttpStatusCode.RequestTimeout, "?count=3&timeout=5s");

        // Whenever the wait has begun.
        await Timeouts.WaitUntilAsync(() =>
        {
            _time.Advance(TimeSpan.FromSeconds(5));
            return wait.IsCompleted;
        });

        Assert.Equal(
            [
                "2 of 3 requests that match arrived within 5s. The journal contains 2 requests:",
                "1: GET /v1/nodes?per_page=1: 200",
                "2: GET /v1/no/such/path: 404",
            ],
            await wait);
    }

    [Fact]
    public async Task Wait_ReportsTheNearest_IfThereWereMany()
    {
        for (var i = 0; i < 15; i++)
        {
            await _server.SendAsync("GET", "/v1/regions");
        }

        var errors = await ErrorsAsync(HttpStatusCode.RequestTimeout, "?path=/v1/nodes&timeout=0s");

        Assert.Equal("0 of 1 requests that match arrived within 0s. The journal contains 15 requests; the nearest 10:", errors[0]);
        Assert.Equal(["6: GET /v1/regions: 200 (another path)", "15: GET /v1/regions: 200 (another path)"], [errors[1], errors[^1]]);
    }

    [Fact]
    public async Task Wait_ReportsThatThereWasNothing() =>
        Assert.Equal(
            ["0 of 1 requests that match arrived within 0s. The journal contains 0 requests."],
            await ErrorsAsync(HttpStatusCode.RequestTimeout, "?timeout=0s"));

    [Fact]
    public async Task Wait_EndsWithTheServer()
    {
        var wait = ErrorsAsync(HttpStatusCode.ServiceUnavailable, "?timeout=1h");
        await WaitersAsync();

        await _server.App.DisposeAsync().AsTask().WaitAsync(Timeouts.Long);

        Assert.Equal(["The server is stopping."], await wait.WaitAsync(Timeouts.Long));
    }

    [Fact]
    public async Task Wait_GoesOn_OverAReset()
    {
        var wait = await WaitAsync("?path=/v1/nodes");
        await _server.SendOkAsync("POST", "/_emulator/reset");
        Assert.False(wait.IsCompleted);

        await _server.SendAsync("GET", "/v1/nodes");

        Assert.Equal(1, (await wait.WaitAsync(Timeouts.Long)).GetProperty("Requests").GetArrayLength());
    }

    [Theory]
    [InlineData("?count=0", "count: '0' is not a whole number between 1 and 10000.")]
    [InlineData("?count=10001", "count: '10001' is not a whole number between 1 and 10000.")]
    [InlineData("?timeout=2h", "timeout: '2h' is not a valid duration. Use 0s to 1h, such as 500ms or 30s.")]
    [InlineData("?timeout=5", "timeout: '5' is not a valid duration. Use 0s to 1h, such as 500ms or 30s.")]
    [InlineData("?status=600", "status: '600' is not a whole number between 0 and 599.")]
    [InlineData("?status=ok", "status: 'ok' is not a whole number between 0 and 599.")]
    [InlineData("?pending=maybe", "pending: 'maybe' is not true or false.")]
    [InlineData("?pending", "pending: is empty. Give it a value or leave it out.")]
    [InlineData("?pointer=Node", "pointer: 'Node' is not a valid JSON pointer. Use a form such as /Node/ID or /Nodes/0/Name.")]
    [InlineData("?method=&path=", "method: is empty. Give it a value or leave it out.", "path: is empty. Give it a value or leave it out.")]
    [InlineData("?equals=5", "equals: needs a pointer. Add pointer=/Some/Field.")]
    [InlineData(
        "?path=v1", "path: 'v1' is not a valid path. It lacks its first slash. Use a form such as /v1/node/:id/drain or /v1/node/*.")]
    [InlineData(
        "?path=/v1/nodes%3Findex=1",
        "path: '/v1/nodes?index=1' is not a valid path. It has a query. Use a form such as /v1/node/:id/drain or /v1/node/*.")]
    [InlineData("?method=GET&method=PUT", "method: occurs 2 times. Send it once.")]
    public async Task Wait_IsRejected_IfItsParametersDoNotFit(string query, params string[] errors) =>
        Assert.Equal(errors, await ErrorsAsync(HttpStatusCode.BadRequest, query));

    [Fact]
    public async Task List_IsRejected_IfItsParametersDoNotFit() =>
        Assert.Equal(
            [
                "count: is not a known parameter. The parameters are "
                    + "method, path, route, query, headers, status, token, pointer, equals, after, pending.",
            ],
            await _server.ErrorsAsync(HttpStatusCode.BadRequest, "GET", "/_emulator/requests?count=1"));

    [Fact]
    public async Task Clear_IsRejected_IfItNamesSome()
    {
        await _server.SendAsync("GET", "/v1/nodes");

        Assert.Equal(
            ["method: is not a known parameter. This call has no parameters."],
            await _server.ErrorsAsync(HttpStatusCode.BadRequest, "DELETE", "/_emulator/requests?method=PUT"));
        Assert.Equal(1, (await _server.SendOkAsync("GET", "/_emulator/requests")).GetProperty("Requests").GetArrayLength());
    }

    private Task<string[]> ErrorsAsync(HttpStatusCode expected, string query) =>
        _server.ErrorsAsync(expected, "GET", "/_emulator/requests/wait" + query);

    /// <summary>A wait that has begun.</summary>
    private async Task<Task<JsonElement>> WaitAsync(string query)
    {
        var wait = _server.SendOkAsync("GET", "/_emulator/requests/wait" + query);
        await WaitersAsync();
        return wait;
    }

    private Task WaitersAsync() => Timeouts.WaitUntilAsync(() => _server.App.Cluster.Get<RequestJournal>().HasWaiters);
}
