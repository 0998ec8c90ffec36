using NomadNodes.Benchmarks.Storage;

namespace NomadNodes.Benchmarks.Table;

/// <summary>The time from the start of a process to its first response, and what the processor worked until then.</summary>
internal static class StartMeasurements
{
    internal static async Task RunAsync(TableOptions options)
    {
        using var scratch = new ScratchDirectory();
        var configuration = Path.Combine(scratch.Path, "agent.hcl");
        await File.WriteAllTextAsync(
            configuration,
            $"data_dir = \"{scratch.Path}/agent\"\nserver {{\n  enabled = true\n  bootstrap_expect = 1\n}}\n");
        var stored = $"--Data:Directory={scratch.Path}/stored";
        var (nodes, allocations) = options.IsShort ? (200, 20) : (20_000, 2_000);
        await using (var server = await ServerProcess.StartOursAsync(options, stored, "--Seed=empty"))
        {
            await server.ScaleAsync(nodes);
            await PlacementMeasurements.PlaceAsync(server, "stored", allocations);
        }

        foreach (var (name, arguments) in (IEnumerable<(string, string[])>)
        [
            ("start with the demo", ["--Data:Directory="]),
            ("start as `agent -dev`", ["agent", "-dev"]),
            ("start as `agent -config`", ["agent", $"-config={configuration}"]),
            (SpeedTable.Describe($"start with {nodes:N0} stored nodes and {allocations:N0} allocations"), [stored]),
        ])
        {
            await CompareAsync(options, name, _ => arguments);
        }

        await CompareAsync(
            options,
            "start as `agent -config`, with a new data directory",
            round => ["agent", $"-config={configuration}", $"-data-dir={scratch.Path}/new-{round}"]);
    }

    private static async Task CompareAsync(TableOptions options, string name, Func<int, string[]> argumentsOf)
    {
        var starts = new List<(double Ours, double Work, double Bare, double BareWork)>();
        for (var i = 0; i < options.Rounds; i++)
        {
            var ours = await ServerProcess.StartOursAsync(options, argumentsOf(i));
            // Its work in the background would slow down the other start.
            await ours.DisposeAsync();
            await using var bare = await ServerProcess.StartBareAsync();
            starts.Add((ours.StartTime, ours.StartWork, bare.StartTime, bare.StartWork));
        }

        SpeedTable.Print(
            name,
            SpeedTable.Describe(
                $"{SpeedTable.Median(starts.Select(start => start.Ours)) / 1000:0.00} s, processor {SpeedTable.Median(starts.Select(start => start.Work)) / 1000:0.00} s"),
            SpeedTable.Describe(
                $"{SpeedTable.Median(starts.Select(start => start.Bare)) / 1000:0.00} s, {SpeedTable.Median(starts.Select(start => start.BareWork)) / 1000:0.00} s"),
            SpeedTable.Describe($"{SpeedTable.Median(starts.Select(start => start.Ours / start.Bare)):0.00} times"));
    }
}
