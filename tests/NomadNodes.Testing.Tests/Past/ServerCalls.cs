using System.Net;
using static NomadNodes.Testing.Tests.Past.PastCluster;

namespace NomadNodes.Testing.Tests.Past;

/// <summary>The calls for tokens, for the requests of clients and their failures, and for whole states and clusters.</summary>
internal static class ServerCalls
{
    private const string Nodes = "/v1/nodes";
    private const string Rules = """node { policy = "write" }""";

    private static readonly FaultRule Outage = new() { Path = Nodes, Status = 503 };

    // An import starts the terminated machines, so their jobs run there again.
    private static readonly string[] StartedByAnImport =
    [
        "node lost", "node gpu-2", "node tpu-2", "job default/web", "job default/agent", "job default/load-gpu-1", "job default/load-tpu-1",
    ];

    public static HandleCall[] All { get; } =
    [
        new("Tokens.CreateAsync(build)", ["token writer", "policy writer"], async (past, _) =>
        {
            var token = await past.Nomad.Tokens.CreateAsync(token => token.Named("writer").WithPolicy("writer", Rules));
            Assert.Equal(HttpStatusCode.OK, await ListNodesAsync(past, token.SecretID));
        }),
        new("Tokens.RemoveAsync(accessor)", [], async (past, _) =>
        {
            var token = await past.Nomad.Tokens.CreateAsync(token => token.Named("reader").WithPolicy("reader"));
            await past.Nomad.Tokens.RemoveAsync(token.AccessorID);
            Assert.Equal(HttpStatusCode.Forbidden, await ListNodesAsync(past, token.SecretID));
        }),
        new("Tokens.PutPolicyAsync(name, rules)", ["policy anonymous"], async (past, _) =>
        {
            await past.Nomad.Tokens.PutPolicyAsync("anonymous", Rules);
            Assert.Equal(HttpStatusCode.OK, await ListNodesAsync(past, token: ""));
        }),
        new("Faults.AddAsync(rule)", [], async (past, round) =>
        {
            await past.Nomad.Faults.AddAsync(Outage);
            Assert.Equal(round, (await past.Nomad.Faults.ListAsync()).Count);
            Assert.Equal(HttpStatusCode.ServiceUnavailable, await ListNodesAsync(past));
        }),
        new("Faults.ReplaceAsync(rules)", [], async (past, _) =>
        {
            await past.Nomad.Faults.ReplaceAsync([Outage]);
            Assert.Single(await past.Nomad.Faults.ListAsync());
            Assert.Equal(HttpStatusCode.ServiceUnavailable, await ListNodesAsync(past));
        }),
        new("Faults.RemoveAsync(name)", [], async (past, _) =>
        {
            await past.Nomad.Faults.ReplaceAsync([Outage with { Name = "outage" }, Outage with { Name = "outage-2" }]);
            await past.Nomad.Faults.RemoveAsync("outage");
            Assert.Equal("outage-2", Assert.Single(await past.Nomad.Faults.ListAsync()).Name);
        }),
        new("Faults.ClearAsync()", [], async (past, _) =>
        {
            await past.Nomad.Faults.AddAsync(Outage);
            await past.Nomad.Faults.ClearAsync();
            Assert.Equal(HttpStatusCode.OK, await ListNodesAsync(past));
        }),
        new("Condition.SetAsync(condition)", [], async (past, _) =>
        {
            await past.Nomad.Condition.SetAsync(new ServerCondition { Follower = true });
            Assert.True((await past.Nomad.Condition.GetAsync()).Follower);
        }),
        new("Condition.ClearAsync()", [], async (past, _) =>
        {
            await past.Nomad.Condition.SetAsync(new ServerCondition { NoQuorum = true });
            await past.Nomad.Condition.ClearAsync();
            Assert.Equal(HttpStatusCode.OK, await ListNodesAsync(past));
        }),
        new("Condition.StartElectionAsync()", [], async (past, round) =>
        {
            await Repeat.IsRefusedAsync(round, () => past.Nomad.Condition.StartElectionAsync());
            Assert.True((await past.Nomad.Condition.GetAsync()).Election);
        }),
        new("Requests.WaitForAsync(method, path)", [], async (past, round) =>
        {
            var wait = past.Nomad.Requests.WaitForAsync("GET", Nodes, count: round);
            await ListNodesAsync(past);
            Assert.Equal(round, (await wait).Count);
        }),
        new("Requests.WaitForAsync(filter)", [], async (past, round) =>
        {
            var wait = past.Nomad.Requests.WaitForAsync(new RequestFilter { Route = Nodes }, count: round);
            await ListNodesAsync(past);
            Assert.Equal(round, (await wait).Count);
        }),
        new("Requests.WaitForWatchersAsync(path)", [], InterruptAWatchAsync),
        new("Requests.InterruptAsync()", [], InterruptAWatchAsync),
        new("Requests.ClearAsync()", [], async (past, _) =>
        {
            await ListNodesAsync(past);
            await past.Nomad.Requests.ClearAsync();
            Assert.Empty(await past.Nomad.Requests.ListAsync());
        }),
        new("History.ClearAsync()", [], async (past, _) =>
        {
            await past.Nomad.History.ClearAsync();
            Assert.Empty((await past.Nomad.History.GetAsync()).Changes);
            await past.Nomad.History.ShouldHaveRunAtLeastAsync("web", 2);
            await past.Nomad.History.ShouldHaveRunAtLeastAsync("agent", 2);
        }),
        new("Snapshots.SaveAsync(name)", [], async (past, _) =>
        {
            var saved = await past.Nomad.Snapshots.SaveAsync("copy");
            Assert.Equal(saved, Assert.Single(await past.Nomad.Snapshots.ListAsync(), one => one.Name == "copy"));
        }),
        new("Snapshots.RemoveAsync(name)", [], async (past, _) =>
        {
            await past.Nomad.Snapshots.SaveAsync("pa");
            await past.Nomad.Snapshots.RemoveAsync("pa");
            Assert.DoesNotContain(await past.Nomad.Snapshots.ListAsync(), one => one.Name == "pa");
        }),
        new("Snapshots.RestoreAsync(name)", [], (past, _) => AssertUndoesAsync(past, () => past.Nomad.Snapshots.RestoreAsync(Snapshot))),
        new("Snapshots.RestoreAsNomadAsync(name)", [], (past, _) =>
            AssertUndoesAsync(past, () => past.Nomad.Snapshots.RestoreAsNomadAsync(Snapshot))),
        new("State.ImportAsync(document)", StartedByAnImport, async (past, _) =>
        {
            var document = await past.Nomad.State.ExportAsync(withSecrets: true);
            await AssertUndoesAsync(past, () => past.Nomad.State.ImportAsync(document));
        }),
        new("State.ResetAsync()", ["*"], async (past, _) =>
        {
            await past.Nomad.State.ResetAsync();
            Assert.Empty(await past.Nomad.Nodes.ListAsync());
            Assert.Empty(await past.Nomad.Allocations.ListAsync());
        }),
        new("Clusters.CreateAsync(name)", [], async (past, _) =>
        {
            await using var other = await past.Nomad.Clusters.CreateAsync("other");
            Assert.Empty(await other.Nodes.ListAsync());
            await other.Nodes.AddAsync();
        }),
        new("Clusters.RemoveAsync(name)", [], async (past, _) =>
        {
            await using var other = await past.Nomad.Clusters.CreateAsync("other");
            await past.Nomad.Clusters.RemoveAsync("other");
            Assert.Empty(await past.Nomad.Clusters.ListAsync());
        }),
    ];

    private static async Task<HttpStatusCode> ListNodesAsync(PastCluster past, string? token = null)
    {
        using var http = past.Nomad.CreateClient(token ?? past.Nomad.Token);
        using var response = await http.GetAsync(Nodes);
        return response.StatusCode;
    }

    private static async Task InterruptAWatchAsync(PastCluster past, int round)
    {
        using var http = past.Nomad.CreateClient();
        var watch = http.GetAsync($"{Nodes}?index={(await past.Nomad.State.StatusAsync()).Index}");
        await past.Nomad.Requests.WaitForWatchersAsync(Nodes);
        Assert.Equal(1, await past.Nomad.Requests.InterruptAsync());
        await Assert.ThrowsAsync<HttpRequestException>(() => watch);
    }

    private static async Task AssertUndoesAsync(PastCluster past, Func<Task> replaceState)
    {
        await past.Nomad.Jobs.StopAsync("web", purge: true);
        await replaceState();
        Assert.False((await past.Nomad.Jobs.GetAsync("web")).Stop);
    }
}
