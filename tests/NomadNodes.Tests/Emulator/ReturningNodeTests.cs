using NomadNodes.Settings;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>A node returns that is disconnected although it has missed no heartbeat.</summary>
public sealed class ReturningNodeTests : MachineTest
{
    private const string Ready = """{"Status": "ready"}""";

    [Theory]
    [InlineData("status", Ready)]
    [InlineData("reboot", """{"ByService": false}""")]
    public async Task NodeThatTheTestHasDisconnected_BecomesReady_AndKeepsItsWork(string call, string body)
    {
        await AddAsync();
        await ManualCluster.RunAsync(Server, "web", "service", """ "Disconnect": {"LostAfter": 3600000000000},""");
        await ActAsync("status", """{"Status": "disconnected"}""");
        await StatusAfterAsync("1m");

        await ActAsync(call, body);

        Assert.Equal("ready", await StatusAfterAsync("1m"));
        Assert.Single(await ManualCluster.RunningAsync(Server, "web"));
    }

    [Theory]
    [InlineData("status", Ready)]
    [InlineData("reboot", """{"ByService": false}""")]
    public async Task CopiedNode_BecomesReady(string call, string body)
    {
        await Server.SendOkAsync("PUT", "/_emulator/state", $$"""{"Nodes": [{"ID": "{{TestServer.NodeId}}", "Status": "disconnected"}]}""");

        await ActAsync(call, body);

        Assert.Equal("ready", await StatusAfterAsync("20s"));
    }

    [Fact]
    public async Task RestartOfTheServer_DoesNotKeepItInitializing()
    {
        using var directory = new StorageDirectory();
        await UseAsync(await TestServer.StartAsync(settings =>
            Manual(settings) with { Data = new DataSettings { Directory = directory.Path } }));
        await AddAsync();
        await ActAsync("status", """{"Status": "disconnected"}""");
        await ActAsync("status", Ready);

        await Server.RestartAsync();

        Assert.Equal("ready", await StatusAfterAsync("20s"));
        await UseAsync(await TestServer.StartAsync());
    }
}
