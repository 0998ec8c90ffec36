using System.Globalization;
using System.Text.Json;
using NomadNodes.Conformance.Comparison;
using NomadNodes.Conformance.Http;

namespace NomadNodes.Conformance.Replay;

/// <summary>Plays the part of the nodes' agents through the control API.</summary>
internal sealed class EmulatorDriver(RawClient client, CancellationToken stop)
{
    private const string Control = "/_emulator";

    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(60);
    private static readonly Dictionary<string, string> Headers = new() { ["Content-Type"] = "application/json" };

    public Task ResetAsync(bool acl, string? version) => ControlAsync(
        "POST",
        "/reset",
        JsonSerializer.Serialize(new { Seed = "empty", Simulation = "manual", Edition = "community", Acl = acl, NomadVersion = version }));

    public Task RegisterAsync(string node) => ControlAsync("PUT", "/nodes", node);

    public Task StatusAsync(string node, string status) =>
        ControlAsync("PUT", $"/node/{node}/status", JsonSerializer.Serialize(new { Status = status }));

    public Task EventsAsync(string node, string events) => ControlAsync("PUT", $"/node/{node}/events", events);

    public Task ExpireAsync(string node) => ControlAsync("PUT", $"/node/{node}/expire", "{}");

    public Task ClientAsync(string node, string action) => ControlAsync("PUT", $"/node/{node}/client", action);

    public Task AdvanceAsync(TimeSpan time) =>
        ControlAsync(
            "POST",
            "/clock/advance",
            JsonSerializer.Serialize(new { By = string.Create(CultureInfo.InvariantCulture, $"{time.TotalMilliseconds}ms") }));

    private async Task ControlAsync(string method, string path, string document)
    {
        var response = await client.SendAsync(new RawRequest(method, Control + path, Headers, document), MaxWait, stop);
        if (response.Status >= 300)
        {
            throw new ScenarioStoppedException($"{method} {Control}{path}: {response.Status} {Problems.Clip(response.Body)}");
        }
    }
}
