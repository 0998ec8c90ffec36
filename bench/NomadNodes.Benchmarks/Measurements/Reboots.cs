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
            var shortReboot = await CompareSizesAsync(server, nodes, goesDown: false);
            yield return [.. shortReboot, .. await CompareSizesAsync(server, nodes, goesDown: true)];
        }
    }

    private static async Task<double[]> CompareSizesAsync(ServerProcess server, int nodes, bool goesDown)
    {
        // One small reboot is too short for the resolution of CPU time.
        const int Repetitions = 5;
        var small = 0.0;
        for (var i = 0; i < Repetitions; i++)
        {
            small += await MeasureAsync(server, nodes, goesDown) / Repetitions;
        }

        return [small, await MeasureAsync(server, nodes * 10, goesDown) / small];
    }

    private static async Task<double> MeasureAsync(ServerProcess server, int nodes, bool goesDown)
    {
        var joinAfter = goesDown ? "5m" : "5s";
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
                await server.PutAsync($"/_emulator/node/{id}/reboot", $$"""{"JoinAfter": "{{joinAfter}}", "ByService": false}""");
            }

            await server.AdvanceClockAsync("10m");
        });
        var summary = (await server.GetAsync("/v1/job/logs/summary"))["Summary"]!["g"]!;
        // A node that was down gets a new allocation, and reports its old one as complete.
        var (running, complete) = ((int)summary["Running"]!, (int)summary["Complete"]!);
        return running == nodes && complete == (goesDown ? nodes / 10 : 0)
            ? time
            : throw new InvalidOperationException($"{running} of {nodes} allocations run, and {complete} are complete.");
    }
}
