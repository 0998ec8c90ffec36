using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>A test with a separate server and its fault rules.</summary>
public abstract class FaultTest : ServerTest
{
    internal Task<JsonElement> PutAsync(string rules) => Server.SendOkAsync("PUT", "/_emulator/faults", rules);

    internal async Task<JsonElement[]> RulesAsync() =>
        [.. (await Server.SendOkAsync("GET", "/_emulator/faults")).GetProperty("Faults").EnumerateArray()];

    internal async Task<JsonElement[]> JournalAsync(string query = "") =>
        [.. (await Server.SendOkAsync("GET", "/_emulator/requests" + query)).GetProperty("Requests").EnumerateArray()];

    /// <summary>So many nodes that a list of them is long.</summary>
    internal Task ScaleAsync(int count = 50) => Server.SendOkAsync("POST", "/_emulator/nodes/scale", $$"""{"Count": {{count}}}""");
}
