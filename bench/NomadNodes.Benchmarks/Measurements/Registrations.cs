namespace NomadNodes.Benchmarks.Measurements;

/// <summary>The CPU time of nodes that a test sends as JSON, compared with the same nodes when the server generates them.</summary>
internal static class Registrations
{
    internal static Measurement OnNewServer(int nodes) =>
        new("json-first", WarmUps: 0, Rounds: 3, Rows(nodes, "as a server's first write"), folder => RegisterFirstAsync(folder, nodes));

    internal static Measurement Repeated(int nodes) =>
        new("json", WarmUps: 2, Rounds: 5, Rows(nodes, "again after a reset"), folder => RegisterAgainAsync(folder, nodes));

    private static Row[] Rows(int nodes, string when) =>
    [
        Row.Milliseconds($"generate {nodes:N0} nodes {when}, CPU time"),
        Row.Milliseconds($"send {nodes:N0} nodes as JSON {when}, CPU time"),
        Row.Factor($"sent against generated, {when}"),
    ];

    private static async IAsyncEnumerable<double[]> RegisterFirstAsync(string folder, int nodes)
    {
        var json = await CreateJsonAsync(folder, nodes);
        while (true)
        {
            var generated = await MeasureAsync(server => server.GenerateNodesAsync(nodes));
            var sent = await MeasureAsync(server => server.PutAsync("/_emulator/nodes", json));
            yield return [generated, sent, sent / generated];
        }

        async Task<double> MeasureAsync(Func<ServerProcess, Task> register)
        {
            using var server = await StartAsync(folder);
            return await server.MeasureCpuTimeAsync(() => register(server));
        }
    }

    private static async IAsyncEnumerable<double[]> RegisterAgainAsync(string folder, int nodes)
    {
        var json = await CreateJsonAsync(folder, nodes);
        using var server = await StartAsync(folder);
        while (true)
        {
            var generated = await server.MeasureCpuTimeAsync(() => server.GenerateNodesAsync(nodes));
            await server.ResetAsync();
            var sent = await server.MeasureCpuTimeAsync(() => server.PutAsync("/_emulator/nodes", json));
            await server.ResetAsync();
            yield return [generated, sent, sent / generated];
        }
    }

    private static async Task<string> CreateJsonAsync(string folder, int nodes)
    {
        using var server = await StartAsync(folder);
        await server.GenerateNodesAsync(nodes);
        return (await server.GetAsync("/_emulator/state"))["Nodes"]!.ToJsonString();
    }

    private static Task<ServerProcess> StartAsync(string folder) => ServerProcess.StartAsync(folder, "--Seed=empty");
}
