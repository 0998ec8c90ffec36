using System.Text.Json.Nodes;
using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests.FalsePasses;

/// <summary>Runs the row "Your service never has to undo its work" of docs/false-passes.md.</summary>
[Trait("Level", "Landing")]
public sealed class UndoTests
{
    public enum Undo
    {
        RestoresEachNode,
        LeavesAllIneligible,
        MakesAllEligible,
    }

    /// <param name="undo">What the service does when it is stopped. Only the first way is correct.</param>
    /// <param name="changedNodes">A service can change only the node that it drains, or make all its nodes ineligible at once.</param>
    /// <param name="passesFirstTest">Whether it passes if all nodes are eligible.</param>
    /// <param name="passesSecondTest">Whether it passes if its first node is ineligible.</param>
    [Theory]
    [InlineData(Undo.RestoresEachNode, 1, true, true)]
    [InlineData(Undo.RestoresEachNode, 2, true, true)]
    [InlineData(Undo.LeavesAllIneligible, 1, false, true)]
    [InlineData(Undo.LeavesAllIneligible, 2, false, false)]
    [InlineData(Undo.MakesAllEligible, 1, true, false)]
    [InlineData(Undo.MakesAllEligible, 2, true, false)]
    public async Task OnlyTheCorrectService_PassesBothTests(Undo undo, int changedNodes, bool passesFirstTest, bool passesSecondTest)
    {
        Assert.Equal(passesFirstTest, await PassesAsync(undo, changedNodes, isFirstEligible: true));
        Assert.Equal(passesSecondTest, await PassesAsync(undo, changedNodes, isFirstEligible: false));
    }

    private static async Task<bool> PassesAsync(Undo undo, int changedNodes, bool isFirstEligible)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        var old = await nomad.Nodes.AddAsync(2, (n, _) => n.WithClass("old"));
        await nomad.Jobs.RunAsync("report", count: 2, j =>
            j.OfType("batch").Ending(TimeSpan.FromHours(24)).WithConstraint("", "distinct_hosts", "true"));
        await nomad.Nodes.SetEligibilityAsync(old[0].ID, isFirstEligible);
        var before = await ListEligibilityAsync(nomad);
        using var http = nomad.CreateClient();
        var order = new TaskCompletionSource();

        var service = RunServiceAsync(http, [.. old.Take(changedNodes).Select(node => node.ID)], order.Task, undo);
        await nomad.Clock.RunUntilAsync(service, async () => (await nomad.Nodes.GetAsync(old[0].ID)).Drain);
        order.SetResult();
        await nomad.Clock.RunAsync(service);

        await nomad.Warnings.ShouldBeEmptyAsync();
        return before.SequenceEqual(await ListEligibilityAsync(nomad));
    }

    private static async Task<List<string>> ListEligibilityAsync(NomadServer nomad) =>
        [.. (await nomad.Nodes.ListAsync()).Select(node => node.SchedulingEligibility)];

    /// <summary>Makes its nodes ineligible, and drains the first one until the order is withdrawn.</summary>
    private static async Task RunServiceAsync(HttpClient nomad, string[] ids, Task withdrawal, Undo undo)
    {
        Dictionary<string, string?> earlier = [];
        foreach (var id in ids)
        {
            earlier[id] = (string?)(await nomad.GetFromJsonAsync<JsonNode>($"/v1/node/{id}"))!["SchedulingEligibility"];
            await PostAsync($"{id}/eligibility", new { Eligibility = "ineligible" });
        }

        await PostAsync($"{ids[0]}/drain", new { DrainSpec = new { Deadline = 0 } });
        await withdrawal;
        await PostAsync($"{ids[0]}/drain", new { MarkEligible = false });
        foreach (var id in undo is Undo.LeavesAllIneligible ? [] : ids)
        {
            await PostAsync($"{id}/eligibility", new { Eligibility = undo is Undo.MakesAllEligible ? "eligible" : earlier[id] });
        }

        async Task PostAsync(string path, object body)
        {
            using var response = await nomad.PostAsJsonAsync($"/v1/node/{path}", body);
            response.EnsureSuccessStatusCode();
        }
    }
}
