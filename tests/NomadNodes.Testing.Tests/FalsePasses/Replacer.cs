using System.Text.Json.Nodes;

namespace NomadNodes.Testing.Tests.FalsePasses;

/// <summary>The bugs that docs/false-passes.md and docs/busy-pool.md describe.</summary>
internal enum Bug
{
    None,
    DrainsTooEarly,
    DeadlineInSeconds,
    SkipsTheDrain,
    IgnoresCancellation,
    IgnoresStoppingTasks,
    IgnoresUnknownAllocations,
    TakesDisconnectedForDown,
    GoesOnAfterATimeout,
    WaitsForIneligible,
    CountsIneligibleNodes,
    UsesOldMetadata,
    PurgesAtOnce,
    PurgesAfterABoot,
    AdoptsDrainedNodes,
    MakesAllNodesEligible,
    ReadsOneNamespace,
    WaitsForSystemJobs,
    TrustsTheBootTime,
    ExpectsAHealthyNode,
    ReadsOnePage,
}

/// <summary>A service that retires the nodes of the class <c>old</c> when a node of the class <c>new</c> has joined.</summary>
internal sealed class Replacer(HttpClient nomad, TimeProvider time, Func<string, Task> terminate, Bug bug)
{
    public static readonly TimeSpan BootTime = TimeSpan.FromSeconds(90);
    public static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(20);

    public async Task RunAsync()
    {
        var old = (await NodesAsync()).Where(node => IsReady(node, "old")).ToList();
        foreach (var node in bug is Bug.ExpectsAHealthyNode ? [old.First()] : old)
        {
            await RetireAsync((string)node["ID"]!);
        }

        foreach (var node in bug is Bug.AdoptsDrainedNodes or Bug.MakesAllNodesEligible ? await NodesAsync() : [])
        {
            if (bug is Bug.MakesAllNodesEligible)
            {
                await PostAsync($"/v1/node/{node["ID"]}/eligibility", new { Eligibility = "eligible" });
            }
            else if ((string?)node["LastDrain"]?["Status"] == "complete")
            {
                await terminate((string)node["ID"]!);
            }
        }
    }

    private static bool IsReady(JsonNode node, string nodeClass) =>
        (string?)node["NodeClass"] == nodeClass && (string?)node["Status"] == "ready";

    private static bool IsEligible(JsonNode node) => (string?)node["SchedulingEligibility"] == "eligible";

    private async Task RetireAsync(string id)
    {
        var atStart = await NodeAsync(id);
        await WaitForReplacementAsync();
        var current = bug is Bug.UsesOldMetadata ? atStart : await NodeAsync(id);
        if (current["Meta"]?["keep"] is not null || (bug is not Bug.SkipsTheDrain && !await DrainAsync(id)))
        {
            return;
        }

        await terminate(id);
        await WaitForShutdownAsync(id);
        await PostAsync($"/v1/node/{id}/purge", new { });
    }

    private Task WaitForReplacementAsync() => bug switch
    {
        Bug.DrainsTooEarly => Task.CompletedTask,
        Bug.TrustsTheBootTime => Task.Delay(TimeSpan.FromMinutes(3), time),
        _ => WaitUntilAsync(async () =>
            (await NodesAsync()).Any(node => IsReady(node, "new") && (IsEligible(node) || bug is Bug.CountsIneligibleNodes))),
    };

    private Task WaitForShutdownAsync(string id) => bug switch
    {
        Bug.PurgesAtOnce => Task.CompletedTask,
        Bug.PurgesAfterABoot => Task.Delay(BootTime, time),
        _ => WaitUntilAsync(async () => (string?)(await NodeAsync(id))["Status"] is "down" or "disconnected"),
    };

    /// <summary>Returns false if an operator has cancelled the drain.</summary>
    private async Task<bool> DrainAsync(string id)
    {
        var deadline = bug is Bug.DeadlineInSeconds ? 120 : 120_000_000_000;
        await PostAsync($"/v1/node/{id}/drain", new { DrainSpec = new { Deadline = deadline, IgnoreSystemJobs = true } });
        await WaitUntilAsync(async () => (await NodeAsync(id))["DrainStrategy"] is null);
        if (bug is Bug.IgnoresCancellation)
        {
            return true;
        }

        await WaitUntilAsync(async () => bug is not Bug.WaitsForIneligible || !IsEligible(await NodeAsync(id)));
        if ((string?)(await NodeAsync(id))["LastDrain"]!["Status"] != "complete")
        {
            return false;
        }

        var timeout = time.GetUtcNow().AddMinutes(5);
        await WaitUntilAsync(async () =>
            bug is Bug.IgnoresStoppingTasks || (bug is Bug.GoesOnAfterATimeout && time.GetUtcNow() > timeout) || !await IsBusyAsync(id));
        return true;
    }

    private async Task<bool> IsBusyAsync(string id)
    {
        if (bug is Bug.TakesDisconnectedForDown && (string?)(await NodeAsync(id))["Status"] != "ready")
        {
            return false;
        }

        var query = bug is Bug.ReadsOneNamespace ? "" : "?namespace=*";
        return (await nomad.GetFromJsonAsync<JsonNode[]>($"/v1/allocations{query}"))!.Any(allocation =>
            (string?)allocation["NodeID"] == id
            && MayRun((string?)allocation["ClientStatus"])
            && ((string?)allocation["JobType"] != "system" || bug is Bug.WaitsForSystemJobs));
    }

    private bool MayRun(string? status) =>
        status is "pending" or "running" || (status is "unknown" && bug is not Bug.IgnoresUnknownAllocations);

    private async Task<List<JsonNode>> NodesAsync()
    {
        List<JsonNode> nodes = [];
        var token = "";
        do
        {
            using var response = await nomad.GetAsync($"/v1/nodes?per_page=100&next_token={token}");
            nodes.AddRange((await response.Content.ReadFromJsonAsync<JsonNode[]>())!);
            token = response.Headers.TryGetValues("X-Nomad-NextToken", out var values) ? values.Single() : null;
        }
        while (token is not null && bug is not Bug.ReadsOnePage);

        return nodes;
    }

    private async Task<JsonNode> NodeAsync(string id) => (await nomad.GetFromJsonAsync<JsonNode>($"/v1/node/{id}"))!;

    private async Task PostAsync(string path, object body)
    {
        using var response = await nomad.PostAsJsonAsync(path, body);
        response.EnsureSuccessStatusCode();
    }

    private async Task WaitUntilAsync(Func<Task<bool>> condition)
    {
        while (!await condition())
        {
            await Task.Delay(PollInterval, time);
        }
    }
}
