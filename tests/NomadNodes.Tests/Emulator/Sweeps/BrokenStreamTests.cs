using System.Net;
using System.Text;
using System.Text.Json;
using NomadNodes.Emulator.Sweeps;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>The failures of a sweep that break an open event stream.</summary>
public sealed class BrokenStreamTests : IAsyncLifetime
{
    private const string Point = "WATCH /v1/event/stream#1";
    private const string Pools = "?topic=NodePool";

    private readonly TestServer _server = new(settings => settings with { Clock = new ClockSettings { Mode = ClockMode.Manual } });

    public ValueTask InitializeAsync() => _server.InitializeAsync();

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task Runs_AreListedOnlyForStreams_AndOnlyIfTheyAreNamed()
    {
        using var stream = await OpenAsync();
        await _server.SendOkAsync("GET", "/v1/nodes?index=0");

        var usual = await RunsAsync("");
        Assert.DoesNotContain(usual, RunName.BreaksStream);
        Assert.Equal(usual, await RunsAsync("?failures=default,error"));
        Assert.Equal([$"{Point}:cut", $"{Point}:gap"], (await RunsAsync("?failures=cut,default,gap")).Except(usual));
        Assert.Contains(
            "default",
            Assert.Single(await _server.ErrorsAsync(HttpStatusCode.BadRequest, "GET", "/_emulator/sweep?failures=usual")),
            StringComparison.Ordinal);

        async Task<string[]> RunsAsync(string query) => [.. (await ShowAsync(query)).Points.SelectMany(point => point.Runs)];
    }

    [Theory]
    [InlineData("2.0", false)]
    [InlineData("1.11", false)]
    [InlineData("1.9", true)]
    public async Task Cut_SendsOneNewLine_AndHalfOfTheNext(string version, bool isCompressed)
    {
        await using var server = await TestServer.StartAsync(settings => settings with { NomadVersion = version });
        await server.SendOkAsync("PUT", "/_emulator/sweep", $$"""{"Run": "{{Point}}:cut"}""");
        await AddAsync(server, "old");
        using var handler = new SocketsHttpHandler { AutomaticDecompression = isCompressed ? DecompressionMethods.GZip : default };
        using var http = new HttpClient(handler) { BaseAddress = server.Client.BaseAddress };
        await using var body = await http.GetStreamAsync("/v1/event/stream" + Pools);

        await AddAsync(server, "first");
        await AddAsync(server, "second");

        using var received = new MemoryStream();
        await Record.ExceptionAsync(() => body.CopyToAsync(received).WaitAsync(Timeouts.Long));
        var lines = Encoding.UTF8.GetString(received.ToArray()).Split('\n').Where(line => line != "{}").ToArray();
        Assert.Equal(["old", "first"], lines[..^1].Select(KeyOf).TakeLast(2));
        Assert.Contains("\"second\"", lines[^1], StringComparison.Ordinal);
        Assert.ThrowsAny<JsonException>(() => KeyOf(lines[^1]));
    }

    [Fact]
    public async Task Cut_IsNotInjected_BeforeTheSecondLine_AndIsNoOrderlyEnd()
    {
        using var stream = await BeginAsync("cut");
        await AddAsync(_server, "first");
        Assert.Equal("first", await NextKeyAsync(stream));
        Assert.Empty((await ShowAsync()).Injections);

        await AddAsync(_server, "second");

        await TroubledServer.AssertClosedAsync(stream);
        Assert.Single((await ShowAsync()).Injections);
    }

    [Fact]
    public async Task Closed_EndsTheResponse_AndTheNextStreamIsWhole()
    {
        using var stream = await BeginAsync("closed");

        await AddAsync(_server, "first");

        Assert.Equal("first", await NextKeyAsync(stream));
        Assert.Null(await NextKeyAsync(stream));
        using var next = await OpenAsync($"{Pools}&index={_server.Index + 1}");
        await AddAsync(_server, "second");
        Assert.Equal(("first", "second"), (await NextKeyAsync(next), await NextKeyAsync(next)));
        Assert.Single((await ShowAsync()).Injections);
    }

    [Fact]
    public async Task Gap_LosesTheEventsOfAMinute_ForThisStreamAndLaterOnes()
    {
        using var stream = await BeginAsync("gap");
        using var other = await OpenAsync($"{Pools}&topic=Job&index={_server.Index}");
        await AdvanceAsync("10m");
        await BeginGapAsync();
        await AdvanceAsync("59s");
        await AddAsync(_server, "late");
        Assert.Equal(2, _server.Cluster.Store.Events.Followers);

        await AdvanceAsync("1s");

        await Assert.ThrowsAsync<EndOfStreamException>(() => NextKeyAsync(stream));
        using var next = await OpenAsync();
        await AddAsync(_server, "after");
        Assert.Equal("after", await NextKeyAsync(next));
        foreach (var key in new[] { "old", "lost", "late", "after" })
        {
            Assert.Equal(key, await NextKeyAsync(other));
        }
    }

    [Fact]
    public async Task Gap_LosesItsEvents_AlsoIfTheClientLeaves()
    {
        using (await BeginAsync("gap"))
        {
            await BeginGapAsync();
        }

        await Timeouts.WaitUntilAsync(() => _server.Cluster.Store.Events.Followers == 0);
        using var next = await OpenAsync();
        await AddAsync(_server, "after");
        Assert.Equal("after", await NextKeyAsync(next));
    }

    [Fact]
    public async Task Gap_EndsAtARestore_AndLeavesLaterEvents()
    {
        await _server.SendOkAsync("PUT", "/_emulator/snapshots/start");
        using var stream = await BeginAsync("gap");
        await BeginGapAsync();

        await _server.SendOkAsync("POST", "/_emulator/snapshots/start/restore");

        Assert.Null(await NextKeyAsync(stream));
        await AddAsync(_server, "after");
        await AdvanceAsync("2m");
        using var next = await OpenAsync();
        Assert.Equal("after", await NextKeyAsync(next));
    }

    [Theory]
    [InlineData(Pools, false)]
    [InlineData(Pools, true)]
    [InlineData($"{Pools}&topic=Node", false)]
    public async Task StreamThatClosesFirst_LeavesItsBreakToTheNext_Once(string query, bool lingers)
    {
        using var first = await BeginAsync("closed");
        await (lingers ? Task.CompletedTask : CloseAsync(first, openAfterwards: 0));
        using var next = await OpenAsync(query);

        await AddAsync(_server, "first");

        Assert.Equal(("old", "first", null), (await NextKeyAsync(next), await NextKeyAsync(next), await NextKeyAsync(next)));
        using var later = await OpenAsync(query);
        await AddAsync(_server, "second");
        Assert.Equal(("old", "first", "second"), (await NextKeyAsync(later), await NextKeyAsync(later), await NextKeyAsync(later)));
        Assert.Contains((await ShowAsync()).Injections, injection => injection.Request == $"GET /v1/event/stream{query}");
    }

    [Fact]
    public async Task Break_DoesNotMoveToTheSuccessorOfAnotherStream()
    {
        const string Others = $"{Pools}&topic=Job";
        var first = await BeginAsync("closed");
        await CloseAsync(await OpenAsync(Others), openAfterwards: 1);
        await CloseAsync(first, openAfterwards: 0);
        using var other = await OpenAsync(Others);
        using var next = await OpenAsync();

        await AddAsync(_server, "first");

        Assert.Equal(("old", "first", null), (await NextKeyAsync(next), await NextKeyAsync(next), await NextKeyAsync(next)));
        Assert.Equal($"GET /v1/event/stream{Pools}", Assert.Single((await ShowAsync()).Injections).Request);
    }

    [Fact]
    public async Task RefusedStream_LeavesItsBreakToTheNext()
    {
        await _server.SendOkAsync("PUT", "/_emulator/sweep", $$"""{"Run": "{{Point}}:closed"}""");
        await _server.SendOkAsync("POST", "/_emulator/faults", """{"Path": "/v1/event/stream", "Status": 503, "Count": 1}""");
        Assert.Equal(HttpStatusCode.ServiceUnavailable, (await _server.SendAsync("GET", $"/v1/event/stream{Pools}")).Status);
        using var next = await OpenAsync();

        await AddAsync(_server, "first");

        Assert.Equal(("first", null), (await NextKeyAsync(next), await NextKeyAsync(next)));
    }

    [Fact]
    public async Task RealTime_BeginsAtTheBreak()
    {
        await _server.SendOkAsync("PUT", "/_emulator/sweep", $$"""{"Run": "{{Point}}:gap", "RealTime": true}""");
        using var stream = await OpenAsync();
        var pace = _server.Cluster.Get<SimulatedClock>().Pace;
        Assert.Null(pace.Allowed);

        await BeginGapAsync();

        Assert.NotNull(pace.Allowed);
    }

    private static string? KeyOf(string line) =>
        JsonSerializer.Deserialize<JsonElement>(line).GetProperty("Events")[0].GetProperty("Key").GetString();

    private static Task<JsonElement> AddAsync(TestServer server, string pool) =>
        server.SendOkAsync("PUT", "/v1/node/pools", $$"""{"Name": "{{pool}}"}""");

    /// <summary>Returns null at the orderly end of the stream.</summary>
    private static async Task<string?> NextKeyAsync(RawStream stream)
    {
        var line = await stream.NextLineAsync().WaitAsync(Timeouts.Long);
        return line switch
        {
            null => null,
            "{}" => await NextKeyAsync(stream),
            _ => KeyOf(line),
        };
    }

    /// <summary>Opens the stream that gets the failure, and reads an event from before its request.</summary>
    private async Task<RawStream> BeginAsync(string failure)
    {
        await _server.SendOkAsync("PUT", "/_emulator/sweep", $$"""{"Run": "{{Point}}:{{failure}}"}""");
        await AddAsync(_server, "old");
        var stream = await OpenAsync($"{Pools}&index={_server.Index}");
        Assert.Equal("old", await NextKeyAsync(stream));
        return stream;
    }

    private Task CloseAsync(RawStream stream, int openAfterwards)
    {
        stream.Dispose();
        return Timeouts.WaitUntilAsync(() => _server.Cluster.Store.Events.Followers == openAfterwards);
    }

    private async Task BeginGapAsync()
    {
        await AddAsync(_server, "lost");
        await Timeouts.WaitUntilAsync(() => _server.Cluster.Get<ClusterFailure>().ReadCourse().NeedsClock);
    }

    private Task<RawStream> OpenAsync(string query = Pools) => RawStream.OpenAsync(_server.Port, query);

    private Task<JsonElement> AdvanceAsync(string by) => _server.SendOkAsync("POST", "/_emulator/clock/advance", $$"""{"By": "{{by}}"}""");

    private async Task<SweepView> ShowAsync(string query = "") =>
        (await _server.SendOkAsync("GET", "/_emulator/sweep" + query)).Deserialize<SweepView>()!;
}
