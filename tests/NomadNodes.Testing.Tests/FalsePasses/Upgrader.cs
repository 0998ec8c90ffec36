using System.Text.Json.Nodes;

namespace NomadNodes.Testing.Tests.FalsePasses;

/// <summary>What an <see cref="Upgrader"/> does with a machine that has a new kernel. Only the first way is correct.</summary>
public enum MachineWait
{
    ForKernelAndDocker,
    TrustsTheStaleNode,
    OnlyForTheKernel,
    OnlyForReady,
    OpensEarlyAndClosesAgain,
    GoesOnAfterATimeout,
    ForTheEndOfEachAllocation,
}

/// <summary>A service that gives one machine after the other a new kernel. It stops if a machine is not back within 20 minutes.</summary>
internal sealed class Upgrader(HttpClient nomad, TimeProvider time, MachineWait wait)
{
    public const string NewKernel = "6.12.0";

    public async Task RebootAsync(IEnumerable<string> nodes, Func<string, Task> reboot)
    {
        foreach (var id in nodes)
        {
            await DrainAsync(id);
            await reboot(id);
            if (wait is MachineWait.OpensEarlyAndClosesAgain)
            {
                await SetEligibilityAsync(id, "eligible");
                await SetEligibilityAsync(id, "ineligible");
            }

            if (!await WaitForMachineAsync(id))
            {
                return;
            }

            await SetEligibilityAsync(id, "eligible");
        }
    }

    /// <param name="nodes">The old nodes.</param>
    /// <param name="launch">Returns the ID of the new node.</param>
    /// <param name="terminate">Gets the ID of an old node.</param>
    public async Task ReplaceAsync(IEnumerable<string> nodes, Func<Task<string>> launch, Func<string, Task> terminate)
    {
        foreach (var id in nodes)
        {
            if (!await WaitForMachineAsync(await launch()))
            {
                return;
            }

            await DrainAsync(id);
            await terminate(id);
        }
    }

    private async Task DrainAsync(string id)
    {
        await PostAsync($"/v1/node/{id}/drain", new { DrainSpec = new { Deadline = 600_000_000_000 } });
        await WaitUntilAsync(async () => !(bool)(await FindAsync(id))!["Drain"]!);
        while (wait is MachineWait.ForTheEndOfEachAllocation && await HasRunningWorkAsync(id))
        {
            await Task.Delay(TimeSpan.FromMinutes(5), time);
        }
    }

    private async Task<bool> HasRunningWorkAsync(string id) =>
        (await nomad.GetFromJsonAsync<JsonNode[]>($"/v1/node/{id}/allocations"))!.Any(one => (string?)one["ClientStatus"] == "running");

    private async Task<bool> WaitForMachineAsync(string id) =>
        await WaitUntilAsync(async () => await FindAsync(id) is { } node && IsBack(node)) || wait is MachineWait.GoesOnAfterATimeout;

    private bool IsBack(JsonNode node)
    {
        var hasKernel = (string?)node["Attributes"]!["kernel.version"] == NewKernel;
        var isReady = (string?)node["Status"] == "ready";
        var hasDocker = (bool)node["Drivers"]!["docker"]!["Healthy"]!;
        return wait switch
        {
            MachineWait.TrustsTheStaleNode => isReady && hasDocker,
            MachineWait.OnlyForTheKernel => hasKernel,
            MachineWait.OnlyForReady => hasKernel && isReady,
            _ => hasKernel && isReady && hasDocker,
        };
    }

    private async Task<JsonNode?> FindAsync(string id)
    {
        using var response = await nomad.GetAsync($"/v1/node/{id}");
        return response.IsSuccessStatusCode ? await response.Content.ReadFromJsonAsync<JsonNode>() : null;
    }

    private Task SetEligibilityAsync(string id, string eligibility) =>
        PostAsync($"/v1/node/{id}/eligibility", new { Eligibility = eligibility });

    private async Task PostAsync(string path, object body)
    {
        using var response = await nomad.PostAsJsonAsync(path, body);
        response.EnsureSuccessStatusCode();
    }

    private async Task<bool> WaitUntilAsync(Func<Task<bool>> condition)
    {
        for (var tries = 0; tries < 20; tries++)
        {
            if (await condition())
            {
                return true;
            }

            await Task.Delay(TimeSpan.FromMinutes(1), time);
        }

        return false;
    }
}
