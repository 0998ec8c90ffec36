using System.Text.Json.Nodes;
using NomadNodes.Settings;
using static NomadNodes.Testing.Tests.FalsePasses.Verdict;

namespace NomadNodes.Testing.Tests.FalsePasses;

/// <summary>Runs the section "Cancel a drain" of docs/false-passes.md with two nodes.</summary>
[Trait("Level", "Landing")]
public sealed class CancelledDrainTests
{
    private const string Hangs = "there is no drain-started";
    private const string Terminated = "The machine was terminated.";

    /// <summary>What a service does when its drain is cancelled. The first four ways are correct.</summary>
    public enum Reaction
    {
        GoesOn,
        GoesOnAfterATimeout,
        DrainsAgain,
        StopsWithAnError,
        WaitsForCompletion,
        WaitsForIneligible,
        WaitsForIneligibleAndChecksTheDrain,
    }

    [Theory]
    [InlineData(Reaction.GoesOn, null, null)]
    [InlineData(Reaction.GoesOnAfterATimeout, null, null)]
    [InlineData(Reaction.DrainsAgain, null, null)]
    [InlineData(Reaction.StopsWithAnError, null, null)]
    [InlineData(Reaction.WaitsForCompletion, Hangs, Hangs)]
    [InlineData(Reaction.WaitsForIneligible, Hangs, Terminated)]
    [InlineData(Reaction.WaitsForIneligibleAndChecksTheDrain, Hangs, null)]
    public async Task Recipe_PassesOnlyACorrectService(Reaction reaction, string? failureIfEligible, string? failureIfIneligible)
    {
        // Unlike a service that polls, one that blocks would see the node between two writes of the test.
        foreach (var blocks in new[] { false, true })
        {
            await ShouldEndWithAsync(failureIfEligible, FollowRecipeAsync(reaction, blocks, markEligible: true));
            await ShouldEndWithAsync(failureIfIneligible, FollowRecipeAsync(reaction, blocks, markEligible: false));
        }
    }

    private static async Task FollowRecipeAsync(Reaction reaction, bool blocks, bool markEligible)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        var old = await nomad.Nodes.AddAsync(2);
        var spreads = JsonNode.Parse("""[{"Attribute": "${node.unique.id}", "Weight": 100}]""");
        await nomad.Jobs.RunAsync("web", 4, j => j.With("Spreads", spreads));
        await nomad.Nodes.AddAsync();
        using var http = nomad.CreateClient();
        var node = old[0];
        List<string> terminated = [];

        var service = new Service(http, nomad.Clock.Provider, TerminateAsync, reaction, blocks).RetireAsync(old.Select(one => one.ID));
        await nomad.Clock.RunUntilAsync(service, async () => (await nomad.Nodes.GetAsync(node.ID)).Drain);
        if (markEligible)
        {
            await nomad.Nodes.CancelDrainAsync(node.ID, markEligible: true);
        }
        else
        {
            await nomad.Nodes.CancelDrainAsync(node.ID, markEligible: false);
        }

        var error = await Record.ExceptionAsync(() => nomad.Clock.RunForAsync(service, TimeSpan.FromMinutes(8)));

        var isDrainedAgain = (await nomad.Nodes.GetAsync(node.ID)).LastDrain?.Status == "complete";
        Assert.True(isDrainedAgain || !terminated.Contains(node.ID), Terminated);
        if (error is null)
        {
            await nomad.History.ShouldHaveInOrderAsync(old[1].ID, ["drain-started"]);
        }
        else
        {
            Assert.Contains($"The drain of {node.ID} was cancelled.", error.Message, StringComparison.Ordinal);
        }

        await nomad.History.ShouldHaveBeenBelowAtMostAsync("web", TimeSpan.FromSeconds(75));
        await nomad.Warnings.ShouldBeEmptyAsync();

        Task TerminateAsync(string id)
        {
            terminated.Add(id);
            return nomad.Nodes.TerminateAsync(id, byService: true);
        }
    }

    private sealed class Service(HttpClient nomad, TimeProvider time, Func<string, Task> terminate, Reaction reaction, bool blocks)
    {
        public async Task RetireAsync(IEnumerable<string> ids)
        {
            foreach (var id in ids)
            {
                if (await DrainAsync(id) || (reaction is Reaction.DrainsAgain && await DrainAsync(id)))
                {
                    await terminate(id);
                }
                else if (reaction is Reaction.StopsWithAnError)
                {
                    throw new InvalidOperationException($"The drain of {id} was cancelled.");
                }
            }
        }

        /// <summary>Returns whether the service takes the node for drained.</summary>
        private async Task<bool> DrainAsync(string id)
        {
            using var response = await nomad.PostAsJsonAsync($"/v1/node/{id}/drain", new { DrainSpec = new { Deadline = 0 } });
            response.EnsureSuccessStatusCode();
            var timeout = time.GetUtcNow().AddMinutes(5);
            var query = "";
            while (true)
            {
                await (blocks ? Task.CompletedTask : Task.Delay(TimeSpan.FromSeconds(30), time));
                var node = (await nomad.GetFromJsonAsync<JsonNode>($"/v1/node/{id}{query}"))!;
                query = blocks ? $"?index={node["ModifyIndex"]}&wait=30s" : "";
                var isComplete = (string?)node["LastDrain"]!["Status"] == "complete";
                var isOver = reaction switch
                {
                    Reaction.GoesOnAfterATimeout => isComplete || time.GetUtcNow() > timeout,
                    Reaction.WaitsForCompletion => isComplete,
                    Reaction.WaitsForIneligible or Reaction.WaitsForIneligibleAndChecksTheDrain =>
                        node["DrainStrategy"] is null && (string?)node["SchedulingEligibility"] == "ineligible",
                    _ => node["DrainStrategy"] is null,
                };
                if (isOver)
                {
                    return isComplete || reaction is Reaction.WaitsForIneligible;
                }
            }
        }
    }
}
