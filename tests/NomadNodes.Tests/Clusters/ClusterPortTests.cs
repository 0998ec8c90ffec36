using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Clusters;

/// <summary>Clusters with a port, which clients reach that know only NOMAD_ADDR.</summary>
public sealed class ClusterPortTests : ClusterTest
{
    private const string Python =
        "import json, os, urllib.request; print(len(json.load(urllib.request.urlopen(os.environ['NOMAD_ADDR'] + '/v1/nodes'))))";
    private const string Node =
        "fetch(process.env.NOMAD_ADDR + '/v1/nodes').then(response => response.json()).then(nodes => console.log(nodes.length))";

    [ToolsFact("python3", "node")]
    public async Task Clients_ReachParallelClusters_ByNomadAddrAlone()
    {
        var one = await StartAsync("one", nodes: 1);
        var two = await StartAsync("two", nodes: 2);

        var counts = await Task.WhenAll(
            RunAsync(one, "python3", "-c", Python),
            RunAsync(two, "python3", "-c", Python),
            RunAsync(one, "node", "-e", Node),
            RunAsync(two, "node", "-e", Node));

        Assert.Equal(["1", "2", "1", "2"], counts);
    }

    [Fact]
    public async Task Port_IsTheClusters_WhateverTheHost()
    {
        var address = await StartAsync("one", nodes: 1);
        using var client = new HttpClient { BaseAddress = new Uri(address) };
        client.DefaultRequestHeaders.Host = "two.localhost";

        var nodes = await client.GetStringAsync(new Uri("/v1/nodes", UriKind.Relative));
        client.DefaultRequestHeaders.Add("X-Emulator-Cluster", "two");
        using var other = await client.GetAsync(new Uri("/v1/nodes", UriKind.Relative));

        Assert.NotEqual("[]", nodes);
        Assert.Equal(HttpStatusCode.BadRequest, other.StatusCode);
        Assert.Contains("This port belongs to the cluster 'one'", await other.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Host_HasTheServersPort_IfTheRequestCameToThePortOfACluster()
    {
        var address = await StartAsync("one", nodes: 0);
        using var client = new HttpClient();

        Assert.Equal(
            $$"""{"Clusters":[{"Name":"one","Host":"one.localhost:{{Server.Port}}","Address":"{{address}}"}]}""",
            await client.GetStringAsync(new Uri(address + "/_emulator/clusters")));
    }

    [Fact]
    public async Task Cluster_CanRemoveItselfThroughItsPort()
    {
        var address = await StartAsync("one", nodes: 0);
        using var client = new HttpClient();

        using var removed = await client.DeleteAsync(new Uri(address + "/_emulator/clusters/one"));

        Assert.Equal("""{"Name":"one"}""", await removed.Content.ReadAsStringAsync());
        Assert.Equal("""{"Clusters":[]}""", (await Server.SendOkAsync("GET", "/_emulator/clusters")).GetRawText());
    }

    [Fact]
    public async Task Port_IsRejected_IfItCannotBeUsed()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var port = ((IPEndPoint)listener.LocalEndpoint).Port;

        var inUse = await Server.ErrorsAsync(HttpStatusCode.Conflict, "POST", "/_emulator/clusters/one", $$"""{"Port": {{port}}}""");
        var wrong = await Server.ErrorsAsync(HttpStatusCode.BadRequest, "POST", "/_emulator/clusters/one", """{"Port": 70000}""");

        Assert.StartsWith($"Port: the server cannot listen on {port}: ", Assert.Single(inUse), StringComparison.Ordinal);
        Assert.Equal(["Port: 70000 is not between 0 (any free port) and 65535."], wrong);
        Assert.Equal("""{"Clusters":[]}""", (await Server.SendOkAsync("GET", "/_emulator/clusters")).GetRawText());
    }

    private async Task<string> StartAsync(string name, int nodes)
    {
        var cluster = await MakeAsync(name, """{"Port": 0}""");
        var address = cluster.GetProperty("Address").GetString()!;
        using var client = new HttpClient();
        using var body = new StringContent($$"""{"Count": {{nodes}}}""");
        using var response = await client.PostAsync(new Uri(address + "/_emulator/nodes/scale"), body);
        response.EnsureSuccessStatusCode();
        return address;
    }

    private static async Task<string> RunAsync(string address, string program, params string[] arguments)
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["NOMAD_ADDR"] = address },
        };
        return (await Process.RunAndCaptureTextAsync(start)).StandardOutput.Trim();
    }
}
