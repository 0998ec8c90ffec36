namespace NomadNodes.Benchmarks.Measurements;

/// <summary>How the CPU time of a test grows with its cluster. The test places jobs and drains half of the nodes.</summary>
internal static class Drains
{
    private const int NodesPerJob = 20;
    private const int AllocationsPerJob = 40;

    internal static Measurement Growth(int nodes) => new(
        "drains",
        WarmUps: 2,
        Rounds: 9,
        [
            Row.Milliseconds($"{nodes:N0} nodes, {nodes / NodesPerJob:N0} jobs and {nodes / 2:N0} drains under a manual clock, CPU time"),
            Row.Milliseconds("ten times the nodes, jobs and drains, CPU time"),
            Row.Factor("the larger cluster against the smaller one"),
        ],
        folder => CompareSizesAsync(folder, nodes));

    private static async IAsyncEnumerable<double[]> CompareSizesAsync(string folder, int nodes)
    {
        using var server = await ServerProcess.StartAsync(folder, "--Seed=empty", "--Clock:Mode=manual", "--Simulation:Seed=1");
        while (true)
        {
            // One small test is too short for the resolution of CPU time.
            var small = await MeasureAsync(server, nodes, repetitions: 3);
            var large = await MeasureAsync(server, nodes * 10, repetitions: 1);
            yield return [small, large, large / small];
        }
    }

    private static async Task<double> MeasureAsync(ServerProcess server, int nodes, int repetitions)
    {
        var time = await server.MeasureCpuTimeAsync(async () =>
        {
            for (var i = 0; i < repetitions; i++)
            {
                await RunTestAsync(server, nodes);
            }
        });
        await CheckResultAsync(server, nodes);
        return time / repetitions;
    }

    private static async Task RunTestAsync(ServerProcess server, int nodes)
    {
        await server.ResetAsync();
        await server.GenerateNodesAsync(nodes);
        // Otherwise, most of the drained nodes would be empty.
        await server.PutAsync("/v1/operator/scheduler/configuration", """{"SchedulerAlgorithm": "spread"}""");
        for (var job = 0; job < nodes / NodesPerJob; job++)
        {
            await server.PutAsync("/v1/jobs", $$"""
                {"Job": {"ID": "job-{{job}}", "Datacenters": ["*"], "TaskGroups": [{"Name": "g", "Count": {{AllocationsPerJob}}, "Tasks": [
                  {"Name": "t", "Driver": "raw_exec", "Config": {"command": "sleep"}, "Resources": {"CPU": 50, "MemoryMB": 32} }
                ]}]} }
                """);
        }

        await server.AdvanceClockAsync("1m");
        foreach (var id in (await server.ListNodeIdsAsync()).Take(nodes / 2))
        {
            await server.PutAsync($"/v1/node/{id}/drain", """{"DrainSpec": {"Deadline": 3600000000000}}""");
        }

        await server.AdvanceClockAsync("30m");
    }

    private static async Task CheckResultAsync(ServerProcess server, int nodes)
    {
        var drained = (await server.GetAsync("/v1/nodes")).AsArray().Count(node => (string?)node!["LastDrain"]?["Status"] == "complete");
        var running = (await server.GetAsync("/v1/jobs")).AsArray().Sum(job => (int)job!["JobSummary"]!["Summary"]!["g"]!["Running"]!);
        if (drained != nodes / 2 || running != nodes / NodesPerJob * AllocationsPerJob)
        {
            throw new InvalidOperationException($"Only {drained} of {nodes / 2} drains are complete, and {running} allocations run.");
        }
    }
}
