using Generated;

using var http = new HttpClient();
var nomad = new NomadApi(args[0], http);

var nodes = await nomad.GetNodesAsync(filter: "Status == \"ready\"", per_page: 5);
var first = nodes.First();
Console.WriteLine($"{first.Name}: {string.Join(", ", first.Drivers?.Keys ?? [])}");

var drained = await nomad.PutNodeDrainAsync(first.ID, new DrainRequest
{
    DrainSpec = new() { Deadline = 3_600_000_000_000 },
    Meta = new Dictionary<string, string> { ["message"] = "maintenance" },
});
Console.WriteLine($"drained with index {drained.Index}");

var fleet = await nomad.PostEmulatorNodesScaleAsync(new FleetPlan { Count = 30 });
Console.WriteLine($"{fleet.Added} nodes added");

try
{
    await nomad.GetNodeByIdAsync("00000000-0000-0000-0000-000000000000");
    throw new InvalidOperationException("A node that does not exist was found.");
}
catch (ApiException<string> error) when (error is { StatusCode: 404, Result: "node not found" })
{
    Console.WriteLine($"an unknown node: {error.Result}");
}

// These responses have members that are null.
Console.WriteLine($"{(await nomad.GetJobsStatusesAsync()).Count} jobs");
Console.WriteLine($"{(await nomad.GetEmulatorRequestsAsync()).Requests.Count} requests");
