using System.Text.Json.Nodes;
using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests.FalsePasses;

/// <summary>Runs the row "No driver fails" of docs/false-passes.md, with services that make sick nodes ineligible.</summary>
public sealed class DriverHealthTests
{
    public enum Controller
    {
        Correct,
        BlamesUndetectedDrivers,
        ReadsOnlyTheStatus,
        NeverUndoes,
        SkipsUndetectedDocker,
    }

    [Theory]
    [InlineData(Controller.Correct, true, true)]
    [InlineData(Controller.BlamesUndetectedDrivers, false, false)]
    [InlineData(Controller.ReadsOnlyTheStatus, true, false)]
    [InlineData(Controller.NeverUndoes, true, false)]
    [InlineData(Controller.SkipsUndetectedDocker, true, false)]
    public async Task OnlyTheCorrectService_PassesBothTests(Controller controller, bool passesFirstTest, bool passesWithAFailure)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        var nodes = await nomad.Nodes.AddAsync(3);

        var atFirst = await RunServiceAsync(nomad, controller);
        await nomad.Nodes.SetDriverAsync(nodes[0].ID, "docker", healthy: false);
        var afterFailure = await RunServiceAsync(nomad, controller);
        await nomad.Nodes.RebootAsync(nodes[0].ID, byService: false);
        var afterReboot = await RunServiceAsync(nomad, controller);
        await nomad.Nodes.SetDriverAsync(nodes[0].ID, "docker", healthy: true);
        var afterRecovery = await RunServiceAsync(nomad, controller);

        string[] sick = [nodes[0].ID];
        Assert.Equal(passesFirstTest, atFirst is []);
        Assert.Equal(passesWithAFailure, afterFailure.SequenceEqual(sick) && afterReboot.SequenceEqual(sick) && afterRecovery is []);
        await nomad.Warnings.ShouldBeEmptyAsync();
    }

    [Fact]
    public async Task Description_IsThatOfTheEvent()
    {
        await using var nomad = await NomadServer.StartAsync();
        var node = await nomad.Nodes.AddAsync();

        await nomad.Nodes.SetDriverAsync(node.ID, "docker", healthy: false, description: "daemon hangs");

        Assert.Equal("daemon hangs", (await nomad.Nodes.GetAsync(node.ID)).Events[^1].Message);
    }

    /// <summary>Runs one pass of the service, and returns the nodes that are ineligible afterwards.</summary>
    private static async Task<List<string>> RunServiceAsync(NomadServer nomad, Controller controller)
    {
        using var http = nomad.CreateClient();
        foreach (var node in (await http.GetFromJsonAsync<JsonArray>("/v1/nodes"))!)
        {
            var isSick = IsSick(node!, controller);
            if (isSick || controller is not Controller.NeverUndoes)
            {
                await http.PutAsJsonAsync($"/v1/node/{node!["ID"]}/eligibility", new { Eligibility = isSick ? "ineligible" : "eligible" });
            }
        }

        return [.. (await nomad.Nodes.ListAsync("SchedulingEligibility == ineligible")).Select(node => node.ID)];
    }

    private static bool IsSick(JsonNode node, Controller controller)
    {
        var unhealthy = node["Drivers"]!.AsObject().Select(driver => driver.Value!).Where(driver => !(bool)driver["Healthy"]!);
        return controller switch
        {
            Controller.BlamesUndetectedDrivers => unhealthy.Any(),
            Controller.ReadsOnlyTheStatus => (string?)node["Status"] != "ready",
            Controller.SkipsUndetectedDocker => unhealthy.Any(driver => (bool)driver["Detected"]!),
            _ => !(bool)node["Drivers"]!["docker"]!["Healthy"]!,
        };
    }
}
