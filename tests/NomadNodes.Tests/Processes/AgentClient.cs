using System.Globalization;
using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

/// <summary>The few calls that these tests make.</summary>
internal static class AgentClient
{
    /// <summary>Registers nodes with these names and gives the index of the write.</summary>
    internal static async Task<ulong> PutNodesAsync(this HttpClient client, params string[] names)
    {
        using var response = await client.PutAsJsonAsync("/_emulator/nodes", names.Select(name => new { Name = name }));
        response.EnsureSuccessStatusCode();
        using var body = JsonDocument.Parse(await response.Content.ReadAsByteArrayAsync());
        return body.RootElement.GetProperty("Index").GetUInt64();
    }

    /// <summary>The list as it came, and its X-Nomad-Index.</summary>
    internal static async Task<(string Body, string? Index)> GetListAsync(this HttpClient client)
    {
        using var response = await client.GetAsync(new Uri("/v1/nodes", UriKind.Relative));
        response.EnsureSuccessStatusCode();
        return (await response.Content.ReadAsStringAsync(), response.Headers.GetValues("X-Nomad-Index").Single());
    }

    /// <summary>Waits until the only node is ready, and returns its stub.</summary>
    internal static async Task<JsonElement> FirstReadyNodeAsync(this HttpClient client)
    {
        var index = 0UL;
        using var timeout = new CancellationTokenSource(Timeouts.Long);
        while (true)
        {
            using var response = await client.GetAsync($"/v1/nodes?index={index}", timeout.Token);
            response.EnsureSuccessStatusCode();
            index = Math.Max(1, ulong.Parse(response.Headers.GetValues("X-Nomad-Index").Single(), CultureInfo.InvariantCulture));
            using var nodes = JsonDocument.Parse(await response.Content.ReadAsByteArrayAsync(timeout.Token));
            if (nodes.RootElement.GetArrayLength() == 0)
            {
                continue;
            }

            var node = Assert.Single(nodes.RootElement.EnumerateArray());
            if (node.GetProperty("Status").GetString() == "ready")
            {
                return node.Clone();
            }
        }
    }

    /// <summary>The ModifyIndex of every node, by name.</summary>
    internal static async Task<IReadOnlyDictionary<string, ulong>> GetNodesAsync(this HttpClient client)
    {
        using var nodes = JsonDocument.Parse((await client.GetListAsync()).Body);
        return nodes.RootElement.EnumerateArray().ToDictionary(
            node => node.GetProperty("Name").GetString()!, node => node.GetProperty("ModifyIndex").GetUInt64());
    }
}
