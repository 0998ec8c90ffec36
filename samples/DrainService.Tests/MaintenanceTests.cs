using System.Net;
using System.Text.Json;
using Microsoft.AspNetCore.Mvc.Testing;
using NomadNodes.Settings;
using NomadNodes.Testing;

namespace DrainService.Tests;

public sealed class MaintenanceTests(ITestOutputHelper output)
{
    [Fact]
    public async Task Put_EmptiesTheNode()
    {
        await using var nomad = await StartNomadAsync();
        await using var service = new WebApplicationFactory<Program>().WithNomad(nomad);
        using var client = service.CreateClient();
        var nodes = await nomad.Nodes.AddAsync(2);
        await nomad.Jobs.RunAsync("web", count: 4);

        var accepted = await client.PutAsync(PathOf(nodes[0].ID), null);
        var meanwhile = await StateAsync(client, nodes[0].ID);
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(10));

        Assert.Equal(HttpStatusCode.Accepted, accepted.StatusCode);
        Assert.Equal("draining", meanwhile);
        Assert.Equal("empty", await StateAsync(client, nodes[0].ID));
        var running = await nomad.Jobs.WaitForRunningAsync("web");
        Assert.All(running, allocation => Assert.Equal(nodes[1].ID, allocation.NodeID));
    }

    [Fact]
    public async Task Put_EmptiesTheNode_EvenIfTheOthersAreFull()
    {
        await using var nomad = await StartNomadAsync();
        await using var service = new WebApplicationFactory<Program>().WithNomad(nomad);
        using var client = service.CreateClient();
        var other = await nomad.Nodes.AddAsync();
        await nomad.Pools.UseAsync("default", cpu: 1);
        var node = await nomad.Nodes.AddAsync();
        await nomad.Jobs.RunAsync("web");

        await client.PutAsync(PathOf(node.ID), null);
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(10));
        var state = await StateAsync(client, node.ID);
        await nomad.Pools.UseAsync("default", cpu: 0);
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));

        // Nomad stops the job, and runs it again when there is room.
        Assert.Equal("empty", state);
        Assert.Equal(other.ID, Assert.Single(await nomad.Jobs.WaitForRunningAsync("web")).NodeID);
    }

    [Fact]
    public async Task Get_WaitsWithoutPolling_UntilTheNodeIsEmpty()
    {
        await using var nomad = await StartNomadAsync();
        await using var service = new WebApplicationFactory<Program>().WithNomad(nomad);
        using var client = service.CreateClient();
        var node = await nomad.Nodes.AddAsync();
        await nomad.Jobs.RunAsync("web");
        await nomad.Nodes.AddAsync();
        await client.PutAsync(PathOf(node.ID), null);

        var wait = StateAsync(client, node.ID, "?wait=true");
        await nomad.Requests.WaitForWatchersAsync($"/v1/node/{node.ID}");
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));

        Assert.Equal("empty", await wait);
        Assert.InRange((await nomad.Requests.ListAsync(new RequestFilter { Method = "GET" })).Count, 2, 6);
    }

    [Fact]
    public async Task Get_Waits_WhileTasksStopAfterTheDeadline()
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Clock, o.StopDelay) = (ClockMode.Manual, TimeSpan.FromMinutes(2)));
        await using var service = new WebApplicationFactory<Program>().WithNomad(nomad);
        using var client = service.CreateClient();
        var node = await nomad.Nodes.AddAsync();
        await nomad.Jobs.RunAsync("report", count: 1, j => j.OfType("batch").Ending(TimeSpan.FromHours(24)));
        await client.PutAsync(PathOf(node.ID), null);

        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(61));
        Assert.Equal("draining", await StateAsync(client, node.ID));

        var wait = StateAsync(client, node.ID, "?wait=true");
        await nomad.Requests.WaitForWatchersAsync($"/v1/node/{node.ID}/allocations");
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(2));
        Assert.Equal("empty", await wait);
    }

    [Fact]
    public async Task Get_DoesNotReportEmpty_ForABusyNodeWithoutHeartbeats()
    {
        await using var nomad = await StartNomadAsync();
        await using var service = new WebApplicationFactory<Program>().WithNomad(nomad);
        using var client = service.CreateClient();
        var node = await nomad.Nodes.AddAsync();
        await nomad.Jobs.RunAsync("web", count: 2);
        await nomad.Nodes.SilenceAsync(node.ID);

        await client.PutAsync(PathOf(node.ID), null);
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(10));

        Assert.Equal("closed", await StateAsync(client, node.ID));
    }

    [Fact]
    public async Task Delete_GivesTheNodeBack()
    {
        await using var nomad = await StartNomadAsync();
        await using var service = new WebApplicationFactory<Program>().WithNomad(nomad);
        using var client = service.CreateClient();
        var node = await nomad.Nodes.AddAsync(n => n.Ineligible());

        await client.DeleteAsync(PathOf(node.ID));

        Assert.Equal("in use", await StateAsync(client, node.ID));
        Assert.Equal("eligible", (await nomad.Nodes.GetAsync(node.ID)).SchedulingEligibility);
    }

    [Fact]
    public async Task Put_TriesAgain_WhileTheClusterHasNoLeader()
    {
        await using var nomad = await StartNomadAsync();
        await using var service = new WebApplicationFactory<Program>().WithNomad(nomad);
        using var client = service.CreateClient();
        var node = await nomad.Nodes.AddAsync();
        await nomad.Faults.AddAsync(new FaultRule { Path = "/v1/node/*/drain", NoLeader = true, Count = 2 });

        var response = await client.PutAsync(PathOf(node.ID), null);

        Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
        var tries = await nomad.Requests.ShouldHaveAsync("PUT", "/v1/node/*/drain", count: 3);
        Assert.Equal([500, 500, 200], tries.Select(request => request.Status!.Value));
        Assert.All(tries, request => Assert.Equal("drain-service", request.ReadBody().GetProperty("Meta").GetProperty("by").GetString()));
    }

    [Fact]
    public async Task Put_SaysWhatNomadSays_IfItGoesOnHavingNoLeader()
    {
        await using var nomad = await StartNomadAsync();
        await using var service = new WebApplicationFactory<Program>().WithNomad(nomad);
        using var client = service.CreateClient();
        var node = await nomad.Nodes.AddAsync();
        await nomad.Faults.AddAsync(new FaultRule { NoLeader = true });

        var response = await client.PutAsync(PathOf(node.ID), null);

        Assert.Equal(HttpStatusCode.BadGateway, response.StatusCode);
        Assert.Equal("Nomad: No cluster leader", await response.Content.ReadAsStringAsync());
    }

    [Fact]
    public async Task Put_IsRefused_IfTheTokenMayOnlyRead()
    {
        await using var nomad = await StartNomadAsync(acl: true);
        var reader = await nomad.Tokens.CreateAsync(t => t.WithPolicy("reader", """node { policy = "read" }"""));
        await using var service = new WebApplicationFactory<Program>().WithNomad(nomad, reader.SecretID);
        using var client = service.CreateClient();
        var node = await nomad.Nodes.AddAsync();

        var response = await client.PutAsync(PathOf(node.ID), null);

        Assert.Equal(HttpStatusCode.Forbidden, response.StatusCode);
        Assert.False((await nomad.Nodes.GetAsync(node.ID)).Drain);
    }

    [Fact]
    public async Task Put_FindsNothing_IfThereIsNoSuchNode()
    {
        await using var nomad = await StartNomadAsync();
        await using var service = new WebApplicationFactory<Program>().WithNomad(nomad);
        using var client = service.CreateClient();

        var response = await client.PutAsync(PathOf(Guid.NewGuid().ToString()), null);

        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
    }

    // Time stands still until the test advances it, so that nothing here waits for real time.
    private Task<NomadServer> StartNomadAsync(bool acl = false) => NomadServer.StartAsync(o =>
    {
        o.Acl = acl;
        o.Clock = ClockMode.Manual;
        o.Log = output.WriteLine;
    });

    private static Uri PathOf(string node, string query = "") => new($"/maintenance/{node}{query}", UriKind.Relative);

    private static async Task<string?> StateAsync(HttpClient client, string node, string query = "") =>
        (await client.GetFromJsonAsync<JsonElement>(PathOf(node, query))).GetProperty("state").GetString();
}
