using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Text.Json.Nodes;

namespace RollingDrain;

/// <summary>Retires the nodes of the class "old", one after another: it drains a node, ends its machine, and purges it.</summary>
/// <remarks>
/// It stops with an exception if a drain is cancelled, a busy node is down, or a request gets no response. It retries a server error
/// for less than a second. It does not check that the other nodes have capacity for the allocations.
/// It can terminate a busy machine whose node is down, because Nomad eventually garbage collects the lost allocations.
/// With ACLs, the token needs read-job in every namespace. Otherwise, Nomad hides allocations, and a busy node looks empty.
/// </remarks>
/// <param name="nomad">The client for Nomad's API.</param>
/// <param name="endMachine">Ends the machine of the node with an ID, as a cloud does. It can return before the machine is off.</param>
internal class Worker(HttpClient nomad, Func<string, Task> endMachine)
{
    private const int MaxAttempts = 5;

    // Longer than the deadline of a drain.
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(70);

    public virtual async Task RunAsync()
    {
        foreach (var id in await ListAsync())
        {
            await RetireAsync(id);
        }
    }

    protected async Task RetireAsync(string id)
    {
        var withinAnHour = new { DrainSpec = new { Deadline = 3_600_000_000_000 } };
        using var drain = await SendAsync(HttpMethod.Post, $"/v1/node/{id}/drain", withinAnHour);
        await WaitForDrainAsync(id);
        await endMachine(id);
        // A node whose agent still runs would register again. Even a finished job can keep a dead node disconnected.
        await WaitUntilAsync($"/v1/node/{id}", node => (string?)node["Status"] is "down" or "disconnected");
        using var purge = await SendAsync(HttpMethod.Post, $"/v1/node/{id}/purge");
    }

    protected virtual async Task WaitForDrainAsync(string id)
    {
        var drained = await WaitUntilAsync($"/v1/node/{id}", node => node["DrainStrategy"] is null);
        if ((string?)drained["LastDrain"]?["Status"] != "complete")
        {
            throw new InvalidOperationException($"The drain of the node {id} was cancelled.");
        }

        // A drain that reaches its deadline ends while tasks still stop.
        var left = await WaitUntilAsync($"/v1/node/{id}/allocations", allocations => !HasWork(allocations, "pending", "running"));
        if (HasWork(left, "lost", "unknown"))
        {
            throw new InvalidOperationException($"Nomad has lost contact with the node {id}, whose tasks may still run.");
        }

        // A system job can stay on a drained node for ever.
        static bool HasWork(JsonNode allocations, params string[] statuses) => allocations.AsArray()
            .Any(one => statuses.Contains((string)one!["ClientStatus"]!) && (string?)one["Job"]!["Type"] is "service" or "batch");
    }

    protected virtual string BlockUntilAfter(ulong index) => $"?index={index}&wait=60s";

    protected virtual string? NextPageOf(HttpResponseMessage page) =>
        page.Headers.TryGetValues("X-Nomad-NextToken", out var tokens) ? tokens.Single() : null;

    protected virtual bool IsWorthRetrying(HttpStatusCode status) => status >= HttpStatusCode.InternalServerError;

    protected async Task<List<string>> ListAsync()
    {
        var firstPage = $"/v1/nodes?per_page=3&filter={Uri.EscapeDataString("NodeClass == old")}";
        List<string> ids = [];
        for (var target = firstPage; target is not null;)
        {
            using var page = await SendAsync(HttpMethod.Get, target);
            ids.AddRange((await page.Content.ReadFromJsonAsync<JsonArray>())!.Select(node => (string)node!["ID"]!));
            target = NextPageOf(page) is { } token ? $"{firstPage}&next_token={token}" : null;
        }

        return ids;
    }

    private async Task<JsonNode> WaitUntilAsync(string path, Func<JsonNode, bool> isDone)
    {
        var index = 0UL;
        var waited = Stopwatch.StartNew();
        while (waited.Elapsed < MaxWait)
        {
            using var response = await SendAsync(HttpMethod.Get, path + BlockUntilAfter(index));
            var value = (await response.Content.ReadFromJsonAsync<JsonNode>())!;
            if (isDone(value))
            {
                return value;
            }

            index = ulong.Parse(response.Headers.GetValues("X-Nomad-Index").Single(), CultureInfo.InvariantCulture);
        }

        throw new TimeoutException($"The drain or the shutdown has not ended after {MaxWait}: see {path}.");
    }

    private async Task<HttpResponseMessage> SendAsync(HttpMethod method, string target, object? body = null)
    {
        for (var attempt = 1; ; attempt++)
        {
            using var request = new HttpRequestMessage(method, target) { Content = body is null ? null : JsonContent.Create(body) };
            var response = await nomad.SendAsync(request);
            if (attempt == MaxAttempts || !IsWorthRetrying(response.StatusCode))
            {
                return response.EnsureSuccessStatusCode();
            }

            response.Dispose();
            await Task.Delay(TimeSpan.FromMilliseconds(10 << attempt));
        }
    }
}
