using System.Text;
using System.Text.Json;
using NomadNodes.Tests.Scheduling;

namespace NomadNodes.Tests.Simulation;

/// <summary>
/// What clients, operators and tests do to a cluster over HTTP, by chance, one request after another and without waiting for anything else.
/// The same seed does the same.
/// </summary>
/// <param name="client">The client for the cluster.</param>
/// <param name="seed">The seed of the random requests.</param>
/// <param name="settled">Runs after each request and its effects at the current time.</param>
internal sealed class HttpHistory(HttpClient client, int seed, Action? settled = null)
{
    private const int MostJobs = 12;
    private const int MostNodes = 16;
    private const string Json = "application/json";
    private const string Drivers = "\"Drivers\":{\"mock_driver\":{\"Detected\":true,\"Healthy\":true}}";

    private readonly Random _random = new(seed);
    private bool _hasSnapshot;

    /// <summary>Each request with its response.</summary>
    public List<string> Transcript { get; } = [];

    public async Task PlayAsync(int requests)
    {
        await SendAsync(
            "POST",
            "/_emulator/nodes/scale",
            $$$"""{"Count":{{{_random.Next(3, 9)}}},"Pools":{"default":3,"gpu":1},"Template":{"Meta":{"rack":"r1"},{{{Drivers}}} } }""");
        for (var i = 0; i < requests; i++)
        {
            await SendOneAsync();
        }

        await AdvanceAsync("30s");
        await SendAsync("GET", "/_emulator/state?secrets=true");
    }

    private Task SendOneAsync() => _random.Next(40) switch
    {
        < 8 => SendAsync("PUT", "/v1/jobs", $$"""{"Job":{{JobText()}}}"""),
        8 => PlanAsync(),
        9 => SendAsync("DELETE", $"/v1/job/{JobId()}?purge={(_random.Next(3) == 0 ? "true" : "false")}"),
        10 => EvaluateAsync(JobId()),
        11 => SendAsync("PUT", "/v1/system/gc"),
        12 => SendAsync("GET", "/v1/allocations?resources=true"),
        13 => SendAsync("GET", "/v1/evaluations"),
        14 => SendAsync("GET", "/v1/deployments"),
        15 => SendAsync(
            "PUT",
            "/_emulator/allocations",
            $$"""{"JobID":"{{JobId()}}","NodeID":"{{Make.Node(_random.Next(MostNodes)).ID}}"}"""),
        16 => SendAsync("POST", "/_emulator/nodes/scale", $$"""{"Count":{{_random.Next(2, 10)}}}"""),
        17 => SnapshotAsync(),
        18 => SendAsync(
            "PUT",
            "/v1/operator/scheduler/configuration",
            $$"""{"SchedulerAlgorithm":"{{Pick("binpack", "spread")}}","PauseEvalBroker":{{Pick("false", "false", "true")}}}"""),
        < 21 => RegisterNodeAsync(),
        < 23 => OnNodeAsync("/_emulator/node", "silence", """{"Silent":true}"""),
        < 26 => OnNodeAsync("/_emulator/node", "silence", """{"Silent":false}"""),
        26 => OnNodeAsync("/_emulator/node", "expire", "{}"),
        27 => OnNodeAsync(
            "/_emulator/node",
            "client",
            $$"""{"Step":"set","Job":"{{JobId()}}","ClientStatus":"{{Pick("failed", "complete")}}"}"""),
        28 => OnNodeAsync(
            "/v1/node",
            "drain",
            $$$"""{"DrainSpec":{"Deadline":{{{Pick("-1", "0", "30000000000", "1800000000000")}}},"IgnoreSystemJobs":{{{Pick("true", "false")}}}}}"""),
        29 => OnNodeAsync("/v1/node", "drain", """{"DrainSpec":null,"MarkEligible":true}"""),
        30 => OnNodeAsync("/v1/node", "eligibility", $$"""{"Eligibility":"{{Pick("eligible", "eligible", "ineligible")}}"}"""),
        31 when _random.Next(2) == 0 => OnNodeAsync("/v1/node", "purge", "{}"),
        32 => OnNodeAsync("/v1/node", "evaluate", "{}"),
        _ => AdvanceAsync(Pick("0s", "300ms", "1s", "20s", "30s", "2m", "12m")),
    };

    private Task AdvanceAsync(string by) => SendAsync("POST", "/_emulator/clock/advance", $$"""{"By":"{{by}}"}""");

    private Task PlanAsync()
    {
        var number = _random.Next(MostJobs);
        return SendAsync("POST", $"/v1/job/job-{number}/plan", $$"""{"Job":{{RandomJob.TextOf(_random, number)}},"Diff":true}""");
    }

    private Task EvaluateAsync(string job) =>
        SendAsync("PUT", $"/v1/job/{job}/evaluate", $$"""{"JobID":"{{job}}","EvalOptions":{"ForceReschedule":true} }""");

    private Task SnapshotAsync()
    {
        var restores = _hasSnapshot && _random.Next(2) == 0;
        _hasSnapshot = true;
        return restores ? SendAsync("POST", "/_emulator/snapshots/before/restore") : SendAsync("PUT", "/_emulator/snapshots/before");
    }

    private Task RegisterNodeAsync()
    {
        var number = _random.Next(MostNodes);
        var id = Make.Node(number).ID;
        return SendAsync("PUT", "/_emulator/nodes", $$$"""
            {"Fill":true,"Nodes":[{"ID":"{{{id}}}","Name":"node-{{{number}}}","Status":"ready","Datacenter":"{{{(number % 4 == 0 ? "dc2" : "dc1")}}}","Meta":{"rack":"{{{(number % 3 == 0 ? "r2" : "r1")}}}"},{{{Drivers}}} }]}
            """);
    }

    private async Task OnNodeAsync(string prefix, string action, string body)
    {
        using var response = await client.GetAsync("/v1/nodes");
        if (await response.Content.ReadFromJsonAsync<JsonElement[]>() is { Length: > 0 } nodes)
        {
            await SendAsync("PUT", $"{prefix}/{nodes[_random.Next(nodes.Length)].GetProperty("ID").GetString()}/{action}", body);
        }
    }

    private async Task SendAsync(string method, string path, string? body = null)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), path)
        {
            Content = body is null ? null : new StringContent(body, Encoding.UTF8, Json),
        };
        using var response = await client.SendAsync(request);
        Transcript.Add($"{method} {path} {body}\n{response.StatusCode} {await response.Content.ReadAsStringAsync()}");
        settled?.Invoke();
    }

    private string JobId() => $"job-{_random.Next(MostJobs)}";

    private string JobText() => RandomJob.TextOf(_random, _random.Next(MostJobs));

    private string Pick(params string[] choices) => RandomJob.Pick(_random, choices);
}
