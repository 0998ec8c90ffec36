using System.Reflection;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Logging.Abstractions;
using NomadNodes.Emulator;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Nodes;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Http.Threading;

public sealed class ConnectionSchedulerTests
{
    private const string Node = "/v1/node/f7476465-4d6e-c0de-26d0-e383c49be941";
    private const string MissingNode = "/v1/node/00000000-4d6e-c0de-26d0-e383c49be941";
    private const string Write = $"{Node}/eligibility";
    private const string ControlWrite = "/_emulator/state";
    private const string Pool = "pool";
    private const string Socket = "socket";
    private const string InlineHeader = "X-Inline";

    [LinuxFact]
    public async Task SeriesOfQuickReads_MovesToASocketThread()
    {
        await using var server = await ThreadServer.StartAsync();

        await server.AssertNewSeriesBeginsAsync();
        await server.ReadUntilOnSocketThreadAsync();
    }

    [Fact]
    public async Task ServerInAUsersProcess_StaysOnTheThreadPool()
    {
        await using var server = await ThreadServer.StartAsync(usesSocketThreads: false);

        for (var i = 0; i < 4 * ConnectionScheduler.SeriesLength; i++)
        {
            Assert.Equal(Pool, await server.GetAsync(Node));
        }
    }

    [LinuxFact]
    public async Task OtherRequest_RunsOnTheThreadPool_AndEndsTheSeries()
    {
        await using var server = await ThreadServer.StartAsync();
        await server.ReadUntilOnSocketThreadAsync();

        Assert.Equal(Pool, await server.GetAsync("/v1/nodes"));

        await server.AssertNewSeriesBeginsAsync();
    }

    [LinuxFact]
    public async Task Error_EndsTheSeries()
    {
        await using var server = await ThreadServer.StartAsync();
        await server.ReadUntilOnSocketThreadAsync();

        await server.GetAsync(MissingNode);

        await server.AssertNewSeriesBeginsAsync();
    }

    [LinuxFact]
    public async Task Write_ContinuesOnTheThreadPool_AfterALargeBody()
    {
        await using var server = await ThreadServer.StartAsync();
        foreach (var path in (string[])[ControlWrite, Write, ControlWrite, Write])
        {
            await server.ReadUntilOnSocketThreadAsync();
            using var body = new ByteArrayContent(new byte[2_000_000]);

            using var response = await server.Client.PutAsync(path, body);

            Assert.Equal(Pool, await response.Content.ReadAsStringAsync());
        }
    }

    [LinuxFact]
    public async Task ClientThatAlwaysHasARequestReady_LeavesTheSocketThread()
    {
        // More than a thread can handle in one turn.
        const int Requests = 300;
        await using var server = await ThreadServer.StartAsync();
        using var connection = new RawHttp(server.Client.BaseAddress!.Port);
        await Timeouts.WaitUntilAsync(() => connection.Send($"GET {Node}").Text == Socket);

        connection.SendText(string.Concat(Enumerable.Repeat($"GET {Node} HTTP/1.1\r\nHost: localhost\r\n\r\n", Requests)));

        Assert.Contains(Pool, await Task.Run(() => Enumerable.Range(0, Requests).Select(_ => connection.Receive("GET").Text).ToList()));
    }

    [Fact]
    public void Turns_BecomeLonger_WhileOneConnectionKeepsTheThread()
    {
        var (busy, other) = (new object(), new object());
        static int RequestsInTurn(object connection) => Enumerable.Range(1, 1000).First(_ => !SocketTurn.Continues(connection));

        var turns = Enumerable.Repeat(busy, 6).Append(other).Append(busy).Select(RequestsInTurn).ToList();

        Assert.Equal([32, 32, 64, 128, 256, 256, 32, 32], turns);
    }

    /// <summary>A web server that responds with the kind of thread that has handled the request, and one connection to it.</summary>
    private sealed class ThreadServer(ServerServices services, WebServer web) : IAsyncDisposable
    {
        public HttpClient Client { get; } = new(new SocketsHttpHandler { MaxConnectionsPerServer = 1 }) { BaseAddress = web.Address };

        public static async Task<ThreadServer> StartAsync(bool usesSocketThreads = true)
        {
            var log = LogSetup.Create(TestServer.Settings.Log, _ => NullLoggerProvider.Instance);
            var services = new ServerServices(log) { UsesSocketThreads = usesSocketThreads };
            return new(services, await WebServer.StartAsync(TestServer.Settings.Http, tls: null, services, RespondAsync));
        }

        public async Task<string> GetAsync(string path)
        {
            using var response = await Client.GetAsync(path);
            return await response.Content.ReadAsStringAsync();
        }

        /// <summary>A request that arrives before the server waits for it is handled on the thread of the one before.</summary>
        public async Task ReadUntilOnSocketThreadAsync()
        {
            for (var i = 0; await GetAsync(Node) != Socket; i++)
            {
                Assert.True(i < 10_000, "No read was handled on a socket thread. Has .NET renamed Socket.PreferInlineCompletions?");
            }
        }

        public async Task AssertNewSeriesBeginsAsync()
        {
            for (var i = 0; i < ConnectionScheduler.SeriesLength; i++)
            {
                using var response = await Client.GetAsync(Node);
                Assert.Equal(Pool, await response.Content.ReadAsStringAsync());
                Assert.Equal([bool.FalseString], response.Headers.GetValues(InlineHeader));
            }
        }

        public async ValueTask DisposeAsync()
        {
            Client.Dispose();
            await web.DisposeAsync();
            services.Dispose();
        }

        private static async Task RespondAsync(HttpContext context)
        {
            if (context.Request.Path == ControlWrite)
            {
                await ControlBody.ReadOrRejectAsync(context);
            }
            else if (context.Request.Path == Write)
            {
                await RequestBody.ReadAsync(context, EligibilityRequest.Form);
            }

            var socket = context.Features.GetRequiredFeature<IConnectionSocketFeature>().Socket.SafeHandle;
            var inline = socket.GetType().GetProperty("PreferInlineCompletions", BindingFlags.Instance | BindingFlags.NonPublic);
            context.Response.Headers[InlineHeader] = $"{inline?.GetValue(socket) is true}";
            context.Response.StatusCode = context.Request.Path == MissingNode ? 404 : 200;
            await context.Response.WriteAsync(Thread.CurrentThread.IsThreadPoolThread ? Pool : Socket);
        }
    }
}
