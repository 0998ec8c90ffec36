namespace NomadNodes.Benchmarks.Table;

/// <summary>Reads per second.</summary>
internal static class ReadMeasurements
{
    internal static async Task RunAsync(TableOptions options)
    {
        await using var ours = await ServerProcess.StartOursAsync(options, "--Data:Directory=", "--Seed=empty");
        await ours.ScaleAsync(options.Nodes);
        var ids = await ours.ListNodeIdsAsync();
        var (middle, far) = (ids[ids.Count / 2], ids[ids.Count * 9 / 10]);
        foreach (var (name, target, headers, connections) in (IEnumerable<(string, string, string, int)>)
        [
            ("`GET /v1/nodes`", "/v1/nodes", "", 4),
            ("the same with gzip", "/v1/nodes", Requests.Gzip, 4),
            ("`GET /v1/node/:id`", $"/v1/node/{middle}", "", 1),
            ("the same", $"/v1/node/{middle}", "", 32),
            ("the same with gzip", $"/v1/node/{middle}", Requests.Gzip, 32),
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

        SpeedTable.Print("memory after these reads", ours.Memory);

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

        var work = SpeedTable.Describe($"{name}, {connections} connection{(connections == 1 ? "" : "s")}, {response.Length / 1e3:N1} KB");
        LoadRound.Compare(options, work, ours, bare, _ => [request], connections);
    }
}
