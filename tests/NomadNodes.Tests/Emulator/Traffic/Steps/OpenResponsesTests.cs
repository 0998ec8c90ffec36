using System.Text;
using System.Text.Json;
using NomadNodes.Emulator.Conditions;
using NomadNodes.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>The field Open in the response of a step.</summary>
public sealed class OpenResponsesTests
{
    [Fact]
    public async Task Count_HasQueriesAndStreams()
    {
        await using var server = await TroubledServer.StartAsync();
        Assert.Equal("""{"Count":0,"StreamBytes":[],"NextEmptyLine":null}""", JsonSerializer.Serialize(await ReadOpenAsync(server)));

        using var query = await server.WatchRawAsync();
        using var stream = await server.FollowAsync();

        Assert.Equal(2, (await ReadOpenAsync(server)).GetProperty("Count").GetInt32());
    }

    [Fact]
    public async Task Count_LeavesOutAHeldWrite_WhoseClientHasLeft()
    {
        await using var server = await TroubledServer.StartAsync();
        await server.SetAsync("""{"NoQuorum": true}""");
        using (var write = new RawHttp(server.Port))
        {
            write.SendText("PUT /v1/node/pools HTTP/1.1\r\nHost: localhost\r\nContent-Length: 12\r\n\r\n{\"Name\":\"a\"}");
            await Timeouts.WaitUntilAsync(() => server.Held == 1);
            Assert.Equal(1, (await ReadOpenAsync(server)).GetProperty("Count").GetInt32());
        }

        await Timeouts.WaitUntilAsync(() => server.Control.Cluster.Get<HeldRequests>().CountAbandoned() == 1);

        Assert.Equal((1, 0), (server.Held, (await ReadOpenAsync(server)).GetProperty("Count").GetInt32()));
    }

    [Fact]
    public async Task Count_LeavesOutAQuery_ThatOutlivesItsClient()
    {
        await using var server = await TroubledServer.StartAsync(
            change: settings => settings with { Http = settings.Http with { MaxConnectionsPerClient = 100 } });
        var readers = server.Control.Cluster.Get<BlockedReaders>();

        (await server.WatchRawAsync()).Dispose();
        await Timeouts.WaitUntilAsync(() => readers.CountResting() == 0);

        Assert.Equal((1, 0), (readers.Count, (await ReadOpenAsync(server)).GetProperty("Count").GetInt32()));
    }

    [Fact]
    public async Task Streams_HaveTheirBytesInAscendingOrder_AndTheirNextEmptyLine()
    {
        await using var server = await TroubledServer.StartAsync();
        using var nodes = await RawStream.OpenAsync(server.Port, "?topic=Node");
        var received = Encoding.UTF8.GetByteCount($"{await nodes.NextLineAsync()}\n{await nodes.NextLineAsync()}\n");
        await server.AdvanceAsync(1);
        using var jobs = await RawStream.OpenAsync(server.Port, "?topic=Job");
        Assert.Equal("{}", await jobs.NextLineAsync());

        // A stream has -1 until it waits again after its line.
        JsonElement open;
        using var timeout = new CancellationTokenSource(Timeouts.Long);
        do
        {
            open = await ReadOpenAsync(server).WaitAsync(timeout.Token);
        }
        while (open.GetProperty("StreamBytes")[0].GetInt32() < 0 && !timeout.IsCancellationRequested);

        Assert.Equal(["{}\n".Length, received], open.GetProperty("StreamBytes").EnumerateArray().Select(bytes => bytes.GetInt32()));
        Assert.Equal(new DateTimeOffset(2026, 1, 1, 0, 0, 30, TimeSpan.Zero), open.GetProperty("NextEmptyLine").GetDateTimeOffset());
    }

    private static async Task<JsonElement> ReadOpenAsync(TroubledServer server)
    {
        const string Step = """{"By": "0s", "Pause": "0s", "Silence": "0s", "Timeout": "1m"}""";
        return (await server.Control.SendOkAsync("POST", "/_emulator/clock/step", Step)).GetProperty("Open");
    }
}
