using System.Net;
using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class RegisterTests : ServerTest
{
    [Fact]
    public async Task Register_ReturnsIndexAndIds()
    {
        var response = await Server.RegisterAsync();

        Assert.Equal(
            $$"""{"Index":8,"Nodes":[{"ID":"{{TestServer.NodeId}}","SecretID":"{{TestServer.NodeId}}"}]}""", response.GetRawText());
    }

    [Fact]
    public async Task Register_MakesUpWhatIsLeftOut()
    {
        var made = (await Server.SendOkAsync("PUT", "/_emulator/nodes", "{}")).GetProperty("Nodes")[0];
        var id = made.GetProperty("ID").GetString()!;

        var node = await Server.ReadNodeAsync(id);

        Assert.True(Guid.TryParseExact(id, "D", out _));
        Assert.True(Guid.TryParseExact(made.GetProperty("SecretID").GetString(), "D", out _));
        Assert.Equal($"node-{id[..8]}", node.GetProperty("Name").GetString());
        Assert.Equal("dc1", node.GetProperty("Datacenter").GetString());
        Assert.Equal("initializing", node.GetProperty("Status").GetString());
        Assert.Equal(JsonValueKind.Null, node.GetProperty("Drivers").ValueKind);
    }

    [Fact]
    public async Task Register_TakesTheStatusAsGiven()
    {
        await Server.RegisterAsync(more: ", \"Status\": \"ready\"");

        Assert.Equal("ready", (await Server.ReadNodeAsync()).GetProperty("Status").GetString());
    }

    [Fact]
    public async Task Register_KeepsTheSecret_OfAKnownNodeThatSendsNone()
    {
        await Server.RegisterAsync();

        var again = await Server.SendOkAsync("PUT", "/_emulator/nodes", $$"""{"ID": "{{TestServer.NodeId}}", "Name": "new"}""");

        Assert.Equal(TestServer.NodeId, again.GetProperty("Nodes")[0].GetProperty("SecretID").GetString());
        Assert.Equal("new", (await Server.ReadNodeAsync()).GetProperty("Name").GetString());
    }

    [Fact]
    public async Task RegisterList_GivesEachNodeAnIndex_InItsOrder()
    {
        var response = await Server.SendOkAsync(
            "PUT",
            "/_emulator/nodes",
            $$"""[{"ID": "{{TestServer.OtherId}}"}, {"ID": "{{TestServer.NodeId}}"}]""");

        Assert.Equal(9, response.GetProperty("Index").GetInt32());
        Assert.Equal(
            [TestServer.OtherId, TestServer.NodeId],
            response.GetProperty("Nodes").EnumerateArray().Select(node => node.GetProperty("ID").GetString()));
        Assert.Equal(8, (await Server.ReadNodeAsync(TestServer.OtherId)).GetProperty("CreateIndex").GetInt32());
        Assert.Equal(9, (await Server.ReadNodeAsync()).GetProperty("CreateIndex").GetInt32());
    }

    [Fact]
    public async Task RegisterList_MayBeEmpty()
    {
        Assert.Equal("""{"Index":7,"Nodes":[]}""", (await Server.SendOkAsync("PUT", "/_emulator/nodes", "[]")).GetRawText());
    }

    [Fact]
    public async Task RegisterList_RegistersNone_IfOneIsRejectedByTheState()
    {
        await Server.RegisterAsync();

        var errors = await Server.ErrorsAsync(
            HttpStatusCode.BadRequest,
            "PUT",
            "/_emulator/nodes",
            $$"""[{"ID": "{{TestServer.OtherId}}"}, {"ID": "{{TestServer.NodeId}}", "SecretID": "wrong"}]""");

        Assert.Equal(["node secret ID does not match. Not registering node."], errors);
        Assert.Equal(1, Server.App.NodeCount);
        Assert.Equal(8ul, Server.Index);
    }

    [Fact]
    public async Task RegisterWithFill_MakesAPlausibleMachine_TheSameEveryTime()
    {
        var body = $$"""{"Nodes": [{"ID": "{{TestServer.NodeId}}", "SecretID": "x", "NodeClass": "gpu"}], "Fill": true}""";
        await Server.SendOkAsync("PUT", "/_emulator/nodes", body);
        var first = await Server.ReadNodeAsync();
        await Server.SendOkAsync("POST", "/_emulator/reset");
        await Server.SendOkAsync("PUT", "/_emulator/nodes", body);
        var second = await Server.ReadNodeAsync();

        Assert.Equal("gpu", first.GetProperty("NodeClass").GetString());
        Assert.True(first.GetProperty("NodeResources").GetProperty("Memory").GetProperty("MemoryMB").GetInt32() > 0);
        Assert.Equal(
            ["docker", "exec", "java", "qemu", "raw_exec"],
            first.GetProperty("Drivers").EnumerateObject().Select(driver => driver.Name).Order());
        Assert.Equal(first.GetProperty("NodeResources").GetRawText(), second.GetProperty("NodeResources").GetRawText());
    }

    [Fact]
    public async Task RegisterWithoutFill_LeavesAbsentFieldsAbsent()
    {
        await Server.SendOkAsync("PUT", "/_emulator/nodes", $$"""{"Nodes": [{"ID": "{{TestServer.NodeId}}"}], "Fill": false}""");

        Assert.Equal(JsonValueKind.Null, (await Server.ReadNodeAsync()).GetProperty("NodeResources").ValueKind);
    }
}
