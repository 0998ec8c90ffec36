using System.Net;
using System.Text.Json;
using NomadNodes.Emulator.Faults;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>Rules and conditions that last for a time, rules that start trouble, and responses that come late.</summary>
public sealed class TimedTroubleTests : IAsyncLifetime
{
    private const string Eligibility = $"/v1/node/{TroubledServer.Node}/eligibility";

    private TroubledServer _server = null!;

    public async ValueTask InitializeAsync() => _server = await TroubledServer.StartAsync();

    public async ValueTask DisposeAsync() => await _server.DisposeAsync();

    [Fact]
    public async Task Rule_EndsAfterItsTime_AndStaysInTheList()
    {
        await AddAsync("""{"Status": 503, "For": "1m"}""");

        await _server.AdvanceAsync(59);
        Assert.Equal(503, await ListAsync());
        await _server.AdvanceAsync(1);
        Assert.Equal(200, await ListAsync());

        var rule = (await _server.Control.SendOkAsync("GET", "/_emulator/faults/check")).GetProperty("Faults")[0];
        Assert.Equal(("1m0s", 1), (rule.GetProperty("For").GetString(), rule.GetProperty("Applied").GetInt32()));
    }

    [Fact]
    public async Task Rule_WithSkip_BeginsItsTimeAtTheFirstRequestThatItTakes()
    {
        await AddAsync("""{"Status": 503, "For": "1m", "Skip": 1}""");
        Assert.Equal(200, await ListAsync());
        await _server.AdvanceAsync(600);

        Assert.Equal(503, await ListAsync());
        await _server.AdvanceAsync(60);
        Assert.Equal(200, await ListAsync());
    }

    [Fact]
    public async Task RetriesWithoutAPause_LetAStepReachTheEndOfTheRule()
    {
        await _server.AdvanceAsync(5);
        await AddAsync("""{"Status": 503, "For": "100ms"}""");
        await ListAsync();
        await ListAsync();

        await _server.Control.SendOkAsync("POST", "/_emulator/clock/step", """{"Timeout": "30s", "Pause": "0s"}""");

        Assert.Equal(200, await ListAsync());
    }

    [Fact]
    public async Task Condition_EndsAtItsTime_HoweverFarTheAdvanceGoes()
    {
        await _server.SetAsync("""{"NoQuorum": true, "For": "3s"}""");
        var write = await _server.BeginAsync("POST", Eligibility, TroubledServer.Ineligible);

        await _server.AdvanceAsync(3600);

        Assert.Equal(200, (await write.WaitAsync(Timeouts.Long)).Status);
        var changes = (await _server.Control.SendOkAsync("GET", "/_emulator/history")).GetProperty("Changes").EnumerateArray();
        var change = changes.Single(one => one.GetProperty("Change").GetString() == "ineligible");
        Assert.Equal(TimeSpan.FromSeconds(3), change.GetProperty("Time").GetDateTimeOffset().TimeOfDay);
    }

    [Theory]
    [InlineData("PUT", "/_emulator/condition", "{}")]
    [InlineData("POST", "/_emulator/reset", null)]
    public async Task EndOfAnEarlierCondition_DoesNotEndALaterOne(string method, string path, string? body)
    {
        await _server.SetAsync("""{"Lagging": true, "For": "1m"}""");
        await _server.Control.SendOkAsync(method, path, body);
        await AddAsync("""{"Condition": {"Lagging": true}}""");
        await ListAsync();

        await _server.AdvanceAsync(120);

        Assert.Equal(["Lagging"], await ConditionAsync());
    }

    [Fact]
    public async Task Rule_AddsACondition_AndEndsOnlyWhatItHasAdded()
    {
        await _server.SetAsync("""{"Follower": true}""");
        await AddAsync("""{"Method": "WRITE", "Count": 1, "Condition": {"Follower": true, "Lagging": true, "For": "1m"}}""");

        await _server.SendAsync("POST", Eligibility, TroubledServer.Ineligible);

        Assert.DoesNotContain("ineligible", (await _server.GetAsync("/v1/nodes?stale")).Text, StringComparison.Ordinal);
        await _server.AdvanceAsync(60);
        Assert.Contains("ineligible", (await _server.GetAsync("/v1/nodes?stale")).Text, StringComparison.Ordinal);
        Assert.Equal(["Follower"], await ConditionAsync());
    }

    [Fact]
    public async Task Rule_StartsAnElection_BeforeItsRequest_AndCountsOnlyThen()
    {
        await AddAsync("""{"Election": true}""");

        Assert.Equal((500, 500), (await ListAsync(), await ListAsync()));

        Assert.Equal(["Follower", "Election"], await ConditionAsync());
        var rule = (await _server.Control.SendOkAsync("GET", "/_emulator/faults")).GetProperty("Faults")[0];
        Assert.Equal(1, rule.GetProperty("Applied").GetInt32());
    }

    [Theory]
    [InlineData(Eligibility, TroubledServer.Ineligible, "")]
    [InlineData(Eligibility, TroubledServer.Ineligible, """, "AfterWrite": true, "Status": 500""")]
    [InlineData("/v1/node/pools", """{"Name": "without-a-body"}""", "")]
    public async Task ResponseDelay_ComesAfterTheEffect(string path, string body, string more)
    {
        await AddAsync($$"""{"ResponseDelay": "1h"{{more}}}""");
        var index = _server.Control.Index;

        var reply = _server.SendAsync("POST", path, body);
        await Timeouts.WaitUntilAsync(() => _server.Control.Cluster.Get<DelayedRequests>().Count == 1);

        Assert.True(_server.Control.Index > index);
        await _server.AdvanceAsync(3599);
        Assert.Single(await _server.JournalAsync("?pending=true"));
        await _server.AdvanceAsync(1);
        Assert.Equal(more.Length == 0 ? 200 : 500, (await reply.WaitAsync(Timeouts.Long)).Status);
    }

    [Theory]
    [InlineData("faults", """{"Status": 500, "For": "0s"}""", "For: '0s' is not a valid duration.")]
    [InlineData("faults", """{"ResponseDelay": "25h"}""", "ResponseDelay: '25h' is not a valid duration.")]
    [InlineData("faults", """{"Condition": {}}""", "Condition: starts nothing.")]
    [InlineData("faults", """{"Condition": {"Lagging": true, "For": "soon"}}""", "Condition.For: 'soon' is not a valid duration.")]
    [InlineData("faults", """{"Condition": {"Lagging": true, "Four": "1m"}}""", "Condition.Four: ")]
    [InlineData("condition", """{"For": "1m"}""", "For: says how long a condition lasts.")]
    public async Task WrongMember_IsRejected(string path, string body, string expected) => Assert.StartsWith(
        expected,
        Assert.Single(await _server.Control.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", $"/_emulator/{path}", body)),
        StringComparison.Ordinal);

    private Task<JsonElement> AddAsync(string rule) => _server.Control.SendOkAsync("POST", "/_emulator/faults", rule);

    private async Task<int> ListAsync() => (await _server.GetAsync("/v1/nodes")).Status;

    private async Task<string[]> ConditionAsync()
    {
        var condition = await _server.Control.SendOkAsync("GET", "/_emulator/condition");
        return [.. condition.EnumerateObject().Where(member => member.Value.GetBoolean()).Select(member => member.Name)];
    }
}
