using NomadNodes.Tests.Emulator;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Simulation;

public sealed class CollectedMachineTests : MachineTest
{
    private const string Realistic = """{"Realistic": true}""";

    [Theory]
    [InlineData("{}", "reboot")]
    [InlineData("{}", "nodes")]
    [InlineData(Realistic, "reboot")]
    [InlineData(Realistic, "nodes")]
    public async Task MachineThatIsOff_StartsWithItsDynamicMetadata(string mode, string call)
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", mode);
        await AddAsync();
        await Server.SendOkAsync("POST", $"/v1/client/metadata?node_id={TestServer.NodeId}", """{"Meta": {"rack": "r7"}}""");
        await StatusAfterAsync("1m");
        await ActAsync("terminate");
        Assert.Equal(Absent, await StatusAfterAsync("25h"));

        await (call == "nodes" ? AddAsync() : ActAsync(call));

        Assert.Equal("ready", await StatusAfterAsync("1h"));
        Assert.Equal("r7", (await Server.ReadNodeAsync()).GetProperty("Meta").GetProperty("rack").GetString());
    }

    [Theory]
    [InlineData("PUT", "/terminate")]
    [InlineData("DELETE", "")]
    public async Task MachineThatIsOff_IsForgotten_IfItIsEndedAfterwards(string method, string call)
    {
        await AddAsync();
        await ActAsync("terminate");
        await StatusAfterAsync("25h");

        await Server.SendOkAsync(method, Agent + call);

        Assert.Equal(404, (int)(await Server.SendAsync("PUT", Agent + "/reboot")).Status);
    }

    [Fact]
    public async Task SilentAgent_JoinsAgain_AsAfterAPurge()
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", Realistic);
        await AddAsync();
        await ActAsync("silence", """{"Silent": true}""");
        Assert.Equal(Absent, await StatusAfterAsync("25h"));

        await ActAsync("silence", """{"Silent": false}""");

        Assert.Equal("ready", await StatusAfterAsync("1m"));
    }
}
