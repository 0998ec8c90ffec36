using System.Text.Json.Nodes;

namespace NomadNodes.Testing.Tests.FalsePasses;

/// <summary>How a <see cref="Roller"/> waits for replacements. The first four ways are correct.</summary>
public enum ReplacementWait
{
    BeforeTheTermination,
    AfterTheTermination,
    GivesUpAfterATimeout,
    NeedsASpareNode,
    None,
    ReadsOneNamespace,
    GoesOnAfterATimeout,
    TakesAnErrorForSuccess,
    TakesAnErrorForAStoppedJob,
    AcceptsPending,
    IgnoresHealth,
}

/// <summary>
/// A service that retires the nodes of the class <c>old</c> one at a time, and waits for the replacements of their allocations.
/// </summary>
internal sealed class Roller(HttpClient nomad, TimeProvider time, Func<string, Task> terminate, ReplacementWait wait)
{
    public async Task RunAsync()
    {
        var nodes = await nomad.GetFromJsonAsync<JsonNode[]>("/v1/nodes");
        foreach (var node in nodes!.Where(node => (string?)node["NodeClass"] == "old"))
        {
            await RetireAsync((string)node["ID"]!);
        }
    }

    private async Task RetireAsync(string id)
    {
        await WaitUntilAsync(async () => wait is not ReplacementWait.NeedsASpareNode || await HasSpareNodeAsync());
        // Without a deadline, no drain is forced, so no warning can find a bug in place of the recipe.
        await PostAsync($"/v1/node/{id}/drain", new { DrainSpec = new { Deadline = 0 } });
        await WaitUntilAsync(async () => (await nomad.GetFromJsonAsync<JsonNode>($"/v1/node/{id}"))!["DrainStrategy"] is null);
        if (wait is ReplacementWait.AfterTheTermination)
        {
            await terminate(id);
            await WaitUntilAsync(() => IsReplacedAsync(id));
            return;
        }

        var hasTimeout = wait is ReplacementWait.GivesUpAfterATimeout or ReplacementWait.GoesOnAfterATimeout;
        var timeout = time.GetUtcNow().AddMinutes(5);
        await WaitUntilAsync(async () =>
            wait is ReplacementWait.None || (hasTimeout && time.GetUtcNow() > timeout) || await IsReplacedAsync(id));
        if (wait is ReplacementWait.GivesUpAfterATimeout && !await IsReplacedAsync(id))
        {
            await PostAsync($"/v1/node/{id}/eligibility", new { Eligibility = "eligible" });
            await WaitUntilAsync(() => IsReplacedAsync(id));
            return;
        }

        await terminate(id);
    }

    private async Task<bool> HasSpareNodeAsync()
    {
        var used = (await nomad.GetFromJsonAsync<JsonNode[]>("/v1/allocations?namespace=*"))!.Select(one => (string?)one["NodeID"]);
        return (await nomad.GetFromJsonAsync<JsonNode[]>("/v1/nodes"))!.ExceptBy(used, node => (string?)node["ID"]).Any();
    }

    private async Task<bool> IsReplacedAsync(string id)
    {
        if (await TryReadAsync<JsonNode[]>($"/v1/node/{id}/allocations") is not { } moved)
        {
            return false;
        }

        foreach (var old in moved.Where(old => wait is not ReplacementWait.ReadsOneNamespace || (string?)old["Namespace"] == "default"))
        {
            if (!await HasReplacementAsync(old))
            {
                return false;
            }
        }

        return true;
    }

    private async Task<bool> HasReplacementAsync(JsonNode old)
    {
        var (path, query) = ($"/v1/job/{old["JobID"]}", $"?namespace={old["Namespace"]}");
        if (await TryReadAsync<JsonNode>(path + query) is not { } job)
        {
            return wait is ReplacementWait.TakesAnErrorForAStoppedJob;
        }

        if ((bool)job["Stop"]!)
        {
            return true;
        }

        var allocations = await TryReadAsync<JsonNode[]>($"{path}/allocations{query}");
        return allocations?.Any(other => (string?)other["Name"] == (string?)old["Name"] && HasStarted(other))
            ?? wait is ReplacementWait.TakesAnErrorForSuccess;
    }

    private async Task<T?> TryReadAsync<T>(string path)
        where T : class
    {
        using var response = await nomad.GetAsync(path);
        return response.IsSuccessStatusCode ? await response.Content.ReadFromJsonAsync<T>() : null;
    }

    private bool HasStarted(JsonNode allocation) => (string?)allocation["ClientStatus"] switch
    {
        "pending" => wait is ReplacementWait.AcceptsPending,
        "running" => wait is ReplacementWait.AcceptsPending or ReplacementWait.IgnoresHealth
            || (bool?)allocation["DeploymentStatus"]?["Healthy"] is true,
        _ => false,
    };

    private Task PostAsync(string path, object body) => WaitUntilAsync(async () =>
    {
        using var response = await nomad.PostAsJsonAsync(path, body);
        return response.IsSuccessStatusCode;
    });

    private async Task WaitUntilAsync(Func<Task<bool>> condition)
    {
        while (!await condition())
        {
            await Task.Delay(TimeSpan.FromSeconds(30), time);
        }
    }
}
