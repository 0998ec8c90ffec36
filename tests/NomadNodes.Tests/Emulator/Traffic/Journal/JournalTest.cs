using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>A test with a separate server and its request journal.</summary>
public abstract class JournalTest : ServerTest
{
    internal async Task<JsonElement[]> JournalAsync(string query = "") =>
        RequestsOf(await Server.SendOkAsync("GET", "/_emulator/requests" + query));

    internal async Task<JsonElement[]> WaitAsync(string query) =>
        RequestsOf(await Server.SendOkAsync("GET", "/_emulator/requests/wait" + query));

    internal static JsonElement[] RequestsOf(JsonElement response) => [.. response.GetProperty("Requests").EnumerateArray()];
}
