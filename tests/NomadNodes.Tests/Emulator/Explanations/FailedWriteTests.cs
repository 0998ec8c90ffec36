using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using NomadNodes.Emulator.Conditions;
using NomadNodes.Emulator.Journal;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>The journal and a failure say of a write with an error, or without a response, whether it took effect.</summary>
public sealed class FailedWriteTests : WarningTest
{
    private const string Ineligible = """{"Eligibility": "ineligible"}""";

    private static readonly string[] Failures =
    [
        "/_emulator/explanation",
        "/_emulator/requests/check?path=/v1/other",
        "/_emulator/requests/check?method=PUT&count=0",
        "/_emulator/requests/wait?path=/v1/other&timeout=0s",
    ];

    private string Eligibility => $"/v1/node/{Nodes[0]}/eligibility";

    [Theory]
    [InlineData("\"Status\": 500", false)]
    [InlineData("\"Drop\": true", false)]
    [InlineData("\"NoLeader\": true", false)]
    [InlineData("\"Status\": 500, \"AfterWrite\": true", true)]
    [InlineData("\"Drop\": true, \"AfterWrite\": true", true)]
    [InlineData("\"NoLeader\": true, \"AfterWrite\": true", true)]
    public async Task InjectedFailure(string effect, bool tookEffect)
    {
        await AddFaultAsync(effect);

        using var client = await BeginWriteAsync(Ineligible);

        await AssertEffectAsync(tookEffect);
    }

    [Fact]
    public async Task RejectedWrite_HasNoEffect()
    {
        await AddFaultAsync("\"Status\": 500, \"AfterWrite\": true");

        using var client = await BeginWriteAsync("""{"Eligibility": "x"}""");

        await AssertEffectAsync(tookEffect: false);
    }

    [Theory]
    [InlineData("/v1/operator/scheduler/configuration", true)]
    [InlineData("/v1/operator/scheduler/configuration?cas=999", false)]
    [InlineData("/v1/operator/autopilot/configuration", true)]
    [InlineData("/v1/operator/autopilot/configuration?cas=999", false)]
    [InlineData("/v1/agent/join?address=127.0.0.1:1", false)]
    public async Task WriteThatIsRefusedWithStatus200_HasNoEffect(string target, bool tookEffect)
    {
        await Server.SendOkAsync("PUT", target, "{}");
        await Server.SendOkAsync("POST", "/_emulator/faults", """{"Path": "/v1/*", "Status": 500, "AfterWrite": true}""");

        await Server.SendAsync("PUT", target, "{}");

        await AllRequestsHaveEndedAsync();
        var text = (await Server.SendOkAsync("GET", "/_emulator/explanation")).GetProperty("Text").ToString();
        Assert.Contains($"PUT {target}: 500", text, StringComparison.Ordinal);
        Assert.Equal(tookEffect, text.Contains(", but it took effect", StringComparison.Ordinal));
        Assert.Equal(tookEffect, await IsAcceptedAsync());
    }

    [Theory]
    [InlineData("Delay")]
    [InlineData("ResponseDelay")]
    public async Task ClientThatStopsWaiting_HasAnEffect(string delay)
    {
        await AddFaultAsync($"\"{delay}\": \"1h\"");

        (await BeginWriteAsync(Ineligible)).Dispose();

        await AssertEffectAsync(tookEffect: true);
    }

    /// <summary>The real time stands still, so the endpoint cannot finish its response.</summary>
    [Theory]
    [InlineData("\"ResponseDelay\": \"1h\"")]
    [InlineData("\"BytesPerSecond\": 1")]
    public async Task WriteWithASlowResponse_IsAccepted_BeforeAndAfterItsClientLeaves(string effect)
    {
        await AddFaultAsync(effect);

        using (await BeginWriteAsync(Ineligible))
        {
            await Timeouts.WaitUntilAsync(() => Server.Cluster.Get<RequestJournal>().Read(new JournalQuery()).Entries[^1].IsAcceptedWrite);
        }

        await AllRequestsHaveEndedAsync();
        Assert.True(await IsAcceptedAsync());
    }

    [Fact]
    public async Task WriteWithATruncatedResponse_IsAccepted()
    {
        await AddFaultAsync("\"Truncate\": 3");

        await Assert.ThrowsAsync<HttpRequestException>(() => Server.SendAsync("PUT", Eligibility, Ineligible));

        Assert.True(await IsAcceptedAsync());
    }

    [Fact]
    public async Task ResponseThatAFaultRuleSupplies_AcceptsNothing()
    {
        await AddFaultAsync("\"Status\": 200, \"Text\": \"{}\"");

        await Server.SendOkAsync("PUT", Eligibility, Ineligible);

        Assert.False(await IsAcceptedAsync());
    }

    [Theory]
    [InlineData("PUT", "/v1/node/{0}/eligibility", """{"Eligibility": "eligible"}""", true)]
    [InlineData("DELETE", "/v1/var/missing", null, true)]
    [InlineData("GET", "/v1/nodes", null, false)]
    [InlineData("POST", "/v1/search", """{"Prefix": "a", "Context": "all"}""", false)]
    [InlineData("POST", "/v1/validate/job", """{"Job": {"ID": "web"}}""", false)]
    public async Task SuccessWithoutAChange_IsAccepted_OnlyForAWrite(string method, string path, string? body, bool isAccepted)
    {
        var (status, _) = await Server.SendAsync(method, path.Replace("{0}", Nodes[0], StringComparison.Ordinal), body);

        Assert.InRange((int)status, 200, 204);
        Assert.Equal(isAccepted, await IsAcceptedAsync());
    }

    [Fact]
    public async Task ClientThatLeavesInTheMiddleOfItsBody_HasNoEffect()
    {
        var client = await BeginWriteAsync(Ineligible[..5], Ineligible.Length);

        // Unlike an orderly end, a reset does not let the server reject the body.
        client.Client.Close(timeout: 0);
        client.Dispose();

        await AssertEffectAsync(tookEffect: false);
    }

    [Theory]
    [InlineData("true", true)]
    [InlineData("false", false)]
    public async Task LostQuorum_HasAnEffect_OnlyBeforeTheLeaderNoticesIt(string gradual, bool tookEffect)
    {
        await Server.SendOkAsync("PUT", "/_emulator/condition", $$"""{"NoQuorum": true, "Gradual": {{gradual}}}""");
        using var client = await BeginWriteAsync(Ineligible);
        await Timeouts.WaitUntilAsync(() => Server.Cluster.Get<HeldRequests>().Count == 1);

        await AdvanceAsync("10s");
        await AllRequestsHaveEndedAsync();
        await Server.SendOkAsync("PUT", "/_emulator/condition", "{}");

        await AssertEffectAsync(tookEffect);
    }

    [Fact]
    public async Task RepetitionsWithTheSameError_AreListedByTheirEffect_AndASuccessIsNotMarked()
    {
        await AddFaultAsync("\"Status\": 500, \"Count\": 1");
        await AddFaultAsync("\"Status\": 500, \"Count\": 1, \"AfterWrite\": true");
        for (var attempt = 0; attempt < 3; attempt++)
        {
            await Server.SendAsync("PUT", Eligibility, Ineligible);
        }

        await AllRequestsHaveEndedAsync();

        Assert.Collection(
            await FindLinesAsync(Failures[0]),
            line => Assert.EndsWith("(fault rule fault-2), but it took effect; a later one has succeeded", line, StringComparison.Ordinal),
            line => Assert.EndsWith("(fault rule fault-1); a later one has succeeded", line, StringComparison.Ordinal),
            line => Assert.EndsWith(Eligibility, line, StringComparison.Ordinal),
            line => Assert.EndsWith(": 200", line, StringComparison.Ordinal));
    }

    private Task<JsonElement> AddFaultAsync(string effect) =>
        Server.SendOkAsync("POST", "/_emulator/faults", $$"""{"Path": "/v1/node/*/eligibility", {{effect}}}""");

    /// <summary>Reads the field of the last request in the journal.</summary>
    private async Task<bool> IsAcceptedAsync()
    {
        var requests = (await Server.SendOkAsync("GET", "/_emulator/requests")).GetProperty("Requests");
        return requests.EnumerateArray().Last().GetProperty("Accepted").GetBoolean();
    }

    private async Task<TcpClient> BeginWriteAsync(string body, int? length = null)
    {
        var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, Server.Port);
        var request = $"PUT {Eligibility} HTTP/1.1\r\nHost: localhost\r\nContent-Length: {length ?? body.Length}\r\n\r\n{body}";
        await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes(request));
        await Server.SendOkAsync("GET", "/_emulator/requests/wait?method=PUT");
        return client;
    }

    private async Task AssertEffectAsync(bool tookEffect)
    {
        await AllRequestsHaveEndedAsync();
        foreach (var failure in Failures)
        {
            var lines = await FindLinesAsync(failure);
            Assert.NotEmpty(lines);
            Assert.All(lines, line => Assert.Equal(tookEffect, line.Contains(", but it took effect", StringComparison.Ordinal)));
        }

        Assert.Equal(tookEffect, await IsAcceptedAsync());
        var node = await Server.ReadNodeAsync(Nodes[0]);
        Assert.Equal(tookEffect ? "ineligible" : "eligible", node.GetProperty("SchedulingEligibility").GetString());
    }

    /// <summary>Finds the lines that list the write, in any string of a JSON response.</summary>
    private async Task<string[]> FindLinesAsync(string failure)
    {
        var (_, json) = await Server.SendAsync("GET", failure);
        var lines = json.Split(["\\n", "\""], StringSplitOptions.None);
        return [.. lines.Where(line => line.Contains($"PUT {Eligibility}", StringComparison.Ordinal))];
    }
}
