using System.Text.Json.Nodes;
using NomadNodes.Settings;
using static NomadNodes.Testing.Tests.FalsePasses.Verdict;

namespace NomadNodes.Testing.Tests.FalsePasses;

/// <summary>Runs the rows of docs/false-passes.md on an announced termination, and on an agent that registers twice.</summary>
[Trait("Level", "Landing")]
public sealed class CloudEventTests
{
    [Theory]
    [InlineData(90, null)]
    [InlineData(3600, "removed-while-running")]
    public async Task AnnouncedTermination_PassesOnlyAServiceWhoseDrainEndsInTime(long deadlineInSeconds, string? failure)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        var spot = await nomad.Nodes.AddAsync();
        await nomad.Jobs.RunAsync("web", 4, j =>
            j.WithInGroup("Migrate", new JsonObject { ["MaxParallel"] = 1, ["MinHealthyTime"] = 120_000_000_000 }));
        await nomad.Nodes.AddAsync();
        using var http = nomad.CreateClient();

        await http.PostAsJsonAsync($"/v1/node/{spot.ID}/drain", new { DrainSpec = new { Deadline = deadlineInSeconds * 1_000_000_000 } });
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(2));
        await nomad.Nodes.TerminateAsync(spot.ID, byService: true);
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(5));

        await ShouldEndWithAsync(failure, nomad.Warnings.ShouldBeEmptyAsync(allow: [WarningKinds.ForcedDrain]));
    }

    [Fact]
    public async Task NodeThatIsSentAgain_GivesTheSecondRegistrationOfARealAgent()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var http = nomad.CreateClient();
        var node = await nomad.Nodes.AddAsync(n => n.ReadyAfter(TimeSpan.FromSeconds(9)));
        await nomad.Clock.AdvanceAsync(TimeSpan.FromSeconds(9));

        await nomad.Nodes.RegisterAsync((await http.GetFromJsonAsync<JsonNode>($"/v1/node/{node.ID}"))!);

        using var events = new StreamReader(await http.GetStreamAsync("/v1/event/stream?topic=Node&index=1"));
        List<string?> statuses = [];
        while (statuses.Count < 2)
        {
            var batch = JsonNode.Parse((await events.ReadLineAsync())!)!["Events"]?.AsArray() ?? [];
            statuses.AddRange(batch
                .Where(one => (string?)one!["Type"] == "NodeRegistration")
                .Select(one => (string?)one!["Payload"]!["Node"]!["Status"]));
        }

        Assert.Equal(["initializing", "ready"], statuses);
    }
}
