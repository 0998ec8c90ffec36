using System.Text.Json;

namespace NomadNodes.Tests.Emulator;

/// <summary>A test with a separate server and its request journal.</summary>
public abstract class JournalTest : ControlTest
{
    internal async Task<JsonElement[]> JournalAsync(string query = "") =>
        RequestsOf(await Server.ControlAsync("GET", "/_emulator/requests" + query));

    internal async Task<JsonElement[]> WaitAsync(string query) =>
        RequestsOf(await Server.ControlAsync("GET", "/_emulator/requests/wait" + query));

    internal static JsonElement[] RequestsOf(JsonElement response) => [.. response.GetProperty("Requests").EnumerateArray()];
}
