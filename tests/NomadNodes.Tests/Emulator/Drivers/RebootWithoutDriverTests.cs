using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator.Drivers;

/// <summary>What becomes of the tasks of a machine whose driver does not work after a short reboot.</summary>
public sealed class RebootWithoutDriverTests : DriverTest
{
    private const string ShortReboot = """{"JoinAfter": "5s", "ByService": false}""";

    [Theory]
    [InlineData("service", "docker", TestServer.OtherId)]
    [InlineData("service", "exec", TestServer.NodeId)]
    [InlineData("batch", "docker", TestServer.OtherId)]
    public async Task Work_Moves_IfItNeedsTheDriver(string type, string driver, string node)
    {
        await UseAsync(await ManualCluster.StartAsync());
        await AddAsync();
        await ManualCluster.RunAsync(Server, "web", type);
        await ManualCluster.AddNodeAsync(Server, TestServer.OtherId);
        await ActAsync("driver", $$"""{"Name": "{{driver}}", "Healthy": false}""");

        await ActAsync("reboot", ShortReboot);
        await StatusAfterAsync("2m");

        Assert.Equal(node, Assert.Single(await ManualCluster.RunningAsync(Server, "web")).GetProperty("NodeID").GetString());
    }

    [Fact]
    public async Task SystemJob_ReturnsWithTheDriver()
    {
        await AddAsync();
        await ManualCluster.RunAsync(Server, "logs", "system");
        await ActAsync("driver", Broken);

        await ActAsync("reboot", ShortReboot);
        await StatusAfterAsync("2m");
        Assert.Empty(await ManualCluster.RunningAsync(Server, "logs"));

        await ActAsync("driver", Mended);
        await StatusAfterAsync("1m");
        Assert.Single(await ManualCluster.RunningAsync(Server, "logs"));
    }

    [Fact]
    public async Task TaskOfAnotherDriver_EndsWithItsSibling()
    {
        await AddAsync();
        await Server.SendOkAsync("PUT", "/v1/jobs", """
            {"Job": {"ID": "web",
             "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "a", "Driver": "docker"}, {"Name": "b", "Driver": "exec"}]}]}}
            """);
        await StatusAfterAsync("1m");
        await ActAsync("driver", Broken);

        await ActAsync("reboot", ShortReboot);
        await StatusAfterAsync("20s");

        var alloc = Assert.Single((await Server.SendOkAsync("GET", "/v1/job/web/allocations")).EnumerateArray());
        Assert.Equal("failed", alloc.GetProperty("ClientStatus").GetString());
        Assert.Equal("dead", alloc.GetProperty("TaskStates").GetProperty("b").GetProperty("State").GetString());
    }
}
