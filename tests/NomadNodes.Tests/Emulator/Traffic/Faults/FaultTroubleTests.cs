using System.Net;
using Microsoft.Extensions.Time.Testing;
using NomadNodes.Emulator.Faults;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>The rules that imitate a cluster in trouble: AfterWrite, BytesPerSecond and NoLeader.</summary>
public sealed class FaultTroubleTests : IAsyncLifetime
{
    private const string Pool = """{"Name": "a"}""";

    private TroubledServer _server = null!;

    public async ValueTask InitializeAsync() => _server = await TroubledServer.StartAsync();

    public async ValueTask DisposeAsync() => await _server.DisposeAsync();

    [Theory]
    [InlineData("""{"AfterWrite": true, "Status": 500, "Text": "lost", "Count": 1}""", "lost")]
    [InlineData("""{"AfterWrite": true, "NoLeader": true, "Count": 1}""", "No cluster leader")]
    public async Task AfterWrite_SendsTheError_AfterTheWriteHasTakenEffect(string rule, string text)
    {
        await PutAsync(rule);

        var before = await _server.GetAsync("/v1/node/pool/a");
        var write = await _server.SendAsync("PUT", "/v1/node/pool/a", Pool);

        Assert.Equal((404, 500, text), (before.Status, write.Status, write.Text));
        Assert.DoesNotContain("X-Nomad-Index", write.Headers.Keys);
        Assert.Equal(200, (await _server.GetAsync("/v1/node/pool/a")).Status);
        var entry = Assert.Single(await _server.JournalAsync("?status=500"));
        Assert.Equal((Pool, text), (entry.GetProperty("Body").GetString(), entry.GetProperty("Error").GetString()));
    }

    [Theory]
    [InlineData("/v1/validate/job")]
    [InlineData("/v1/job/web/plan")]
    public async Task AfterWrite_IsNotUsedUp_ByARequestThatCannotWrite(string path)
    {
        await PutAsync("""{"AfterWrite": true, "Status": 503, "Count": 1}""");

        await _server.SendAsync("PUT", path, """{"Job": {"ID": "web"}}""");

        Assert.Equal(503, (await _server.SendAsync("PUT", "/v1/node/pool/a", Pool)).Status);
    }

    [Fact]
    public async Task AfterWrite_DropsTheConnection_AfterTheWriteHasTakenEffect()
    {
        await PutAsync("""{"AfterWrite": true, "Drop": true}""");

        await Assert.ThrowsAsync<HttpRequestException>(() => _server.SendAsync("PUT", "/v1/node/pool/a", Pool));

        Assert.Equal(200, (await _server.GetAsync("/v1/node/pool/a")).Status);
        Assert.Single(await _server.JournalAsync("?status=0"));
    }

    [Theory]
    [InlineData("""{"AfterWrite": true, "Delay": "1s"}""", "AfterWrite: needs the error to send. Set Status, NoLeader or Drop.")]
    [InlineData("""{"AfterWrite": true, "Drop": true, "Method": "get"}""", "AfterWrite: applies only to writes, so Method cannot be GET.")]
    [InlineData("""{"BytesPerSecond": 0}""", "BytesPerSecond: 0 is too small. Use 1 or more.")]
    public async Task WrongRule_IsRejected(string rule, string error) =>
        Assert.Equal([error], await _server.Control.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", "/_emulator/faults", rule));

    [Fact]
    public async Task BytesPerSecond_SendsTheHeadersAtOnce_AndTheRestWhenTheRuleIsRemoved()
    {
        var whole = await _server.GetAsync($"/v1/node/{TroubledServer.Node}");
        await PutAsync("""{"BytesPerSecond": 1}""");

        using var response = await _server.Control.Client.GetAsync(
            new Uri($"/v1/node/{TroubledServer.Node}", UriKind.Relative), HttpCompletionOption.ResponseHeadersRead);
        var body = response.Content.ReadAsStringAsync();
        await _server.Control.SendOkAsync("GET", "/_emulator/health");

        Assert.False(body.IsCompleted);
        await _server.Control.SendOkAsync("DELETE", "/_emulator/faults");
        Assert.Equal(whole.Text, await body);
    }

    [Fact]
    public async Task BytesPerSecond_CanBeCombinedWithAStatus_ACutAndAStream()
    {
        await PutAsync("""
            [{"Path": "/v1/jobs", "Status": 503}, {"Path": "/v1/nodes", "Truncate": 10}, {"Path": "/v1/event/stream"}]
            """.Replace("}", """, "BytesPerSecond": 100000}""", StringComparison.Ordinal));

        Assert.Equal("Service Unavailable", (await _server.GetAsync("/v1/jobs")).Text);
        await Assert.ThrowsAsync<HttpRequestException>(() => _server.GetAsync("/v1/nodes"));
        using var stream = await _server.FollowAsync();
    }

    [Fact]
    public async Task SlowStream_KeepsItsRate()
    {
        var (time, sent) = (new FakeTimeProvider(), new MemoryStream());
        var fault = new AppliedFault(new FaultRule(), TimeSpan.Zero, new TaskCompletionSource().Task, time, count: null);
        await using var slow = new SlowStream(sent, bytesPerSecond: 100, fault, CancellationToken.None);

        var writing = slow.WriteAsync(new byte[250]).AsTask();
        Assert.Equal(0, sent.Length);
        time.Advance(TimeSpan.FromSeconds(1));
        await Timeouts.WaitUntilAsync(() => sent.Length >= 100);

        Assert.Equal((100, false), (sent.Length, writing.IsCompleted));
        await Timeouts.WaitUntilAsync(() =>
        {
            time.Advance(TimeSpan.FromSeconds(0.1));
            return writing.IsCompleted;
        });
        Assert.Equal(250, sent.Length);
    }

    [Fact]
    public async Task NoLeader_SparesWhatARealServerAnswers_WithoutDelayingOrCountingIt()
    {
        await PutAsync("""{"NoLeader": true, "Delay": "1h", "Count": 1}""");

        var stale = await _server.GetAsync("/v1/nodes?stale");
        using var stream = await _server.FollowAsync();

        Assert.Equal((200, "false"), (stale.Status, stale.KnownLeader));
        Assert.Equal("\"\"", (await _server.GetAsync("/v1/status/leader?stale")).Text);
        Assert.Equal(200, (await _server.GetAsync("/v1/agent/members")).Status);
        Assert.Equal(0, (await _server.GetAsync("/_emulator/faults")).Json.GetProperty("Faults")[0].GetProperty("Applied").GetInt32());
    }

    [Fact]
    public async Task NoLeader_KeepsHealthAsJson_AndEndsWithItsCount()
    {
        await PutAsync("""{"NoLeader": true, "Count": 2}""");

        var (health, write) = (await _server.GetAsync("/v1/agent/health"), await _server.SendAsync("PUT", "/v1/node/pool/a", Pool));

        Assert.Equal((500, """{"server":{"ok":false,"message":"No cluster leader"}}"""), (health.Status, health.Text));
        Assert.Equal("No cluster leader", write.Text);
        var after = await _server.GetAsync("/v1/node/pool/a?stale");
        Assert.Equal((404, "true"), (after.Status, after.KnownLeader));
    }

    [Fact]
    public async Task NoLeader_LeavesAStaleReadToTheNextRule()
    {
        await PutAsync("""[{"NoLeader": true}, {"Status": 503}]""");

        Assert.Equal(503, (await _server.GetAsync("/v1/nodes?stale")).Status);
    }

    private Task<System.Text.Json.JsonElement> PutAsync(string rules) => _server.Control.SendOkAsync("PUT", "/_emulator/faults", rules);
}
