using System.Text.Json;
using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests;

/// <summary>The explanation names what a service or an earlier test has left behind.</summary>
public sealed class LeftBehindTests
{
    [Theory]
    [InlineData(null, 25)]
    [InlineData(15, 15)]
    public async Task DrainedNode_IsNamedWithItsJobs_UntilItIsEligible(int? killTimeout, int seconds)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var client = nomad.CreateClient();
        var node = await nomad.Nodes.AddAsync();
        var second = TimeSpan.FromSeconds(1);
        await nomad.Jobs.RegisterAsync("logs", j => j.OfType("system"));
        await nomad.Jobs.RunAsync("web", 1, j => j.StoppingSlowly(25 * second, killTimeout * second));
        var drained = $"{node.Name} was drained at [0-9:]+ and is still ineligible; the system job logs runs on it";

        await PutAsync(client, $"/v1/node/{node.ID}/drain", """{"DrainSpec": {"Deadline": -1, "IgnoreSystemJobs": true}}""");
        await nomad.Clock.AdvanceAsync((seconds - 1) * second);
        Assert.Matches($"{drained}; the service job web is stopping on it[.]", await ExplainAsync(client));

        await nomad.Clock.AdvanceAsync(5 * second);
        Assert.Matches($"{drained}[.]", await ExplainAsync(client));

        await nomad.Nodes.TerminateAsync(node.ID, byService: false);
        Assert.Contains("is still ineligible; its machine is off.", await ExplainAsync(client), StringComparison.Ordinal);

        await PutAsync(client, $"/v1/node/{node.ID}/eligibility", """{"Eligibility": "eligible"}""");
        Assert.DoesNotContain("is still ineligible", await ExplainAsync(client), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("eligibility", """{"Eligibility": "eligible"}""")]
    [InlineData("drain", """{"MarkEligible": true}""")]
    public async Task NodeThatWasEligibleSinceItsDrain_IsNotNamed_UntilItsNextDrain(string call, string body)
    {
        const string Drain = """{"DrainSpec": {"Deadline": -1}}""";
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var client = nomad.CreateClient();
        var node = $"/v1/node/{(await nomad.Nodes.AddAsync()).ID}";
        await PutAsync(client, $"{node}/drain", Drain);
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));

        await PutAsync(client, $"{node}/{call}", body);
        await PutAsync(client, $"{node}/eligibility", """{"Eligibility": "ineligible"}""");
        Assert.DoesNotContain("is still ineligible", await ExplainAsync(client), StringComparison.Ordinal);

        await PutAsync(client, $"{node}/drain", Drain);
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));
        Assert.Contains("is still ineligible", await ExplainAsync(client), StringComparison.Ordinal);
    }

    [Fact]
    public async Task PlannedFailure_IsNamed_UntilItIsRemoved()
    {
        const string Run = "WRITE /v1/node/:id/drain#1:lost";
        await using var nomad = await NomadServer.StartAsync();
        using var client = nomad.CreateClient();

        await PutAsync(client, "/_emulator/sweep", $$"""{"Run": "{{Run}}"}""");
        await nomad.State.ResetAsync();
        Assert.Contains(Run, await ExplainAsync(client), StringComparison.Ordinal);

        await PutAsync(client, "/_emulator/sweep", "{}");
        Assert.DoesNotContain("sweep", await ExplainAsync(client), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("slow")]
    [InlineData("lag")]
    [InlineData("election")]
    public async Task WhatClutterAndASweepHaveArranged_ComesAfterTheCause(string failure)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var client = nomad.CreateClient();
        var node = await nomad.Nodes.AddAsync();
        await nomad.Pools.AddClutterAsync("default", [ClutterKinds.Draining]);
        await nomad.Nodes.DrainAsync(node.ID);
        await PutAsync(client, "/_emulator/sweep", $$"""{"Run": "GET /v1/nodes#1:{{failure}}"}""");
        await nomad.Clock.RunAsync(client.GetAsync("/v1/nodes"));
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(2));

        var text = await ExplainAsync(client);

        Assert.DoesNotContain("The test has caused", text, StringComparison.Ordinal);
        Assert.Matches(
            @"These nodes remain after their drain:\n.*\nClutter has added these drains:\n.*\n.*\nA sweep has injected these failures:\n"
                + @"(  .*\n)+The failure .* of a sweep is planned\.\z",
            text);
    }

    [Fact]
    public async Task DrainOfClutter_IsACause_IfTheTestWaitsForIt_OrTheServiceHasChangedIt()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var client = nomad.CreateClient();
        var nodes = (await nomad.Pools.AddClutterAsync("default", [ClutterKinds.Draining])).Nodes;
        await PutAsync(client, $"/v1/node/{nodes[0].ID}/drain", """{"DrainSpec": {"Deadline": 3600000000000}}""");

        var text = await ExplainAsync(client, $"?about={nodes[1].ID}");

        Assert.Matches($"These drains are still in progress:\n.*{nodes[1].Name}.*\n.*{nodes[0].Name}", text);
        Assert.DoesNotContain("Clutter has added", text, StringComparison.Ordinal);
    }

    private static async Task PutAsync(HttpClient client, string path, string body)
    {
        using var response = await client.PutAsync(path, new StringContent(body));
        response.EnsureSuccessStatusCode();
    }

    private static async Task<string> ExplainAsync(HttpClient client, string query = "") =>
        (await client.GetFromJsonAsync<JsonElement>($"/_emulator/explanation{query}")).GetProperty("Text").GetString()!;
}
