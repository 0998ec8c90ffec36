using System.Diagnostics;

namespace NomadNodes.Benchmarks.Table;

/// <summary>The time from the registration of a job until its allocations are listed.</summary>
internal static class PlacementMeasurements
{
    private static readonly string[] AnyDatacenter = ["*"];

    internal static async Task RunAsync(TableOptions options)
    {
        var (nodes, allocations) = options.IsShort ? (200, 20) : (20_000, 1_000);
        await using (var ours = await ServerProcess.StartOursAsync(options, "--Data:Directory=", "--Seed=empty"))
        {
            await ours.ScaleAsync(nodes);
            var (_, first) = await PlaceAsync(ours, "first", allocations);
            var (_, again) = await PlaceAsync(ours, "again", allocations);
            SpeedTable.Print(
                SpeedTable.Describe($"place {allocations:N0} allocations on {nodes:N0} nodes, first and again"),
                SpeedTable.Describe($"{first / 1000:0.0} s, {again / 1000:0.0} s"));
        }

        var jobs = new List<List<double>>();
        for (var i = 0; i < options.Rounds; i++)
        {
            await using var ours = await ServerProcess.StartOursAsync(options, "agent", "-dev");
            while ((await ours.SendAsync(HttpMethod.Get, "/v1/nodes?filter=Status%3D%3Dready")).GetArrayLength() == 0)
            {
                await Task.Delay(1);
            }

            jobs.Add([]);
            for (var job = 0; job < 5; job++)
            {
                jobs[^1].Add((await PlaceAsync(ours, $"job-{job}", 1)).AfterResponse);
            }
        }

        SpeedTable.Print(
            "from a registration's response until its allocation is listed, first job and later",
            SpeedTable.Describe(
                $"{SpeedTable.Median(jobs.Select(server => server[0])):0} ms, {SpeedTable.Median(jobs.SelectMany(server => server.Skip(1))):0} ms"));
    }

    internal static async Task<(double AfterResponse, double Whole)> PlaceAsync(ServerProcess server, string name, int count)
    {
        var start = Stopwatch.GetTimestamp();
        var task = new { Name = "t", Driver = "raw_exec", Config = new { command = "sleep" }, Resources = new { CPU = 50, MemoryMB = 32 } };
        await server.SendAsync(HttpMethod.Put, "/v1/jobs", new
        {
            Job = new
            {
                ID = name,
                Name = name,
                Datacenters = AnyDatacenter,
                TaskGroups = new[] { new { Name = "g", Count = count, Tasks = new[] { task } } },
            },
        });
        var registered = Stopwatch.GetTimestamp();
        while ((await server.SendAsync(HttpMethod.Get, $"/v1/job/{name}/allocations")).GetArrayLength() < count)
        {
            if (Stopwatch.GetElapsedTime(start) > TimeSpan.FromMinutes(1))
            {
                throw new InvalidOperationException($"Not all allocations of {name} have a place.");
            }
        }

        return (Stopwatch.GetElapsedTime(registered).TotalMilliseconds, Stopwatch.GetElapsedTime(start).TotalMilliseconds);
    }
}
