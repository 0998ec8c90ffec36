using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator.Drivers;

/// <summary>Which changes of nodes wake a job that is blocked for a missing driver.</summary>
public sealed class JobWaitingForDriverTests : DriverTest
{
    /// <summary>Nomad 1.11.3 also leaves the service blocked if the node was ineligible in between.</summary>
    [Theory]
    [InlineData("mend")]
    [InlineData("ineligible mend eligible")]
    [InlineData("mend ineligible eligible")]
    [InlineData("ineligible mend restore eligible")]
    [InlineData("import mend")]
    public async Task ServiceThatWaitsForTheDriver_IsPlaced_OnlyWhenItsJobIsEvaluated(string steps)
    {
        await PlayAsync(steps);

        Assert.Empty(await ManualCluster.RunningAsync(Server, "web"));

        await Server.SendOkAsync("PUT", "/v1/job/web/evaluate");
        await StatusAfterAsync("1m");

        Assert.Single(await ManualCluster.RunningAsync(Server, "web"));
    }

    [Theory]
    [InlineData("mend reboot")]
    [InlineData("reboot mend")]
    [InlineData("resend mend")]
    [InlineData("mend long-reboot")]
    [InlineData("ineligible mend reboot eligible")]
    [InlineData("ineligible mend long-reboot eligible")]
    [InlineData("ineligible mend restart-agent restore eligible")]
    [InlineData("mend metadata")]
    public async Task ServiceThatWaitsForTheDriver_IsPlaced_WhenARealNodeGetsANewClass(string steps)
    {
        await PlayAsync(steps);

        Assert.Single(await ManualCluster.RunningAsync(Server, "web"));
    }

    [Fact]
    public async Task ServiceThatWaitsForTheDriver_IsPlaced_WhenAnotherNodeOfTheClassBecomesEligible()
    {
        const string Resources = """ "NodeResources": {"Cpu": {"CpuShares": 4000}, "Memory": {"MemoryMB": 8192}} """;
        await AddAsync($",{Resources}");
        await ManualCluster.AddNodeAsync(Server, TestServer.OtherId, $"{Resources},");
        await Server.SendOkAsync("PUT", $"/_emulator/node/{TestServer.OtherId}/driver", Broken);
        await SetEligibilityAsync("ineligible");
        await ManualCluster.RunAsync(Server, "web", "service");
        // The job does not need this driver.
        await ActAsync("driver", """{"Name": "exec", "Healthy": false}""");

        await SetEligibilityAsync("eligible");
        await StatusAfterAsync("1m");

        Assert.Single(await ManualCluster.RunningAsync(Server, "web"));
        var classes = (await Task.WhenAll(Server.ReadNodeAsync(), Server.ReadNodeAsync(TestServer.OtherId)))
            .Select(node => node.GetProperty("ComputedClass").GetString());
        Assert.Single(classes.Distinct());
    }

    [Fact]
    public async Task ServiceThatWaitsForTheDriver_IsPlaced_WhenACopiedNodeOfTheClassJoins()
    {
        const string Attributes = """ "Attributes": {"kernel.name": "linux"}, """;
        await ManualCluster.AddNodeAsync(Server, members: Attributes);
        await ActAsync("driver", Broken);
        await ManualCluster.RunAsync(Server, "web", "service");

        await ManualCluster.AddNodeAsync(Server, TestServer.OtherId, Attributes + """
            "Events": [{"Message": "Healthy", "Subsystem": "Driver", "Details": {"driver": "docker"}, "CreateIndex": 987654}],
            """);
        await StatusAfterAsync("1m");

        Assert.Single(await ManualCluster.RunningAsync(Server, "web"));
    }

    [Fact]
    public async Task ServiceThatWaitsForADriver_IsPlaced_WhenAnAgentRestartsWithIt()
    {
        const string Machine = """
            , "Status": "ready", "Datacenter": "dc1",
            "NodeResources": {"Cpu": {"CpuShares": 4000}, "Memory": {"MemoryMB": 8192}, "Disk": {"DiskMB": 9000}}
            """;
        await Server.RegisterAsync(more: Machine + """, "Drivers": {"exec": {"Detected": true, "Healthy": true}}""");
        await ManualCluster.RunAsync(Server, "web", "service");

        await Server.RegisterAsync(more: Machine + """, "Drivers": {"docker": {"Detected": true, "Healthy": true}}""");
        await StatusAfterAsync("1m");

        Assert.Single(await ManualCluster.RunningAsync(Server, "web"));
    }

    private async Task PlayAsync(string steps)
    {
        await AddAsync();
        await ActAsync("driver", Broken);
        await ManualCluster.RunAsync(Server, "web", "service");
        foreach (var step in steps.Split(' '))
        {
            await (step switch
            {
                "mend" => ActAsync("driver", Mended),
                "reboot" => ActAsync("reboot", """{"ByService": false}"""),
                "long-reboot" => ActAsync("reboot", Times),
                "restart-agent" => AddAsync(),
                "resend" => Server.SendOkAsync("PUT", "/_emulator/nodes", (await Server.ReadNodeAsync()).GetRawText()),
                "metadata" => Server.SendOkAsync("POST", $"/v1/client/metadata?node_id={TestServer.NodeId}", """{"Meta": {"a": "b"}}"""),
                "restore" => SaveAndRestoreAsync(),
                "import" => Server.SendOkAsync("PUT", "/_emulator/state", (await Server.SendAsync("GET", "/_emulator/state")).Text),
                _ => SetEligibilityAsync(step),
            });
            await StatusAfterAsync("2m");
        }
    }

    private async Task SaveAndRestoreAsync()
    {
        await Server.SendOkAsync("PUT", "/_emulator/snapshots/saved");
        await Server.SendOkAsync("POST", "/_emulator/snapshots/saved/restore");
    }
}
