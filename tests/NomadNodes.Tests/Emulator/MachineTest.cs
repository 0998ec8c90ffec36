using System.Text.Json;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>A test of one machine, on a server with a manual clock.</summary>
public abstract class MachineTest : IAsyncLifetime
{
    protected const string Agent = $"/_emulator/node/{TestServer.NodeId}";
    protected const string Node = $"/v1/node/{TestServer.NodeId}";
    protected const string Absent = "absent";
    protected const string Times = """{"JoinAfter": "90s", "ReadyAfter": "10s"}""";

    internal TestServer Server { get; private set; } = new(Manual);

    public ValueTask InitializeAsync() => Server.InitializeAsync();

    public ValueTask DisposeAsync() => Server.DisposeAsync();

    internal static ServerSettings Manual(ServerSettings settings) =>
        settings with { Clock = new ClockSettings { Mode = ClockMode.Manual } };

    /// <summary>Stops the server, and goes on with another one.</summary>
    internal async Task UseAsync(TestServer other)
    {
        await Server.DisposeAsync();
        Server = other;
    }

    protected Task<JsonElement> AddAsync(string more = "") => Server.SendOkAsync("PUT", "/_emulator/nodes", $$"""
        {"Fill": true, "Nodes": [{"ID": "{{TestServer.NodeId}}", "SecretID": "{{TestServer.NodeId}}", "Status": "ready"{{more}} }]}
        """);

    protected Task<JsonElement> ActAsync(string call, string? body = null) => Server.SendOkAsync("PUT", $"{Agent}/{call}", body);

    protected async Task<string> StatusAfterAsync(string time)
    {
        await Server.SendOkAsync("POST", "/_emulator/clock/advance", $$"""{"By": "{{time}}"}""");
        return Server.Cluster.Store.Current.Nodes.Find(UuidKey.Of(TestServer.NodeId))?.Record.Status ?? Absent;
    }
}
