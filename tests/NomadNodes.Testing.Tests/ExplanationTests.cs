using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using NomadNodes.Settings;
using NomadNodes.Testing.Builders;
using NomadNodes.Testing.Tests.Support;

namespace NomadNodes.Testing.Tests;

/// <summary>Failures say what went wrong.</summary>
public sealed class ExplanationTests
{
    [Theory]
    [InlineData("identity")]
    [InlineData("gzip")]
    public async Task TextOfAnError_IsInTheJournalAndTheLog_WithoutTheHandlesRequests(string encoding)
    {
        var log = new ConcurrentQueue<string>();
        await using (var nomad = await NomadServer.StartAsync(o => o.Log = log.Enqueue))
        {
            using var client = nomad.CreateClient();
            client.DefaultRequestHeaders.Add("Accept-Encoding", encoding);
            await nomad.Nodes.AddAsync();

            await client.GetAsync("/v1/node/pool/gpu");
            await client.GetAsync("/v1/status/leader");

            Assert.Equal(["node pool not found", ""], (await nomad.Requests.ListAsync()).Select(request => request.Error));
        }

        Assert.Equal(2, log.Count(line => line.Contains(" ms")));
        Assert.Contains(log, line => line.Contains("GET /v1/node/pool/gpu 404") && line.EndsWith(" ms: node pool not found"));
    }

    [Fact]
    public async Task TextOfAnError_HasNoSecrets()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Acl = true);
        using var client = nomad.CreateClient();
        var variable = new { Items = new { key = "confidential" } };
        await client.PutAsJsonAsync("/v1/var/a", variable);

        await client.PutAsJsonAsync("/v1/var/a?cas=1", variable);
        await client.GetAsync($"/v1/nodes?resources={nomad.Token}");

        var requests = await nomad.Requests.ListAsync();
        Assert.Equal("check-and-set conflict", requests[1].Error);
        Assert.Contains("redacted", requests[2].Error);
        Assert.DoesNotContain(nomad.Token!, requests[2].Error);
    }

    [Fact]
    public async Task ShouldHaveAsync_NamesEveryCondition_AndThoseThatDidNotHold()
    {
        await using var nomad = await NomadServer.StartAsync();
        using var client = nomad.CreateClient();
        await client.PostAsJsonAsync("/v1/node/pools?region=global", new JsonObject { ["Name"] = "gpu" });
        await client.GetAsync("/v1/nodes");
        var filter = new RequestFilter
        {
            Method = "PUT",
            Path = "/v1/node/pools",
            Query = new Dictionary<string, string?> { ["region"] = null },
            Headers = new Dictionary<string, string?> { ["X-Team"] = "*" },
            BodyPointer = "/Name",
            EqualTo = "batch",
            Status = 500,
        };

        var error = await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.Requests.ShouldHaveAsync(filter));

        var lines = error.Message.Split(Environment.NewLine);
        Assert.Equal(
            "Expected at least 1 request(s) PUT /v1/node/pools without the parameter region, with the header X-Team, "
                + "with /Name = 'batch' in the body, with status 500, but found 0. The journal contains 2 requests:",
            lines[0]);
        Assert.Equal(
            "  1: POST /v1/node/pools?region=global: 200 (POST, not PUT; the parameter region is 'global', not absent; "
                + "no header X-Team; /Name is 'gpu', not 'batch'; status 200, not 500)",
            lines[1]);
    }

    [Fact]
    public async Task Wait_OnADrainWithoutRoom_SaysWhatIsExhausted()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        var node = await DrainAsync(nomad, otherCpu: 200, j => j.WithResources(500, 64));
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));

        var error = await Assert.ThrowsAsync<NomadTimeoutException>(() => nomad.Nodes.WaitForAsync(node, n => !n.Drain, Timeouts.Short));

        Assert.Matches(@"The drain of old is stuck .* waits for web: no node for the replacement, exhausted: cpu \(1\)\.", error.Message);
    }

    [Theory]
    [InlineData(null, "service", 1, true, "web: no node for the replacement, no eligible node in the node pool default")]
    [InlineData(4000, "service", 0, true, "web: migrate has max_parallel 0, so nothing moves before the deadline")]
    [InlineData(4000, "service", 2, false, "web: 3 allocations are waiting to move; 2 at a time, when the replacements are healthy")]
    [InlineData(4000, "batch", null, false, "web: 3 allocations are running a batch job, until its end or the deadline")]
    public async Task DrainsAsync_SaysWhatADrainWaitsFor(int? otherCpu, string type, int? parallel, bool isStuck, string reason)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        await DrainAsync(nomad, otherCpu, j => _ = parallel is { } count ? j.WithMigrate(count) : j.OfType(type));

        var drain = Assert.Single(await nomad.Nodes.DrainsAsync());

        Assert.Equal((isStuck, reason), (drain.Stuck, Assert.Single(drain.WaitsFor)));
    }

    private static async Task<string> DrainAsync(NomadServer nomad, int? otherCpu, Action<JobBuilder> job)
    {
        var node = await nomad.Nodes.AddAsync(n => n.Named("old"));
        await nomad.Jobs.RunAsync("web", 3, job);
        if (otherCpu is { } cpu)
        {
            await nomad.Nodes.AddAsync(n => n.WithResources(cpu, 8192));
        }

        await nomad.Nodes.DrainAsync(node.ID);
        return node.ID;
    }
}
