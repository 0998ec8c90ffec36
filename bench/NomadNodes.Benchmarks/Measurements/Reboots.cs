namespace NomadNodes.Benchmarks.Measurements;

/// <summary>How the CPU time of a mass reboot grows with the cluster. A tenth of the nodes reboot at once, under a system job.</summary>
internal static class Reboots
{
    internal static Measurement Growth(int nodes) => new(
        "reboots",
        WarmUps: 1,
        Rounds: 3,
        [
            Row.Milliseconds($"a tenth of {nodes:N0} nodes with a system job reboot without going down, CPU time"),
            Row.Factor("ten times the nodes against that short reboot"),
            Row.Milliseconds($"a tenth of {nodes:N0} nodes with a system job reboot and go down, CPU time"),
            Row.Factor("ten times the nodes against that long reboot"),
        ],
        folder => CompareSizesAsync(folder, nodes));

    private static async IAsyncEnumerable<double[]> CompareSizesAsync(string folder, int nodes)
    {
        using var server = await ServerProcess.StartAsync(folder, "--Seed=empty", "--Clock:Mode=manual", "--Simulation:Seed=1");
        while (true)
        {
            yield return [.. await CompareSizesAsync(server, nodes, "5s"), .. await CompareSizesAsync(server, nodes, "5m")];
        }
    }

    private static async Task<double[]> CompareSizesAsync(ServerProcess server, int nodes, string joinAfter)
    {
        // One small reboot is too short for the resolution of CPU time.
        const int Repetitions = 5;
        var small = 0.0;
        for (var i = 0; i < Repetitions; i++)
        {
            small += await MeasureAsync(server, nodes, joinAfter) / Repetitions;
        }

        return [small, await MeasureAsync(server, nodes * 10, joinAfter) / small];
    }

    private static async Task<double> MeasureAsync(ServerProcess server, int nodes, string joinAfter)
    {
        await server.ResetAsync();
        await server.GenerateNodesAsync(nodes);
        await server.PutAsync("/v1/jobs", """
            {"Job": {"ID": "logs", "Type": "system", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "raw_exec"}]}]}}
            """);
        await server.AdvanceClockAsync("1m");
        var ids = await server.ListNodeIdsAsync();
        var time = await server.MeasureCpuTimeAsync(async () =>
        {
            foreach (var id in ids.Take(nodes / 10))
            {
                await server.PutAsync($"/_emulator/node/{id}/reboot", $$"""{"JoinAfter": "{{joinAfter}}"}""");
            }

            await server.AdvanceClockAsync("10m");
        });
        var running = (int)(await server.GetAsync("/v1/job/logs/summary"))["Summary"]!["g"]!["Running"]!;
        return running == nodes ? time : throw new InvalidOperationException($"Only {running} of {nodes} allocations run.");
    }
}
