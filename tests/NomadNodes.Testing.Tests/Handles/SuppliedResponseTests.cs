using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Testing.Tests.Handles;

/// <summary>Runs the rules of docs/inject-faults.md for unimplemented calls, and its test of a lost lock.</summary>
public sealed class SuppliedResponseTests
{
    private const string Drains = "/v1/node/*/drain";

    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private static readonly string Rules = CodeBlock.AllOf("docs/inject-faults.md", "json").Single().Text;

    [Theory]
    [InlineData("PUT", "/v1/var/leader?lock-acquire", "Lock")]
    [InlineData("PUT", "/v1/var/leader?lock-renew", "Lock")]
    [InlineData("PUT", "/v1/var/leader?lock-release", "Lock")]
    [InlineData("PUT", "/v1/client/allocation/ID/restart", "Index")]
    [InlineData("POST", "/v1/client/allocation/ID/signal", "Index")]
    [InlineData("POST", "/v1/jobs/parse", "TaskGroups")]
    public async Task Rule_ReplacesThe501_UntilAReset(string method, string path, string field)
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Acl, o.MutualTls) = (true, true));
        using var http = nomad.CreateClient();
        using var added = await http.PostAsJsonAsync("/_emulator/faults", JsonNode.Parse(Rules));

        using var supplied = await SendAsync();
        await nomad.State.ResetAsync();
        using var unimplemented = await SendAsync();

        Assert.Equal((HttpStatusCode.OK, HttpStatusCode.NotImplemented), (supplied.StatusCode, unimplemented.StatusCode));
        Assert.NotNull((await supplied.Content.ReadFromJsonAsync<JsonNode>())![field]);

        async Task<HttpResponseMessage> SendAsync()
        {
            using var request = new HttpRequestMessage(new(method), path.Replace("ID", $"{Guid.NewGuid()}", StringComparison.Ordinal));
            request.Content = new StringContent("{}");
            return await http.SendAsync(request);
        }
    }

    [Fact]
    public Task LossOfTheLock_PassesAServiceThatStepsDown() => LoseTheLockAsync(checksRenewals: true);

    [Fact]
    public async Task LossOfTheLock_FailsAServiceThatIgnoresARejectedRenewal()
    {
        var error = await Assert.ThrowsAsync<NomadAssertionException>(() => LoseTheLockAsync(checksRenewals: false));

        Assert.Contains(Drains, error.Message, StringComparison.Ordinal);
    }

    private static async Task LoseTheLockAsync(bool checksRenewals)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var http = nomad.CreateClient();
        var granted = JsonNode.Parse(Rules)!["Faults"]![0].Deserialize<FaultRule>()!;

        await nomad.Faults.ReplaceAsync([granted]);
        var service = DrainAsLeaderAsync(http, nomad.Clock.Provider, checksRenewals);
        await nomad.Clock.RunForAsync(service, Minute);
        await nomad.Faults.ShouldHaveAppliedAsync();

        await nomad.Faults.ClearAsync();
        await nomad.Faults.AddAsync(granted with { Status = 409, Text = "{}" });
        await nomad.Clock.RunForAsync(service, Minute);

        await nomad.Nodes.AddAsync();
        await nomad.Clock.RunForAsync(service, Minute);
        await nomad.Requests.ShouldHaveAsync("WRITE", Drains, count: 0);

        await nomad.Faults.ReplaceAsync([granted]);
        await nomad.Clock.RunAsync(service);
        await nomad.Requests.ShouldHaveAsync("WRITE", Drains, count: 1);
        await nomad.Warnings.ShouldBeEmptyAsync();
    }

    /// <summary>Drains the first node that appears, and then ends.</summary>
    private static async Task DrainAsLeaderAsync(HttpClient http, TimeProvider time, bool checksRenewals)
    {
        var isLeader = false;
        while (true)
        {
            using var response = await http.PutAsJsonAsync($"/v1/var/leader?{(isLeader ? "lock-renew" : "lock-acquire")}", new { });
            isLeader = response.IsSuccessStatusCode || (isLeader && !checksRenewals);
            if (isLeader && await http.GetFromJsonAsync<JsonArray>("/v1/nodes") is [{ } node])
            {
                await http.PutAsJsonAsync($"/v1/node/{node["ID"]}/drain", new { DrainSpec = new { Deadline = 3_600_000_000_000 } });
                return;
            }

            await Task.Delay(TimeSpan.FromSeconds(10), time);
        }
    }
}
