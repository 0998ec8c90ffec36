using System.Net;
using System.Text;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Hosting;
using NomadNodes.Settings;

namespace NomadNodes.Tests.Support;

/// <summary>The server of a test, and a client for it. By default, it is empty, silent, in memory and on a free port.</summary>
public sealed class TestServer : IAsyncLifetime
{
    internal const string NodeId = "5eed0001-0000-4000-8000-000000000001";
    internal const string OtherId = "5eed0002-0000-4000-8000-000000000002";

    private readonly ServerOptions _options;
    private readonly Action<string>? _log;
    private ServerApp? _app;
    private HttpClient? _client;

    public TestServer()
        : this(settings => settings)
    {
    }

    /// <param name="change">Changes the default settings.</param>
    /// <param name="time">The source of real time for the cluster's clock.</param>
    /// <param name="log">Receives the lines of the log.</param>
    /// <param name="streamTime">The source of time for the heartbeats of event streams.</param>
    internal TestServer(
        Func<ServerSettings, ServerSettings> change, TimeProvider? time = null, Action<string>? log = null, TimeProvider? streamTime = null)
    {
        _log = log;
        _options = new ServerOptions(change(Settings))
        {
            Time = time ?? TimeProvider.System,
            StreamTime = streamTime ?? TimeProvider.System,
        };
    }

    internal static ServerSettings Settings { get; } = new()
    {
        Http = new HttpSettings { Port = 0 },
        Data = new DataSettings { Directory = "" },
        Seed = "empty",
        Log = new LogSettings { Level = LogDetail.Off },
    };

    /// <summary>Gets what adds services to the server, also after a restart.</summary>
    internal Action<IServiceCollection, ServerOptions>? AddServices { get; init; }

    internal ServerApp App => _app!;

    internal Cluster Cluster => App.Cluster;

    internal HttpClient Client => _client!;

    internal Uri Address => App.Address;

    internal int Port => Address.Port;

    /// <summary>Gets the index, which must be the same before and after a rejected call.</summary>
    internal ulong Index => Cluster.Store.Current.Index;

    /// <summary>Switches the simulation off, so that only the test changes the state.</summary>
    internal static ServerSettings WithoutSimulation(ServerSettings settings) =>
        settings with { Simulation = new SimulationSettings { Mode = SimulationMode.Manual } };

    internal static async Task<TestServer> StartAsync(
        Func<ServerSettings, ServerSettings>? change = null,
        TimeProvider? time = null,
        Action<string>? log = null,
        TimeProvider? streamTime = null)
    {
        var server = new TestServer(change ?? (settings => settings), time, log, streamTime);
        await server.InitializeAsync();
        return server;
    }

    public async ValueTask InitializeAsync()
    {
        _app = await (AddServices is null ? ServerApp.StartAsync(_options, _log) : ServerApp.HostAsync(_options, host =>
        {
            var builder = NomadHost.CreateBuilder().AddNomad(host);
            builder.Logging.AddLines(host.Settings.Log, _log ?? Console.WriteLine);
            AddServices(builder.Services, host);
            return SharedPipeline.BuildAsync(builder);
        }));
        _client = ClientOf(_app.ClientAddress);
    }

    public async ValueTask DisposeAsync()
    {
        Client.Dispose();
        await App.DisposeAsync();
    }

    /// <summary>Restarts a server that has a data directory, and returns when it responds again.</summary>
    internal async Task RestartAsync()
    {
        var wanted = (await SendOkAsync("POST", "/_emulator/restart")).GetProperty("Restarts").GetInt32();
        await Timeouts.WaitUntilAsync(() => _options.Restarts.Count == wanted || App.Stopping.IsCancellationRequested);
    }

    internal async Task<(HttpStatusCode Status, string Text)> SendAsync(string method, string path, string? body = null)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), path);
        if (body is not null)
        {
            request.Content = new StringContent(body, Encoding.UTF8, "application/json");
        }

        using var response = await Client.SendAsync(request);
        return (response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    /// <summary>Sends a request that must get the status 200, and returns the JSON of its response.</summary>
    internal async Task<JsonElement> SendOkAsync(string method, string path, string? body = null)
    {
        var (status, text) = await SendAsync(method, path, body);
        Assert.True(status == HttpStatusCode.OK, $"{method} {path}: {status} {text}");
        return text.Length == 0 ? default : JsonSerializer.Deserialize<JsonElement>(text);
    }

    /// <summary>
    /// Gets the errors in the response to a rejected call. The example after a wrong type is left out; SavedOutputTests
    /// checks it.
    /// </summary>
    internal async Task<string[]> ErrorsAsync(HttpStatusCode expected, string method, string path, string? body = null)
    {
        var (status, text) = await SendAsync(method, path, body);
        Assert.True(status == expected, $"{method} {path}: {status} {text}");
        var response = JsonSerializer.Deserialize<JsonElement>(text);
        string[] optional = expected == HttpStatusCode.ExpectationFailed ? ["Explanation"] : [];
        Assert.Equal(["Errors"], response.EnumerateObject().Select(member => member.Name).Except(optional));
        const string WrongType = "has the wrong type or is out of range.";
        return
        [
            .. response.GetProperty("Errors").EnumerateArray()
                .Select(error => error.GetString()!.Split(WrongType) is [var place, _] ? place + WrongType : error.GetString()!),
        ];
    }

    internal Task<JsonElement> RegisterAsync(string id = NodeId, string more = "") =>
        SendOkAsync("PUT", "/_emulator/nodes", $$"""{"ID": "{{id}}", "SecretID": "{{id}}", "Name": "web"{{more}}}""");

    internal Task<JsonElement> ReadNodeAsync(string id = NodeId) => SendOkAsync("GET", $"/v1/node/{id}");

    private static HttpClient ClientOf(Uri address) => new() { BaseAddress = address };
}
