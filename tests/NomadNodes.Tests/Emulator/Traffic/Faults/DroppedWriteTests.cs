using System.Collections.Concurrent;
using System.Net;
using NomadNodes.Emulator.Journal;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>A rule with <c>Drop</c>, applied to writes that have a body.</summary>
public sealed class DroppedWriteTests
{
    // The server races with the end of the connection, so a single write can miss a bug.
    private const int Writes = 20;
    private const string Pool = """{"Name": "gpu"}""";

    private readonly ConcurrentQueue<string> _log = [];

    [Theory]
    [InlineData(20, false, false)]
    [InlineData(20, false, true)]
    [InlineData(20, true, false)]
    [InlineData(20, true, true)]
    [InlineData(JournalBody.Limit + 1, false, false)]
    [InlineData(10 * JournalBody.Limit, false, true)]
    [InlineData(10 * JournalBody.Limit, true, false)]
    public async Task Write_IsRecorded_AndLogsNothing(int length, bool isChunked, bool expectsContinue)
    {
        var body = Pool.PadRight(length);
        var expected = (body[..Math.Min(length, JournalBody.Limit)], length > JournalBody.Limit);
        await using (var server = await StartAsync("""{"Drop": true}"""))
        {
            server.Client.DefaultRequestHeaders.TransferEncodingChunked = isChunked;
            server.Client.DefaultRequestHeaders.ExpectContinue = expectsContinue;

            await SendDroppedWritesAsync(server, body);

            server.Client.DefaultRequestHeaders.Clear();
            var recorded = (await server.SendOkAsync("GET", "/_emulator/requests?status=0")).GetProperty("Requests").EnumerateArray()
                .Select(request => (request.GetProperty("Body").GetString()!, request.GetProperty("BodyTruncated").GetBoolean()));
            Assert.Equal(Enumerable.Repeat(expected, Writes), recorded);
            await server.SendOkAsync("DELETE", "/_emulator/faults");
            Assert.Equal(HttpStatusCode.NotFound, (await server.SendAsync("GET", "/v1/node/pool/gpu")).Status);
        }

        Assert.Empty(_log);
    }

    [Fact]
    public async Task Write_LogsNothing_IfOnlyTheRuleReadsItsBody()
    {
        await using (var server = await StartAsync("""{"Drop": true, "BodyPointer": "/Name"}""", new JournalSettings { Capacity = 0 }))
        {
            await SendDroppedWritesAsync(server, Pool);
        }

        Assert.Empty(_log);
    }

    private static async Task SendDroppedWritesAsync(TestServer server, string body)
    {
        for (var sent = 0; sent < Writes; sent++)
        {
            await Assert.ThrowsAsync<HttpRequestException>(() => server.SendAsync("PUT", "/v1/node/pools", body));
        }
    }

    private async Task<TestServer> StartAsync(string rule, JournalSettings? journal = null)
    {
        var server = await TestServer.StartAsync(
            settings => settings with { Log = new LogSettings { Level = LogDetail.Warn }, Journal = journal ?? settings.Journal },
            log: _log.Enqueue);
        await server.SendOkAsync("PUT", "/_emulator/faults", rule);
        return server;
    }
}
