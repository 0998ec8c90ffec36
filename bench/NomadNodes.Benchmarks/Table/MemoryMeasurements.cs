using NomadNodes.Benchmarks.Storage;

namespace NomadNodes.Benchmarks.Table;

/// <summary>The memory of a server as it gets nodes, load and blocked readers, beside a bare one with the same requests.</summary>
internal static class MemoryMeasurements
{
    internal static async Task RunAsync(TableOptions options)
    {
        using var scratch = new ScratchDirectory();
        var count = options.IsShort ? 100 : 10_000;
        string[] stages =
        [
            "memory without nodes; with a data directory",
            SpeedTable.Describe($"the same with {options.Nodes:N0} nodes, at rest"),
            "the same after load",
            SpeedTable.Describe($"the same while {count:N0} readers are blocked"),
            "the same at rest after they have left",
        ];
        var (inMemory, ids, node) = await MeasureOursAsync(options, "", count);
        var (stored, _, _) = await MeasureOursAsync(options, scratch.Path, count);
        await using var server = await ServerProcess.StartBareAsync(node, isTuned: true);
        string[] bare = [server.Memory, "", .. await LoadAsync(options, server, ids, count)];
        for (var i = 0; i < stages.Length; i++)
        {
            SpeedTable.Print(stages[i], $"{inMemory[i]}; {stored[i]}", bare[i]);
        }
    }

    private static async Task<(string[] Memory, List<string> Ids, WireResponse Node)> MeasureOursAsync(
        TableOptions options, string directory, int count)
    {
        await using var server = await ServerProcess.StartOursAsync(options, $"--Data:Directory={directory}", "--Seed=empty");
        await server.WaitUntilIdleAsync();
        var empty = server.Memory;
        await server.ScaleAsync(options.Nodes);
        var atRest = await AtRestAsync(options, server);
        var ids = await server.ListNodeIdsAsync();
        var node = WireResponse.Fetch(server.Port, Requests.Get($"/v1/node/{ids[0]}"));
        return ([empty, atRest, .. await LoadAsync(options, server, ids, count)], ids, node);
    }

    private static async Task<string[]> LoadAsync(TableOptions options, ServerProcess server, List<string> ids, int count)
    {
        byte[][] lists = [Requests.Get("/v1/nodes"), Requests.Get("/v1/nodes", Requests.Gzip)];
        LoadRound.Run(server.Port, _ => lists, connections: 4, options.WarmUpSeconds);
        LoadRound.Run(server.Port, number => [Requests.Get($"/v1/node/{ids[number]}")], connections: 32, options.WarmUpSeconds);
        LoadRound.Run(server.Port, number => Requests.ToggleEligibility(ids[number]), connections: 64, options.WarmUpSeconds);
        var afterLoad = server.Memory;
        var readers = ReaderMeasurements.BlockOnNodes(server, ids, count);
        await server.WaitUntilIdleAsync();
        var blocked = server.Memory;
        await ReaderMeasurements.CloseAsync(server, readers);
        return [afterLoad, blocked, await AtRestAsync(options, server)];
    }

    // An idle server gives memory back after ten to twenty seconds.
    private static async Task<string> AtRestAsync(TableOptions options, ServerProcess server)
    {
        await Task.Delay(TimeSpan.FromSeconds(options.IsShort ? 0 : 21));
        return server.Memory;
    }
}
