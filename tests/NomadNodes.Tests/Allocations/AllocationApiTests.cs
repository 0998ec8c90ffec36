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
            (HttpStatusCode.OK, """[{"Args":["a"],"Command":"/bin/echo","Name":"hi","TaskGroupName":"g","TaskName":"t"}]"""),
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

    [Fact]
    public async Task PortsOfTasks_AreAmongTheSharedOnes_OnlyInTheReadOfOneAllocation()
    {
        await Server.SendOkAsync("PUT", "/_emulator/state", $$$"""
            {"Nodes": [{"ID": "{{{TestServer.NodeId}}}", "Status": "ready"}], "Fill": true,
             "Jobs": [{"ID": "web", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}],
             "Allocs": [{"ID": "{{{TestServer.OtherId}}}", "JobID": "web", "NodeID": "{{{TestServer.NodeId}}}", "AllocatedResources": {
              "Tasks": {"t": {"Networks": [{"ReservedPorts": [{"Label": "task", "Value": 6379}]}]} },
              "Shared": {"Ports": [{"Label": "group", "Value": 5432}]} } }]}
            """);

        Assert.Equal(["group", "task"], LabelsOf(await Server.SendOkAsync("GET", $"/v1/allocation/{TestServer.OtherId}")));
        Assert.Equal(["group"], LabelsOf((await Server.SendOkAsync("GET", $"/v1/node/{TestServer.NodeId}/allocations"))[0]));
        Assert.Equal(["group"], LabelsOf((await Server.SendOkAsync("GET", "/v1/allocations?resources=true"))[0]));

        using var stream = await RawStream.OpenAsync(Server.Port, "?topic=Allocation");
        Assert.Equal("{}", await stream.NextLineAsync().WaitAsync(Timeouts.Long));
        await Server.SendOkAsync("PUT", $"/v1/allocation/{TestServer.OtherId}/stop");
        using var line = JsonDocument.Parse((await stream.NextLineAsync().WaitAsync(Timeouts.Long))!);
        Assert.Equal(["group"], LabelsOf(line.RootElement.GetProperty("Events")[0].GetProperty("Payload").GetProperty("Allocation")));

        static IEnumerable<string?> LabelsOf(JsonElement alloc) =>
            from port in alloc.GetProperty("AllocatedResources").GetProperty("Shared").GetProperty("Ports").EnumerateArray()
            select port.GetProperty("Label").GetString();
    }

    private Task<JsonElement> PlaceAsync(string service = "") => Server.SendOkAsync("PUT", "/_emulator/state", $$"""
        {"Nodes": [{"ID": "{{TestServer.NodeId}}", "Status": "ready"}], "Fill": true,
         "Jobs": [{"ID": "web", "TaskGroups": [{"Name": "g", "Services": [{{service}}], "Tasks": [
          {"Name": "t", "Driver": "docker", "Actions": [{"Name": "hi", "Command": "/bin/echo", "Args": ["a"]}]},
          {"Name": "u", "Driver": "docker"}]}]}],
         "Allocs": [{"ID": "{{TestServer.OtherId}}", "JobID": "web", "NodeID": "{{TestServer.NodeId}}", "ClientStatus": "running"}]}
        """);
}
