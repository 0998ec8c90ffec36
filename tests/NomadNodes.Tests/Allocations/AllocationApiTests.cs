using System.Net;
using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Allocations;

/// <summary>The checks, actions and statistics of a running allocation, and its stop.</summary>
public sealed class AllocationApiTests : ServerTest
{
    private const string Alloc = "/v1/client/allocation/" + TestServer.OtherId;

    [Theory]
    [InlineData("", HttpStatusCode.OK)]
    [InlineData("""{"Name": "a", "Provider": "consul", "Checks": [{"Type": "tcp"}]}""", HttpStatusCode.OK)]
    [InlineData("""{"Name": "a", "Provider": "nomad", "Checks": [{"Type": "tcp"}]}""", HttpStatusCode.NotImplemented)]
    public async Task Checks_AreEmpty_OnlyIfTheAllocationHasNone(string service, HttpStatusCode expected)
    {
        await PlaceAsync(service);

        foreach (var path in new[] { Alloc, "/v1/allocation/" + TestServer.OtherId })
        {
            var (status, text) = await Server.SendAsync("GET", path + "/checks");
            Assert.Equal((expected, expected == HttpStatusCode.OK), (status, text == "null"));
        }
    }

    [Fact]
    public async Task Actions_AreListed()
    {
        await PlaceAsync();

        Assert.Equal(
            (HttpStatusCode.OK, """[{"Name":"hi","Command":"/bin/echo","Args":["a"],"TaskName":"t","TaskGroupName":"g"}]"""),
            await Server.SendAsync("GET", "/v1/job/web/actions"));
        Assert.Equal((HttpStatusCode.InternalServerError, "Unknown job \"nope\""), await Server.SendAsync("GET", "/v1/job/nope/actions"));
    }

    [Theory]
    [InlineData("", "t,u")]
    [InlineData("?task=u", "u")]
    [InlineData("?task=nope", "")]
    public async Task Statistics_AreThoseOfTheRequestedTask(string query, string tasks)
    {
        await PlaceAsync();

        var stats = await Server.SendOkAsync("GET", $"{Alloc}/stats{query}");

        Assert.Equal(tasks, string.Join(',', stats.GetProperty("Tasks").EnumerateObject().Select(task => task.Name)));
    }

    [Fact]
    public async Task Stop_StoresThatItIsAReschedule()
    {
        await PlaceAsync();

        await Server.SendOkAsync("PUT", $"/v1/allocation/{TestServer.OtherId}/stop?reschedule=true");

        var alloc = await Server.SendOkAsync("GET", $"/v1/allocation/{TestServer.OtherId}");
        Assert.True(alloc.GetProperty("DesiredTransition").GetProperty("Reschedule").GetBoolean());
    }

    private Task<JsonElement> PlaceAsync(string service = "") => Server.SendOkAsync("PUT", "/_emulator/state", $$"""
        {"Nodes": [{"ID": "{{TestServer.NodeId}}", "Status": "ready"}], "Fill": true,
         "Jobs": [{"ID": "web", "TaskGroups": [{"Name": "g", "Services": [{{service}}], "Tasks": [
          {"Name": "t", "Driver": "docker", "Actions": [{"Name": "hi", "Command": "/bin/echo", "Args": ["a"]}]},
          {"Name": "u", "Driver": "docker"}]}]}],
         "Allocs": [{"ID": "{{TestServer.OtherId}}", "JobID": "web", "NodeID": "{{TestServer.NodeId}}", "ClientStatus": "running"}]}
        """);
}
