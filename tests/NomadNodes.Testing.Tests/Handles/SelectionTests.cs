using System.Net;
using Conditions = System.Collections.Generic.Dictionary<string, string?>;

namespace NomadNodes.Testing.Tests.Handles;

/// <summary>Fault rules and filters of the journal select requests in the same way.</summary>
public sealed class SelectionTests
{
    private static readonly string[] Targets = ["/v1/nodes", "/v1/nodes?stale", "/v1/nodes?prefix=ab", "/v1/nodes?prefix=cd&prefix=a%62"];

    [Theory]
    [InlineData("prefix", "*", new[] { 2, 3 })]
    [InlineData("prefix", null, new[] { 0, 1 })]
    [InlineData("prefix", "ab", new[] { 2, 3 })]
    [InlineData("prefix", "cd", new[] { 3 })]
    [InlineData("stale", "*", new[] { 1 })]
    [InlineData("Stale", "*", new int[0])]
    public async Task Query_SelectsByAParameter(string name, string? value, int[] selected)
    {
        await using var nomad = await NomadServer.StartAsync();
        using var client = nomad.CreateClient();
        var query = new Conditions { [name] = value };
        await nomad.Faults.AddAsync(new FaultRule { Query = query, Status = 503 });

        foreach (var target in Targets)
        {
            await client.GetAsync(target);
        }

        Assert.Equal(selected, await NumbersAsync(nomad, new RequestFilter { Status = 503 }));
        Assert.Equal(selected, await NumbersAsync(nomad, new RequestFilter { Query = query }));
        Assert.Equal(query, Assert.Single(await nomad.Faults.ListAsync()).Query);
    }

    [Theory]
    [InlineData("*", new[] { 1, 2 })]
    [InlineData(null, new[] { 0 })]
    [InlineData("drainer", new[] { 1 })]
    public async Task Headers_SelectByAHeader_InAnyLetterCase(string? value, int[] selected)
    {
        await using var nomad = await NomadServer.StartAsync();
        using var client = nomad.CreateClient();
        var headers = new Conditions { ["user-agent"] = value };
        await nomad.Faults.AddAsync(new FaultRule { RequestHeaders = headers, Status = 503 });

        await client.GetAsync("/v1/nodes");
        foreach (var agent in new[] { "drainer", "scaler" })
        {
            client.DefaultRequestHeaders.UserAgent.Clear();
            client.DefaultRequestHeaders.Add("User-Agent", agent);
            await client.GetAsync("/v1/nodes");
        }

        Assert.Equal(selected, await NumbersAsync(nomad, new RequestFilter { Status = 503 }));
        Assert.Equal(selected, await NumbersAsync(nomad, new RequestFilter { Headers = headers }));
    }

    [Fact]
    public async Task Write_IsPutOrPost()
    {
        await using var nomad = await NomadServer.StartAsync();
        using var client = nomad.CreateClient();
        await nomad.Faults.AddAsync(new FaultRule { Method = "write", Status = 503 });

        await client.GetAsync("/v1/node/pools");
        await client.PutAsync("/v1/node/pools", null);
        await client.PostAsync("/v1/node/pools", null);
        await client.DeleteAsync("/v1/node/pool/gpu");

        Assert.Equal([1, 2], await NumbersAsync(nomad, new RequestFilter { Status = 503 }));
        Assert.Equal([1, 2], await NumbersAsync(nomad, new RequestFilter { Method = "WRITE" }));
    }

    [Fact]
    public async Task BodyPointer_SelectsARule_AndLeavesOtherBodiesWhole()
    {
        await using var nomad = await NomadServer.StartAsync();
        using var client = nomad.CreateClient();
        await nomad.Faults.AddAsync(new FaultRule { BodyPointer = "/Name", EqualTo = "gpu", Status = 503 });
        var meta = new Conditions { ["long"] = new string('x', 200_000) };

        using var selected = await client.PutAsJsonAsync("/v1/node/pools", new Conditions { ["Name"] = "gpu" });
        await client.PutAsJsonAsync("/v1/node/pools", new Conditions { ["Name"] = "batch" });
        await client.PutAsJsonAsync("/v1/node/pools", new { Name = "large", Meta = meta });

        Assert.Equal(HttpStatusCode.ServiceUnavailable, selected.StatusCode);
        Assert.Equal(["all", "batch", "default", "large"], (await nomad.Pools.ListAsync()).Select(pool => pool.Name));
        Assert.Equal("""{"Name":"gpu"}""", (await nomad.Requests.ListAsync())[0].Body);
    }

    [Fact]
    public async Task Conditions_ThatCouldNeverHold_AreRejected()
    {
        await using var nomad = await NomadServer.StartAsync();
        var secret = new Conditions { ["X-Nomad-Token"] = "abc" };

        var filter = await Assert.ThrowsAsync<NomadControlException>(() => nomad.Requests.ListAsync(new() { Headers = secret }));
        var rule = await Assert.ThrowsAsync<NomadControlException>(
            () => nomad.Faults.AddAsync(new FaultRule { RequestHeaders = secret, EqualTo = "1", Drop = true }));
        using var client = nomad.CreateClient();
        using var malformed = await client.GetAsync("/_emulator/requests?query=index");

        Assert.StartsWith("headers.X-Nomad-Token: is a secret", Assert.Single(filter.Errors));
        Assert.Equal(["RequestHeaders.X-Nomad-Token", "EqualTo"], rule.Errors.Select(error => error.Split(':')[0]));
        Assert.Contains("query: is not a JSON object of strings", await malformed.Content.ReadAsStringAsync());
    }

    private static async Task<IEnumerable<int>> NumbersAsync(NomadServer nomad, RequestFilter filter) =>
        (await nomad.Requests.ListAsync(filter)).Select(request => (int)request.Sequence - 1);
}
