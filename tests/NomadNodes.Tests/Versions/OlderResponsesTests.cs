using System.IO.Compression;
using System.Net;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Versions;

/// <summary>What the recordings of older versions cannot show.</summary>
public sealed class OlderResponsesTests
{
    [Theory]
    [InlineData("1.6", true)]
    [InlineData("1.7", false)]
    [InlineData("1.9", false)]
    public async Task GeneratedNode_HasResourcesAndReserved_WhichOnlyNomad16Fills(string version, bool isFilled)
    {
        await using var server = await StartAsync(version);
        await server.SendOkAsync("POST", "/_emulator/nodes/scale", """{"Count": 1}""");
        var id = (await server.SendOkAsync("GET", "/v1/nodes"))[0].GetProperty("ID").GetString()!;

        var node = await server.ReadNodeAsync(id);

        var memory = node.GetProperty("NodeResources").GetProperty("Memory").GetProperty("MemoryMB").GetInt64();
        Assert.Equal(isFilled ? memory : 0, node.GetProperty("Resources").GetProperty("MemoryMB").GetInt64());
        Assert.Equal(0, node.GetProperty("Reserved").GetProperty("CPU").GetInt64());
        var found = await server.SendOkAsync("GET", $"/v1/nodes?filter=Resources.MemoryMB=={memory}");
        Assert.Equal(isFilled ? 1 : 0, found.GetArrayLength());
    }

    [Theory]
    [InlineData("1.9", "null")]
    [InlineData("1.11", "{}")]
    public async Task NodeWithoutHostVolumes_HasNullUpToNomad19(string version, string expected)
    {
        await using var server = await StartAsync(version);
        await ManualCluster.AddNodeAsync(server);

        Assert.Equal(expected, (await server.ReadNodeAsync()).GetProperty("HostVolumes").GetRawText());
        Assert.Equal(expected, (await server.SendOkAsync("GET", "/v1/nodes"))[0].GetProperty("HostVolumes").GetRawText());
        var ofPool = await server.SendOkAsync("GET", "/v1/node/pool/default/nodes");
        Assert.Equal(expected, ofPool[0].GetProperty("HostVolumes").GetRawText());
    }

    [Theory]
    [InlineData("gzip")]
    [InlineData("deflate")]
    public async Task CompressedStream_DeliversEachLineAtOnce_AndEndsAtAReset(string coding)
    {
        await using var server = await StartAsync("1.9");
        using var request = new HttpRequestMessage(HttpMethod.Get, "/v1/event/stream?topic=Node");
        request.Headers.Add("Accept-Encoding", coding);
        using var response = await server.Client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        var body = await response.Content.ReadAsStreamAsync();
        using var lines = new StreamReader(
            coding == "gzip" ? new GZipStream(body, CompressionMode.Decompress) : new DeflateStream(body, CompressionMode.Decompress));

        await server.RegisterAsync();
        string? line;
        do
        {
            line = await lines.ReadLineAsync();
        }
        while (line == "{}");

        Assert.Contains(TestServer.NodeId, line, StringComparison.Ordinal);
        await server.SendOkAsync("POST", "/_emulator/reset");
        Assert.DoesNotContain("Events", await lines.ReadToEndAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task StreamWithoutChunks_EndsWithItsConnection()
    {
        await using var server = await StartAsync("1.11");
        using var response = await server.Client.GetAsync(
            new Uri("/v1/event/stream?topic=Node", UriKind.Relative), HttpCompletionOption.ResponseHeadersRead);

        await server.SendOkAsync("POST", "/_emulator/reset");

        Assert.False(response.Headers.Contains("Transfer-Encoding"));
        Assert.StartsWith("{}\n", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    [InlineData("&stale=x")]
    public async Task ClosedConnection_HasNoStatusInTheJournal(string more)
    {
        await using var server = await StartAsync("1.6");
        using var connection = new RawHttp(server.Port);

        connection.SendText($"GET /v1/node/pools?filter=CreateIndex+is+empty{more} HTTP/1.1\r\nHost: localhost\r\n\r\n");

        Assert.True(connection.IsAtEnd());
        var (status, journal) = await server.SendAsync("GET", "/_emulator/requests/wait?status=0");
        Assert.Equal(HttpStatusCode.OK, status);
        Assert.Contains("/v1/node/pools", journal, StringComparison.Ordinal);
    }

    [Fact]
    public async Task BadStale_IsCompressedAsOneBody()
    {
        await using var server = await StartAsync("1.7");

        var response = RawHttp.Exchange(server.Port, "GET /v1/nodes?stale=x", "Accept-Encoding: gzip");

        Assert.Equal("Expect `true` or `false` for `stale` query string parameter, got x[]", response.Gunzip());
    }

    [Fact]
    public async Task EvaluationOfANode_HasNoPlanAnnotations_WhenItIsReadAlone()
    {
        await using var server = await TestServer.StartAsync(settings =>
            settings with { Seed = "demo", NomadVersion = "1.9", Clock = new ClockSettings { Mode = ClockMode.Manual } });
        var node = (await server.SendOkAsync("GET", "/v1/allocations"))[0].GetProperty("NodeID").GetString();
        var id = (await server.SendOkAsync("PUT", $"/v1/node/{node}/evaluate")).GetProperty("EvalIDs")[0].GetString();

        foreach (var query in new[] { "", "?related=true" })
        {
            var evaluation = await server.SendOkAsync("GET", $"/v1/evaluation/{id}{query}");
            Assert.Equal("complete", evaluation.GetProperty("Status").GetString());
            Assert.False(evaluation.TryGetProperty("PlanAnnotations", out _));
        }
    }

    [Fact]
    public void RescheduleTracker_HasLastReschedule_SinceNomad19()
    {
        Assert.Equal("""{"Events":null}"""u8.ToArray(), WireBytes.In(ApiVersion.V1_7, new RescheduleTracker()));
        Assert.Equal("""{"Events":null,"LastReschedule":""}"""u8.ToArray(), WireBytes.In(ApiVersion.V1_9, new RescheduleTracker()));
    }

    private static Task<TestServer> StartAsync(string version) =>
        TestServer.StartAsync(settings => settings with { NomadVersion = version });
}
