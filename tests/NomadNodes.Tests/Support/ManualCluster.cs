using System.Text.Json;
using NomadNodes.Settings;

namespace NomadNodes.Tests.Support;

/// <summary>The usual steps of a test that runs jobs on a server with a manual clock.</summary>
internal static class ManualCluster
{
    public static Task<TestServer> StartAsync(string version = "2.0") => TestServer.StartAsync(settings => settings with
    {
        NomadVersion = version,
        Clock = new() { Mode = ClockMode.Manual },
        Simulation = new() { BatchDuration = TimeSpan.FromDays(1) },
    });

    /// <summary>Adds a ready and filled node. Further members end with a comma.</summary>
    public static Task AddNodeAsync(TestServer server, string id = TestServer.NodeId, string members = "") =>
        server.SendOkAsync("PUT", "/_emulator/nodes", $$"""{ {{members}} "ID": "{{id}}", "Status": "ready", "Fill": true}""");

    /// <summary>Registers a job, and lets a minute pass. Further members of its group end with a comma.</summary>
    public static async Task RunAsync(TestServer server, string id, string type, string group = "")
    {
        await server.SendOkAsync("PUT", "/v1/jobs", $$"""
            {"Job": {"ID": "{{id}}", "Type": "{{type}}",
             "TaskGroups": [{ {{group}} "Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]} }
            """);
        await AdvanceAsync(server, "1m");
    }

    public static Task AdvanceAsync(TestServer server, string time) =>
        server.SendOkAsync("POST", "/_emulator/clock/advance", $$"""{"By": "{{time}}"}""");

    public static async Task<List<JsonElement>> RunningAsync(TestServer server, string job) =>
    [
        .. (await server.SendOkAsync("GET", $"/v1/job/{job}/allocations")).EnumerateArray()
            .Where(alloc => alloc.GetProperty("ClientStatus").GetString() == "running"),
    ];
}
