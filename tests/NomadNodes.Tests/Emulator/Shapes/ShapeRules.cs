using System.Text.Json.Nodes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>What clients rely on, because it holds for the nodes and allocations of real agents of Nomad 1.6.3, 1.9.7 and 1.11.3.</summary>
internal static class ShapeRules
{
    public const string NodeResources = "node-resources";
    public const string Attributes = "attributes";
    public const string EventTime = "event-time";

    /// <summary>Gets the names of the rules that the cluster breaks.</summary>
    public static async Task<IEnumerable<string>> BrokenAsync(TestServer server)
    {
        async Task<JsonNode> ReadAsync(string path) => JsonNode.Parse((await server.SendOkAsync("GET", path)).GetRawText())!;

        var nodes = ElementsOf(await ReadAsync("/v1/nodes"));
        var allocs = ElementsOf(await ReadAsync("/v1/allocations?namespace=*"));
        var results = ElementsOf(await ReadAsync("/v1/jobs?namespace=*")).SelectMany(job => OfJob(job, allocs)).ToList();
        Assert.NotEmpty(nodes);
        foreach (var node in nodes)
        {
            results.AddRange(OfNode(await ReadAsync($"/v1/node/{node["ID"]}")));
        }

        foreach (var alloc in allocs)
        {
            results.AddRange(OfAllocation(await ReadAsync($"/v1/allocation/{alloc["ID"]}?namespace={alloc["Namespace"]}")));
        }

        return results.Where(result => !result.Holds).Select(result => result.Rule).Distinct();
    }

    private static IEnumerable<(string Rule, bool Holds)> OfNode(JsonNode node)
    {
        yield return (NodeResources, Has(node, "NodeResources", "ReservedResources"));
        yield return (Attributes, Has(node["Attributes"], "kernel.name", "nomad.version", "unique.storage.volume"));
        yield return ("driver-time", ValuesOf(node["Drivers"]).All(driver => IsTime(driver["UpdateTime"])));
        yield return ("status-time", (long?)node["StatusUpdatedAt"] > 0);
        yield return (EventTime, ElementsOf(node["Events"]) is [_, ..] events && events.All(one => IsTime(one["Timestamp"])));
        if (node["DrainStrategy"] is { } drain)
        {
            yield return ("drain-eligibility", (string?)node["SchedulingEligibility"] == "ineligible");
            yield return ("last-drain", (string?)node["LastDrain"]?["Status"] == "draining");
            yield return ("drain-times", IsTime(drain["StartedAt"]) && ((long?)drain["Deadline"] <= 0 || IsTime(drain["ForceDeadline"])));
        }
    }

    private static IEnumerable<(string Rule, bool Holds)> OfAllocation(JsonNode alloc)
    {
        var created = (long?)alloc["CreateTime"];
        yield return ("allocation-resources", Has(alloc, "AllocatedResources", "Resources", "TaskResources", "SharedResources"));
        yield return ("origin", Has(alloc, "Job", "Metrics") && created > 0 && created <= (long?)alloc["ModifyTime"]);
        if ((string?)alloc["ClientStatus"] == "running")
        {
            var running = ValuesOf(alloc["TaskStates"]).Where(task => (string?)task["State"] == "running");
            yield return ("network-status", Has(alloc, "NetworkStatus"));
            yield return ("task-states", running.Any(task => IsTime(task["StartedAt"])));
        }
    }

    private static IEnumerable<(string Rule, bool Holds)> OfJob(JsonNode job, List<JsonNode> allocs)
    {
        var own = allocs
            .Where(alloc => (string?)alloc["Namespace"] == (string?)job["Namespace"] && (string?)alloc["JobID"] == (string?)job["ID"])
            .ToLookup(alloc => ($"{alloc["TaskGroup"]}", $"{alloc["ClientStatus"]}"));
        foreach (var (group, counts) in job["JobSummary"]!["Summary"]!.AsObject())
        {
            yield return ("summary", (int?)counts?["Starting"] == own[(group, "pending")].Count());
            yield return ("summary", (int?)counts?["Running"] == own[(group, "running")].Count());
        }
    }

    private static bool Has(JsonNode? owner, params string[] fields) => fields.All(field => owner?[field] is not null);

    private static bool IsTime(JsonNode? value) => (DateTimeOffset?)value > DateTimeOffset.UnixEpoch;

    private static List<JsonNode> ElementsOf(JsonNode? list) => [.. list?.AsArray().OfType<JsonNode>() ?? []];

    private static IEnumerable<JsonNode> ValuesOf(JsonNode? map) => map?.AsObject().Select(pair => pair.Value!) ?? [];
}
