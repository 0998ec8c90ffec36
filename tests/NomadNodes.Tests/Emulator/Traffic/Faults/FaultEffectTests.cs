using System.Net;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>A rule counts, and is used up, only when it has had its effect.</summary>
public sealed class FaultEffectTests : FaultTest
{
    private const string UnknownDrain = $"PUT /v1/node/{TestServer.OtherId}/drain";

    [Theory]
    [InlineData(""" "AfterWrite": true, "Status": 503 """, UnknownDrain, "PUT /v1/node/pool/a", "the server rejected them")]
    [InlineData(""" "AfterWrite": true, "NoLeader": true """, UnknownDrain, "PUT /v1/node/pool/a", "the server rejected them")]
    [InlineData(""" "NoLeader": true """, "GET /v1/nodes?index=1&wait=30", "GET /v1/nodes", "before they needed the leader")]
    [InlineData(""" "Truncate": 20 """, "GET /v1/nodes", "GET /v1/node/pools", "not longer than Truncate")]
    [InlineData(""" "IndexOffset": -1 """, "GET /v1/regions", "GET /v1/nodes", "did not have the header")]
    [InlineData(""" "KnownLeader": false """, "GET /v1/regions", "GET /v1/nodes", "did not have the header")]
    public async Task Rule_IsLeftToTheNextRequest_IfItHasHadNoEffect(string effect, string unaffected, string affected, string reason)
    {
        var usual = await SendAsync(unaffected);
        await PutAsync($$"""{"Name": "once", "Count": 1, {{effect}}}""");

        Assert.Equal(usual, await SendAsync(unaffected));
        var errors = await Server.ErrorsAsync(HttpStatusCode.ExpectationFailed, "GET", "/_emulator/faults/check");
        await Record.ExceptionAsync(() => SendAsync(affected));

        Assert.Contains(reason, errors[0], StringComparison.Ordinal);
        await Server.SendOkAsync("GET", "/_emulator/faults/check");
        Assert.Equal(["", "", "once"], (await JournalAsync()).Select(entry => entry.GetProperty("Fault").GetString()));
        var rule = Assert.Single(await RulesAsync());
        Assert.Equal((2, 1), (rule.GetProperty("Matched").GetInt32(), rule.GetProperty("Applied").GetInt32()));
    }

    [Theory]
    [InlineData(""" "Truncate": 1000, "Count": 1 """, 1, "200 503 200 200")]
    [InlineData(""" "Truncate": 1000, "Count": 1 """, 9, "200 503 503 503")]
    [InlineData(""" "Truncate": 1000 """, 9, "200 503 200 503")]
    [InlineData(""" "IndexOffset": -1, "Count": 1 """, 1, "200 503 200 200")]
    [InlineData(""" "KnownLeader": false """, 1, "200 503 200 200")]
    public async Task RuleWithoutEffect_DoesNotHideTheNextRule(string first, int count, string expected)
    {
        await PutAsync($$"""[{ {{first}} }, {"Status": 503, "Count": {{count}} }]""");

        List<int> statuses = [];
        for (var i = 0; i < 4; i++)
        {
            statuses.Add((int)(await SendAsync("GET /v1/regions")).Status);
        }

        Assert.Equal(expected, string.Join(' ', statuses));
    }

    [Fact]
    public async Task RuleThatGivesWay_GetsTheRequestsThatNoLaterRuleTakes()
    {
        await PutAsync("""[{"AfterWrite": true, "Status": 502, "Count": 1}, {"Path": "/v1/nodes", "Status": 503}]""");
        await SendAsync(UnknownDrain);

        Assert.Equal(HttpStatusCode.BadGateway, (await SendAsync("PUT /v1/node/pool/a")).Status);
    }

    [Fact]
    public async Task RuleInProgress_IsNotAppliedTwice_AndNotYetCounted()
    {
        await PutAsync("""{"Name": "once", "NoLeader": true, "Delay": "1h", "Count": 1}""");
        var delayed = Server.SendAsync("GET", "/v1/nodes");
        await Server.SendOkAsync("GET", "/_emulator/requests/wait");

        await Server.SendOkAsync("GET", "/v1/nodes");
        var errors = await Server.ErrorsAsync(HttpStatusCode.ExpectationFailed, "GET", "/_emulator/faults/check");
        await Server.SendOkAsync("DELETE", "/_emulator/faults");

        Assert.Contains("they have no response yet", errors[0], StringComparison.Ordinal);
        Assert.Equal((HttpStatusCode.InternalServerError, "No cluster leader"), await delayed);
    }

    [Theory]
    [InlineData("""{"Skip": 1, "Status": 503}""", "Skip or Probability let them pass")]
    [InlineData("""{"Condition": {"Follower": true}}""", "the server was already in that condition")]
    public async Task Check_SaysWhyARuleThatMatchedWasNotApplied(string rule, string reason)
    {
        await Server.SendOkAsync("PUT", "/_emulator/condition", """{"Follower": true}""");
        await PutAsync(rule);
        await Server.SendOkAsync("GET", "/v1/nodes");

        var errors = await Server.ErrorsAsync(HttpStatusCode.ExpectationFailed, "GET", "/_emulator/faults/check");

        Assert.Contains($"1 matched, but {reason}.", errors[0], StringComparison.Ordinal);
    }

    private Task<(HttpStatusCode Status, string Text)> SendAsync(string line) =>
        Server.SendAsync(line.Split(' ')[0], line.Split(' ')[1], line[0] == 'P' ? """{"Name": "a"}""" : null);
}
