using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Emulator;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.ServiceDiscovery;

/// <summary>The services that simulated clients register.</summary>
public sealed class ServicesApiTests : IAsyncLifetime
{
    private const string Node = ControlServer.NodeId;

    private DedicatedServer _dedicated = null!;

    private ControlServer Server => _dedicated.Server;

    public async Task InitializeAsync()
    {
        _dedicated = await DedicatedServer.StartAsync(settings => settings with { Clock = new ClockSettings { Mode = ClockMode.Manual } });
        await Server.ControlAsync(
            "PUT",
            "/_emulator/nodes",
            $$"""{"Nodes": [{"ID": "{{Node}}", "Status": "ready", "Datacenter": "dc1"}], "Fill": true}""");
        await Server.ControlAsync("PUT", "/v1/jobs", """
            {"Job": {"ID": "web", "TaskGroups": [{"Name": "g", "Networks": [{"DynamicPorts": [{"Label": "http"}]}],
              "Services": [{"Name": "web", "Provider": "nomad", "PortLabel": "http", "Tags": ["a"]}],
              "Tasks": [{"Name": "t", "Driver": "docker", "Config": {"image": "x"},
               "Services": [{"Name": "admin", "Provider": "nomad", "PortLabel": "http"}]}]}]}}
            """);
        await Server.ControlAsync("PUT", "/v1/jobs", """
            {"Job": {"ID": "other", "TaskGroups": [{"Name": "g", "Services": [{"Name": "other", "Provider": "consul"}],
             "Tasks": [{"Name": "t", "Driver": "docker"}]}]}}
            """);
        await AdvanceAsync();
    }

    public async Task DisposeAsync() => await _dedicated.DisposeAsync();

    [Fact]
    public async Task Services_AreRegistered_WhileTheAllocationRuns()
    {
        var alloc = (await Server.ControlAsync("GET", "/v1/job/web/allocations"))[0].GetProperty("ID").GetString();

        Assert.Equal(
            ["admin", "web"],
            (await Server.ControlAsync("GET", "/v1/services"))[0]
                .GetProperty("Services")
                .EnumerateArray()
                .Select(service => service.GetProperty("ServiceName").GetString()));
        var web = (await Server.ControlAsync("GET", "/v1/service/web"))[0];
        Assert.Equal($"_nomad-task-{alloc}-group-g-web-http", web.GetProperty("ID").GetString());
        Assert.InRange(web.GetProperty("Port").GetInt32(), 20_000, 32_000);
        Assert.Equal(
            $"_nomad-task-{alloc}-t-admin-http",
            (await Server.ControlAsync("GET", "/v1/service/admin"))[0].GetProperty("ID").GetString());
        Assert.Equal(2, (await Server.ControlAsync("GET", $"/v1/allocation/{alloc}/services")).GetArrayLength());

        await Server.ControlAsync("DELETE", "/v1/job/web");
        await AdvanceAsync();

        Assert.Equal("[]", (await Server.SendAsync("GET", "/v1/services")).Text);
    }

    [Fact]
    public async Task Services_AreGone_IfTheNodeIsDown()
    {
        await Server.ControlAsync("PUT", $"/_emulator/node/{Node}/status", """{"Status": "down"}""");
        await AdvanceAsync();

        Assert.Equal("[]", (await Server.SendAsync("GET", "/v1/service/web")).Text);
    }

    [Fact]
    public async Task Services_ArePartOfTheExportedState()
    {
        var before = (await Server.SendAsync("GET", "/v1/job/web/services")).Text;
        var document = (await Server.SendAsync("GET", "/_emulator/state?secrets=true")).Text;
        await Server.ControlAsync("POST", "/_emulator/reset");

        await Server.ControlAsync("PUT", "/_emulator/state", document);

        Assert.Equal(before, (await Server.SendAsync("GET", "/v1/job/web/services")).Text);
    }

    private Task<JsonElement> AdvanceAsync() => Server.ControlAsync("POST", "/_emulator/clock/advance", """{"By": "30s"}""");
}
