using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Agent;

/// <summary>The expected values are those of a real server with the same nodes and jobs.</summary>
public sealed class BlockedResourceMetricsTests : IAsyncLifetime
{
    private readonly TestServer _server = new(settings => settings with
    {
        Clock = new ClockSettings { Mode = ClockMode.Manual },
        Telemetry = new TelemetrySettings { PrometheusMetrics = true },
    });

    public async ValueTask InitializeAsync()
    {
        await _server.InitializeAsync();
        foreach (var (datacenter, nodeClass) in new[] { ("a", "x"), ("a", "y"), ("b", "x"), ("c", "") })
        {
            await _server.SendOkAsync("PUT", "/_emulator/nodes", $$$"""
                {"Fill": true, "Nodes": [{"Status": "ready", "NodePool": "p",
                 "Datacenter": "{{{datacenter}}}", "NodeClass": "{{{nodeClass}}}",
                 "NodeResources": {"Cpu": {"CpuShares": 4000}, "Memory": {"MemoryMB": 8192}, "Disk": {"DiskMB": 50000}} }]}
                """);
        }
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task Demand_CountsForEachDatacenterAndClass_UntilTheJobStops()
    {
        await RunAsync("wide", """ "Datacenters": ["a", "b"]""", """{"MemoryMB": 10000}""", count: 2);
        await RunAsync("busy", """ "Datacenters": ["c"]""", """{"CPU": 5000}""");
        var blocked = await ReadAsync();
        await _server.SendOkAsync("DELETE", "/v1/job/wide");
        await _server.SendOkAsync("DELETE", "/v1/job/busy");

        Assert.Equal(
            [
                "cpu c,,p 5000", "job_cpu busy,default 5000", "job_memory wide,default 20000",
                "memory a,x,p 20000", "memory a,y,p 20000", "memory b,x,p 20000", "memory b,y,p 20000",
            ],
            blocked);
        Assert.Empty(await ReadAsync());
    }

    [Fact]
    public async Task SystemJob_CountsOnlyOneOfTheNodesThatItWaitsFor()
    {
        await RunAsync("agent", """ "Type": "system", "Datacenters": ["a"]""", """{"MemoryMB": 10000}""");

        Assert.Contains("job_memory agent,default 10000", await ReadAsync());
    }

    private async Task RunAsync(string id, string members, string resources, int count = 1) =>
        await _server.SendOkAsync("PUT", "/v1/jobs", $$$"""
            {"Job": {"ID": "{{{id}}}", "NodePool": "p", {{{members}}}, "TaskGroups": [{"Name": "g", "Count": {{{count}}},
             "Tasks": [{"Name": "t", "Driver": "docker", "Resources": {{{resources}}} }]}]}}
            """);

    /// <summary>Reads the gauges that are not 0, with the values of Nomad's labels.</summary>
    private async Task<string[]> ReadAsync()
    {
        const string Prefix = "nomad.nomad.blocked_evals.";
        string[] labels = ["datacenter", "node_class", "node_pool", "job", "namespace"];
        await _server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "5s"}""");
        var lines =
            from gauge in (await _server.SendOkAsync("GET", "/v1/metrics")).GetProperty("Gauges").EnumerateArray()
            let name = gauge.GetProperty("Name").GetString()!
            where name.StartsWith(Prefix, StringComparison.Ordinal) && !name.Contains("total", StringComparison.Ordinal)
            where gauge.GetProperty("Value").GetDouble() > 0
            let values = labels.Where(label => gauge.GetProperty("Labels").TryGetProperty(label, out _))
                .Select(label => gauge.GetProperty("Labels").GetProperty(label).GetString())
            select $"{name[Prefix.Length..].Replace('.', '_')} {string.Join(',', values)} {(long)gauge.GetProperty("Value").GetDouble()}";
        return [.. lines.Order(StringComparer.Ordinal)];
    }
}
