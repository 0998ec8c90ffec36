using System.Text.Json;

namespace NomadNodes.Tests.Emulator;

/// <summary>A test with a separate server and its fault rules.</summary>
public abstract class FaultTest : ControlTest
{
    internal Task<JsonElement> PutAsync(string rules) => Server.ControlAsync("PUT", "/_emulator/faults", rules);

    internal async Task<JsonElement[]> RulesAsync() =>
        [.. (await Server.ControlAsync("GET", "/_emulator/faults")).GetProperty("Faults").EnumerateArray()];

    internal async Task<JsonElement[]> JournalAsync(string query = "") =>
        [.. (await Server.ControlAsync("GET", "/_emulator/requests" + query)).GetProperty("Requests").EnumerateArray()];

    /// <summary>So many nodes that a list of them is long.</summary>
    internal Task ScaleAsync(int count = 50) => Server.ControlAsync("POST", "/_emulator/nodes/scale", $$"""{"Count": {{count}}}""");
}
