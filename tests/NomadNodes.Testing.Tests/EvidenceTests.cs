using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests;

/// <summary>A test gets no verdict from evidence that is missing.</summary>
public sealed class EvidenceTests
{
    [Fact]
    public async Task Assertions_ThatDroppedRequestsCouldChange_Throw()
    {
        await using var nomad =
            await NomadServer.StartAsync(o => o.Adjust = s => s with { Journal = new JournalSettings { Capacity = 2 } });
        using var client = nomad.CreateClient();
        await client.PostAsync("/v1/node/n1/purge", null);
        await client.GetAsync("/v1/nodes");
        await client.GetAsync("/v1/nodes");
        Func<Task>[] undecided =
        [
            () => nomad.Requests.ShouldHaveAsync("POST", "/v1/node/*/purge", count: 0),
            () => nomad.Requests.ShouldHaveAsync("POST", "/v1/node/*/purge"),
            () => nomad.Requests.ShouldHaveAsync("POST", "/v1/*", count: 0),
            () => nomad.Requests.CountAsync(),
        ];

        foreach (var assertion in undecided)
        {
            Assert.Contains("Journal:Capacity is 2", (await Assert.ThrowsAsync<NomadAssertionException>(assertion)).Message);
        }

        // The dropped request was a POST, so it cannot change these.
        Assert.Equal(2, (await nomad.Requests.ShouldHaveAsync("GET", "/v1/nodes", count: 2)).Count);
        Assert.Equal(2, (await nomad.Requests.ShouldHaveAsync("GET", "/v1/nodes")).Count);
        Assert.Equal(2, await nomad.Requests.CountAsync(new RequestFilter { After = 1 }));
        await nomad.Requests.ClearAsync();
        Assert.Equal(0, await nomad.Requests.CountAsync());
    }

    [Fact]
    public async Task Count_ThatDroppedRequestsCouldRaise_IsALowerBound()
    {
        await using var nomad =
            await NomadServer.StartAsync(o => o.Adjust = s => s with { Journal = new JournalSettings { Capacity = 2 } });
        using var client = nomad.CreateClient();
        await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => client.GetAsync("/v1/nodes")));

        var error = await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.Requests.ShouldHaveAsync("GET", "/v1/nodes", count: 1));

        Assert.Contains("but found 2 or more:", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Request_HasTheTimeOfTheCluster()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var client = nomad.CreateClient();
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(10));

        await client.GetAsync("/v1/nodes");

        Assert.Equal(nomad.Clock.Provider.GetUtcNow(), Assert.Single(await nomad.Requests.ListAsync()).ClusterTime);
    }

    [Fact]
    public async Task Assertion_OnABodyThatWasCut_Throws()
    {
        await using var nomad = await NomadServer.StartAsync();
        using var client = nomad.CreateClient();
        await client.PutAsJsonAsync("/v1/node/pools", new JsonObject { ["Other"] = new string('x', 70_000), ["Name"] = "gpu" });

        var error = await Assert.ThrowsAsync<NomadAssertionException>(
            () => nomad.Requests.ShouldHaveAsync(new RequestFilter { BodyPointer = "/Name" }, count: 0));

        Assert.Contains("not stored the part of request 1", error.Message);
    }

    [Fact]
    public async Task Assertions_OnWhatTheJournalHasRedacted_Throw()
    {
        await using var nomad = await NomadServer.StartAsync();
        using var client = nomad.CreateClient();
        await client.PutAsJsonAsync("/v1/node/pools", new { Name = "gpu", Meta = new { password = "v1" } });
        await nomad.Nodes.AddAsync();
        await client.GetAsync("/v1/nodes?filter=SecretID matches \"hunter3(\"");
        RequestFilter[] filters =
        [
            new() { BodyPointer = "/Meta/password", EqualTo = "v1" },
            new() { Query = new Dictionary<string, string?> { ["filter"] = "SecretID matches \"hunter3(\"" } },
        ];

        foreach (var filter in filters)
        {
            var error = await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.Requests.ShouldHaveAsync(filter, count: 0));
            Assert.Contains("has redacted or not stored", error.Message);
        }

        Assert.Equal("redacted", (await nomad.Requests.ListAsync())[1].Error);
        await nomad.Requests.ShouldHaveAsync(new RequestFilter { BodyPointer = "/Name", EqualTo = "gpu" }, count: 1);
    }

    [Fact]
    public async Task MisspelledMethod_IsRejected()
    {
        await using var nomad = await NomadServer.StartAsync();

        var error = await Assert.ThrowsAsync<NomadControlException>(() => nomad.Requests.ShouldHaveAsync("WRTIE", "*", count: 0));

        Assert.EndsWith("Did you mean WRITE?", Assert.Single(error.Errors));
    }

    [Fact]
    public async Task MisspelledMember_IsRejectedWithASuggestion()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Acl = true);
        (Func<Task> Call, string Meant)[] mistakes =
        [
            (() => nomad.Nodes.AddAsync(n => n.With("NodeClas", "x")), "NodeClass"),
            (() => nomad.Nodes.ScaleAsync(1, n => n.With("Datacentre", "x")), "Datacenter"),
            (() => nomad.Pools.AddAsync("gpu", p => p.With("Descripton", "x")), "Description"),
            (() => nomad.Jobs.RegisterAsync("web", j => j.With("Priorty", 1)), "Priority"),
            (() => nomad.Jobs.RegisterAsync("web", j => j.WithInGroup("Migrat", new JsonObject())), "Migrate"),
            (() => nomad.Jobs.RunAsync("web", 1, j => j.WithInGroup("Migrate", new JsonObject { ["MaxParalel"] = 2 })), "MaxParallel"),
            (() => nomad.Tokens.CreateAsync(t => t.With("Globl", true)), "Global"),
        ];

        foreach (var (call, meant) in mistakes)
        {
            Assert.EndsWith($"Did you mean {meant}?", (await Assert.ThrowsAsync<ArgumentException>(call)).Message);
        }

        Assert.Empty(await nomad.Nodes.ListAsync());
        Assert.Empty(await nomad.Jobs.ListAsync());
    }

    [Fact]
    public async Task MemberOfANewerNomad_IsAccepted()
    {
        await using var nomad = await NomadServer.StartAsync();

        var node = await nomad.Nodes.AddAsync(n => n.With("nodeclass", "large").With("QuantumState", "both"));

        Assert.Equal("large", node.NodeClass);
    }

    [Fact]
    public async Task RuleThatNeverApplied_FailsTheAssertion_AndIsLoggedAtTheEnd()
    {
        var log = new ConcurrentQueue<string>();
        await using (var nomad = await NomadServer.StartAsync(o => o.Log = log.Enqueue))
        {
            using var client = nomad.CreateClient();
            await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.Faults.ShouldHaveAppliedAsync());
            await nomad.Faults.AddAsync(new FaultRule { Name = "unused", Method = "PUT", Path = "/v1/node/*/drain", Status = 500 });
            await nomad.Faults.AddAsync(new FaultRule { Name = "busy", Status = 503 });
            await client.PostAsync("/v1/node/n1/drain", null);

            var error = await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.Faults.ShouldHaveAppliedAsync());
            var unknown = await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.Faults.ShouldHaveAppliedAsync("bussy"));

            await nomad.Faults.ShouldHaveAppliedAsync("busy");
            Assert.StartsWith("The fault rule 'unused' for requests PUT /v1/node/*/drain was never applied.", error.Message);
            Assert.Matches(@"\(POST, not PUT\)\s+The test has injected these failures:", error.Message);
            Assert.Matches(@"Did you mean busy\?\s+The test has injected these failures:", unknown.Message);
        }

        Assert.Contains("'unused'", Assert.Single(log, line => line.Contains("never applied")));
    }
}
