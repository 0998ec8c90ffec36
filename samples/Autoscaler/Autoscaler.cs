// The service of README.md, with the three bugs that its test finds.
using System.Text.Json.Nodes;
using Microsoft.Extensions.Hosting;

public interface ICloud
{
    IReadOnlyList<string> NodeIds { get; }
    Task LaunchAsync();
    Task TerminateAsync(string id);
}

// It stops at a failed request, at a cancelled drain, and if the node that it drains is down.
public sealed class Autoscaler(HttpClient nomad, ICloud cloud, TimeProvider time) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMinutes(1), time);
        while (await timer.WaitForNextTickAsync(stop))
        {
            var job = await GetAsync("/v1/job/web", stop);
            var wanted = ((int)job["TaskGroups"]![0]!["Count"]! + 1) / 2;
            var size = (await GetAsync("/v1/node/pool/web/nodes", stop)).AsArray().Count;
            if (size < wanted)
            {
                await cloud.LaunchAsync();
            }
            else if (size > wanted)
            {
                await RemoveAsync(cloud.NodeIds[0], stop);
            }
        }
    }

    private async Task RemoveAsync(string id, CancellationToken stop)
    {
        var spec = new { Deadline = 300, IgnoreSystemJobs = true };
        (await nomad.PostAsJsonAsync($"/v1/node/{id}/drain", new { DrainSpec = spec }, stop)).EnsureSuccessStatusCode();
        while (IsDraining(await GetAsync($"/v1/node/{id}", stop))
            || (await GetAsync($"/v1/node/{id}/allocations", stop)).AsArray().Any(IsLive))
        {
            await Task.Delay(TimeSpan.FromSeconds(10), time, stop);
        }

        await cloud.TerminateAsync(id);
        // A node whose agent still runs would register again after the purge.
        while ((string?)(await GetAsync($"/v1/node/{id}", stop))["Status"] is not ("down" or "disconnected"))
        {
            await Task.Delay(TimeSpan.FromSeconds(10), time, stop);
        }

        (await nomad.PostAsync($"/v1/node/{id}/purge", null, stop)).EnsureSuccessStatusCode();
    }

    private static bool IsDraining(JsonNode node) => ((string?)node["Status"], (string?)node["LastDrain"]!["Status"]) switch
    {
        ("ready", "draining") => true,
        ("ready", "complete") => false,
        var (status, drain) => throw new InvalidOperationException($"{node["Name"]} is {status}, and its drain is {drain}."),
    };

    // A drain that reaches its deadline completes while tasks are still stopping.
    private static bool IsLive(JsonNode? allocation) => (string?)allocation!["ClientStatus"] is "pending" or "running";

    private async Task<JsonNode> GetAsync(string path, CancellationToken stop) =>
        (await nomad.GetFromJsonAsync<JsonNode>(path, stop))!;
}
