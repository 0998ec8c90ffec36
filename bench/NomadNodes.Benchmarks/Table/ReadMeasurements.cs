using System.Text.Json;

namespace NomadNodes.Benchmarks.Table;

/// <summary>
/// Reads per second. Both servers take turns in short rounds, so that whatever else the machine does slows down both alike.
/// </summary>
internal static class ReadMeasurements
{
    private const string Gzip = "Accept-Encoding: gzip\r\n";

    internal static async Task RunAsync(TableOptions options)
    {
        await using var ours = await ServerProcess.StartOursAsync(options, "--Data:Directory=", "--Seed=empty");
        await ours.WaitUntilIdleAsync();
        var empty = ours.Memory;
        await ours.ScaleAsync(options.Nodes);
        // A quiet server gives memory back after ten to twenty seconds.
        await Task.Delay(TimeSpan.FromSeconds(options.IsShort ? 0 : 21));
        var idle = ours.Memory;
        var nodes = await ours.SendAsync(HttpMethod.Get, "/v1/nodes");
        var (middle, far) = (IdAt(nodes, 0.5), IdAt(nodes, 0.9));
        foreach (var (name, target, headers, connections) in (IEnumerable<(string, string, string, int)>)
        [
            ("`GET /v1/nodes`", "/v1/nodes", "", 4),
            ("the same with gzip", "/v1/nodes", Gzip, 4),
            ("`GET /v1/node/:id`", $"/v1/node/{middle}", "", 1),
            ("the same", $"/v1/node/{middle}", "", 32),
            ("the same with gzip", $"/v1/node/{middle}", Gzip, 32),
            ("a page of 100", "/v1/nodes?per_page=100", "", 4),
            ("a page far down the list", $"/v1/nodes?per_page=100&next_token={far}", "", 4),
            ("`filter=Name==\"…\"`", "/v1/nodes?filter=Name%3D%3D%22fleet-00100%22", "", 4),
            (
                "a filter of class, attribute and driver",
                "/v1/nodes?filter=NodeClass%3D%3D%22%22%20and%20Attributes%5B%22os.name%22%5D%3D%3D%22plan9%22%20and%20Drivers.docker.Healthy%3D%3Dtrue",
                "",
                4),
            ("`prefix=`", $"/v1/nodes?prefix={middle[..8]}", "", 4),
            ("nodes of a pool", "/v1/node/pool/default/nodes", "", 4),
        ])
        {
            await CompareAsync(options, ours, name, Requests.Get(target, headers), connections);
        }

        await using var bare = await ServerProcess.StartBareAsync();
        SpeedTable.Print(
            SpeedTable.Describe($"memory without nodes, with {options.Nodes:N0} at rest, and after these reads"),
            $"{empty}, {idle}, {ours.Memory}",
            bare.Memory);

        await using var silent = await ServerProcess.StartOursAsync(options, "--Data:Directory=", "--Seed=empty", "--Journal:Capacity=0");
        await silent.ScaleAsync(options.Nodes);
        await CompareAsync(options, silent, "`GET /v1/node/:id` without the request journal", Requests.Get($"/v1/node/{middle}"), 32);
    }

    private static async Task CompareAsync(TableOptions options, ServerProcess ours, string name, byte[] request, int connections)
    {
        var response = WireResponse.Fetch(ours.Port, request);
        await using var bare = await ServerProcess.StartBareAsync(response);
        if (!response.IsLike(WireResponse.Fetch(bare.Port, request)))
        {
            throw new InvalidDataException("The bare server's response is another one.");
        }

        LoadRound Measure(ServerProcess server) => LoadRound.Run(server.Port, request, connections, options.Seconds);
        LoadRound.Run(ours.Port, request, connections, options.WarmUpSeconds);
        LoadRound.Run(bare.Port, request, connections, options.WarmUpSeconds);
        var rounds = Enumerable.Range(0, options.Rounds).Select(_ => (Ours: Measure(ours), Bare: Measure(bare))).ToList();
        var (own, other) =
            (LoadRound.MedianOf(rounds.ConvertAll(round => round.Ours)), LoadRound.MedianOf(rounds.ConvertAll(round => round.Bare)));
        SpeedTable.Print(
            SpeedTable.Describe($"{name}, {connections} connection{(connections == 1 ? "" : "s")}, {response.Length / 1000.0:N1} KB"),
            SpeedTable.Describe($"{own.Rate:N0}/s, p99 {own.P99:0.0} ms"),
            SpeedTable.Describe($"{other.Rate:N0}/s"),
            SpeedTable.Describe($"{SpeedTable.Median(rounds.Select(round => round.Ours.Rate / round.Bare.Rate)):P0}"));
    }

    private static string IdAt(JsonElement nodes, double part) =>
        nodes[(int)(part * nodes.GetArrayLength())].GetProperty("ID").GetString()!;
}
