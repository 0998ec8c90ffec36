using System.Globalization;
using System.Text.Json;
using NomadNodes.Emulator.Conditions;
using NomadNodes.Settings;
using NomadNodes.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>A server with a manual clock, which also ends blocking queries, and one ready node.</summary>
internal sealed class TroubledServer(TestServer server) : IAsyncDisposable
{
    public const string Node = "05a1b2c3-1111-4aaa-8bbb-000000000001";
    public const string Root = "0b5e55ed-0000-4000-8000-000000000001";
    public const string Ineligible = """{"Eligibility": "ineligible"}""";

    public TestServer Control => server;

    public int Port => server.Port;

    public int Held => server.App.Cluster.Get<HeldRequests>().Count;

    public static async Task<TroubledServer> StartAsync(bool acl = false, Func<ServerSettings, ServerSettings>? change = null)
    {
        var started = new TroubledServer(await TestServer.StartAsync(settings => (change ?? (same => same))(settings with
        {
            Clock = new ClockSettings { Mode = ClockMode.Manual, Waits = ClockWaits.Virtual },
            Acl = new AclSettings { Enabled = acl },
        })));
        await started.RegisterAsync();
        if (acl)
        {
            await started.Control.SendOkAsync("PUT", "/v1/acl/bootstrap", $$"""{"BootstrapSecret": "{{Root}}"}""");
        }

        return started;
    }

    public Task RegisterAsync(string id = Node) => server.RegisterAsync(id, """, "Status": "ready" """);

    public Task<JsonElement> SetAsync(string condition) => server.SendOkAsync("PUT", "/_emulator/condition", condition);

    public Task<JsonElement> ElectAsync() => server.SendOkAsync("POST", "/_emulator/election");

    public Task AdvanceAsync(double seconds) => server.SendOkAsync(
        "POST", "/_emulator/clock/advance", $$"""{"By": "{{seconds.ToString("0.###", CultureInfo.InvariantCulture)}}s"}""");

    public Task SetStatusAsync(string status) =>
        server.SendOkAsync("PUT", $"/_emulator/node/{Node}/status", $$"""{"Status": "{{status}}"}""");

    public async Task<JsonElement[]> JournalAsync(string query = "") =>
        [.. (await server.SendOkAsync("GET", "/_emulator/requests" + query)).GetProperty("Requests").EnumerateArray()];

    public Task<Reply> GetAsync(string path, string? token = null) => SendAsync("GET", path, token: token);

    public async Task<Reply> SendAsync(string method, string path, string? body = null, string? token = null)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), path);
        request.Content = body is null ? null : new StringContent(body);
        if (token is not null)
        {
            request.Headers.Add("X-Nomad-Token", token);
        }

        using var response = await server.Client.SendAsync(request);
        return new Reply(
            (int)response.StatusCode,
            await response.Content.ReadAsStringAsync(),
            response.Headers.Concat(response.Content.Headers).ToDictionary(header => header.Key, header => header.Value.First()));
    }

    /// <summary>Sends a request, and returns when it has its response or is held. The result is the task of the response.</summary>
    public async Task<Task<Reply>> BeginAsync(string method, string path, string? body = null, string? token = null)
    {
        var (held, reply) = (Held, SendAsync(method, path, body, token));
        await Timeouts.WaitUntilAsync(() => reply.IsCompleted || Held > held);
        return reply;
    }

    /// <summary>Begins a blocking query for the next change of the nodes, and returns the task of its response when it waits.</summary>
    public async Task<Task<Reply>> WatchAsync(string query = "", ulong? index = null)
    {
        var readers = server.App.Cluster.Get<BlockedReaders>();
        var waiting = readers.Count;
        var reply = GetAsync($"/v1/nodes?index={index ?? server.App.Cluster.Store.Current.Nodes.Index}{query}");
        await Timeouts.WaitUntilAsync(() => readers.Count > waiting);
        return reply;
    }

    /// <summary>Like <see cref="WatchAsync"/> on a plain connection. HttpClient repeats a request whose connection is closed.</summary>
    public async Task<RawHttp> WatchRawAsync(string path = "/v1/nodes")
    {
        var readers = server.App.Cluster.Get<BlockedReaders>();
        var (waiting, connection) = (readers.Count, new RawHttp(Port));
        connection.SendText($"GET {path}?index=1000 HTTP/1.1\r\nHost: localhost\r\n\r\n");
        await Timeouts.WaitUntilAsync(() => readers.Count > waiting);
        return connection;
    }

    /// <summary>Opens a stream of the events of nodes, and reads what it has of the past.</summary>
    public async Task<RawStream> FollowAsync()
    {
        var stream = await RawStream.OpenAsync(Port, $"?topic=Node&index={server.Index + 1}");
        Assert.Equal("{}", await stream.NextLineAsync());
        Assert.Contains("Events", await stream.NextLineAsync(), StringComparison.Ordinal);
        return stream;
    }

    /// <summary>Checks that a connection ends without another byte.</summary>
    public static async Task AssertClosedAsync(RawHttp connection)
    {
        var error = await Record.ExceptionAsync(() => Task.Run(() => Assert.True(connection.IsAtEnd())).WaitAsync(Timeouts.Long));
        Assert.True(error is null or IOException, error?.Message);
    }

    public static async Task AssertClosedAsync(RawStream stream) => Assert.True(
        await Record.ExceptionAsync(() => stream.NextLineAsync().WaitAsync(Timeouts.Long))
            is EndOfStreamException or System.Net.Sockets.SocketException);

    public async ValueTask DisposeAsync() => await server.DisposeAsync();
}

internal sealed record Reply(int Status, string Text, IReadOnlyDictionary<string, string> Headers)
{
    public JsonElement Json => JsonSerializer.Deserialize<JsonElement>(Text);

    public ulong Index => ulong.Parse(Headers["X-Nomad-Index"], CultureInfo.InvariantCulture);

    public string? KnownLeader => Headers.GetValueOrDefault("X-Nomad-Knownleader");

    public string? LastContact => Headers.GetValueOrDefault("X-Nomad-Lastcontact");

    /// <summary>Gets the status of the first node of a list.</summary>
    public string? NodeStatus => Json[0].GetProperty(nameof(NomadNodes.Model.Node.Status)).GetString();
}
