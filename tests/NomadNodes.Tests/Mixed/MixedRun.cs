using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Emulator.Conditions;
using NomadNodes.Emulator.Requests;
using NomadNodes.Emulator.Seeding;
using NomadNodes.Emulator.Warnings;
using NomadNodes.Hosting;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Mixed;

/// <summary>Sends random control calls and requests of a client to a server, one after another, and asks the oracles after each.</summary>
internal sealed class MixedRun : IAsyncDisposable
{
    private const string Root = "0b5e55ed-0000-4000-8000-000000000001";

    private readonly ConcurrentQueue<(Snapshot State, bool IsReplacement)> _states = new();
    private readonly ConcurrentQueue<string> _errors = new();
    private readonly Dictionary<string, HashSet<string>> _completeInSnapshots = [];
    private readonly ExtremesOracle _extremes = new();
    private readonly HttpClient _client = new() { Timeout = Timeouts.Long };
    private readonly StorageDirectory? _directory;
    private readonly Random _random;
    private readonly MixedCalls _calls;
    private readonly TestServer _server;
    private Snapshot? _last;
    private string _exported = "{}";
    private int _acknowledged;

    /// <param name="seed">It also selects the version at the start.</param>
    public MixedRun(int seed, bool isStored)
    {
        (_random, _directory) = (new Random(seed), isStored ? new StorageDirectory() : null);
        _calls = new MixedCalls(_random, () => [.. Tables.RecordsOf(_last!.Nodes).Select(node => node.ID)], () => _exported);
        _server = new TestServer(
            settings => Repeatable(settings) with
            {
                NomadVersion = Versions[seed % Versions.Length],
                Data = new DataSettings { Directory = _directory?.Path ?? "", Synchronous = Durability.Off },
                Log = new LogSettings { Level = LogDetail.Error },
            },
            log: _errors.Enqueue)
        {
            AddServices = (services, server) => services.AddScoped<ISimulationComponent>(cluster => new StateRecorder(
                ReferenceEquals(cluster.GetRequiredService<ClusterOptions>().Settings, server.Settings) ? _states : null)),
        };
    }

    public static string[] Versions { get; } = ["2.0", "1.11", "1.9", "1.7", "1.6"];

    /// <summary>Gets each request with its result, as far as that does not depend on real time.</summary>
    public List<string> Transcript { get; } = [];

    public static ServerSettings Repeatable(ServerSettings settings) => settings with
    {
        Clock = new ClockSettings { Mode = ClockMode.Manual },
        Simulation = new SimulationSettings { Seed = 1 },
        Journal = new JournalSettings { Capacity = 20 },
    };

    public async Task PlayAsync(int steps)
    {
        await _server.InitializeAsync();
        await FollowAsync();
        await ControlAsync(_calls.ControlCall("POST /nodes/scale"));
        for (var step = 0; step < steps; step++)
        {
            await (_random.Next(10) switch
            {
                < 5 => ControlAsync(_calls.NextControlCall()),
                < 9 => RequestAsync(_calls.NextWrite()),
                _ => RequestAsync(_calls.NextRead()),
            });
            _extremes.Check(await _server.SendOkAsync("GET", "/_emulator/history"));
            Assert.Empty(_errors);
        }

        await _server.SendOkAsync("GET", "/_emulator/health");
        Transcript.Add(Export(_last!));
        Transcript.Add((await _server.SendOkAsync("GET", "/_emulator/history")).GetRawText());
    }

    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        await _server.DisposeAsync();
        _directory?.Dispose();
    }

    private static string Export(Snapshot state) =>
        JsonSerializer.Serialize(ExportedState.ToDocument(state, withSecrets: true), ModelJson.Default.StateDocument);

    private async Task ControlAsync(Call call)
    {
        Transcript.Add($"{call.Method} {call.Path} {call.Body}");
        if (call is { Method: "POST", Path: "/_emulator/restart" } && _directory is not null)
        {
            await RestartAsync();
            return;
        }

        var (status, text) = await SendAsync(_server.Client, call);
        Transcript.Add($"{status}");
        Assert.True(status is >= 200 and < 500, text);
        var route = status == 200 ? $"{call.Method} {call.Path["/_emulator".Length..]}".Split('/', '?') : [];
        switch (route)
        {
            case ["POST ", "reset"]:
                _extremes.Forget();
                await FollowAsync(_ => []);
                await ReplacementOracle.CheckClearedAsync(_server);
                await ReplacementOracle.CheckResetAsync(_server, call.Body!);
                await _server.SendAsync("PUT", "/v1/acl/bootstrap", $$"""{"BootstrapSecret": "{{Root}}"}""");
                break;
            case ["PUT ", "state"]:
                await FollowAsync(state => ExtremesOracle.StartedIn(state, _extremes.CompleteIn(_last!)));
                break;
            case ["POST ", "snapshots", var name, "restore"]:
                await FollowAsync(_ => _completeInSnapshots[name]);
                break;
            case ["PUT ", "snapshots", var name]:
                _completeInSnapshots[name] = _extremes.CompleteIn(_last!);
                break;
            case ["DELETE ", "history"]:
                _extremes.Forget();
                _extremes.Replace(_last!, _extremes.CompleteIn(_last!));
                break;
            case ["PUT ", "node", var id, "terminate" or "reboot"] when HasEndedABusyMachine():
                _extremes.LeaveOut(_last!, id);
                break;
            case ["GET ", "state", _]:
                _exported = text;
                break;
        }

        await FollowAsync();
    }

    private async Task RestartAsync()
    {
        var (stored, kept) = (Export(_last!), await ReplacementOracle.DescribeKeptAsync(_server));
        var off = MachinesThatAreOff();

        await _server.RestartAsync();

        Assert.Equal(off, MachinesThatAreOff());
        Assert.True(_states.TryDequeue(out var first));
        Assert.Equal(stored, Export(first.State));
        Assert.Equal(kept, await ReplacementOracle.DescribeKeptAsync(_server));
        await ReplacementOracle.CheckClearedAsync(_server);
        await FollowAsync();
    }

    private bool HasEndedABusyMachine() =>
        _server.Cluster.Get<ClusterWarnings>().Warnings.Read().Any(warning => warning.Kind == WarningKind.RemovedWhileRunning);

    // One that reboots can start at any time.
    private List<UuidKey> MachinesThatAreOff()
    {
        var agents = _server.Cluster.Get<NodeAgentStates>();
        return [.. agents.Ids.Where(id => agents.Of(id).Phase is AgentPhase.Off { Boot: null })];
    }

    private async Task RequestAsync(Call call)
    {
        Transcript.Add($"{call.Method} {call.Path} {call.Body}");
        var (held, response) = (_server.Cluster.Get<HeldRequests>(), SendAsync(_client, call));
        await Timeouts.WaitUntilAsync(() => response.IsCompleted || held.Count > 0);
        var isHeld = !response.IsCompleted;
        if (isHeld)
        {
            await _server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "6s"}""");
        }

        var (status, text) = await response;
        Transcript.Add(isHeld ? "held" : $"{status} {text}");
        await FollowAsync();
        if (call is { Method: "PUT", Path: MixedCalls.Marker } && status == 200)
        {
            _acknowledged = MarkerIn(call.Body!);
        }
        else if (call is { Method: "GET", Path: MixedCalls.Marker } && status is 200 or 404)
        {
            Assert.InRange(status == 200 ? MarkerIn(text) : 0, _acknowledged, int.MaxValue);
        }

        static int MarkerIn(string pool) =>
            int.Parse(JsonSerializer.Deserialize<JsonElement>(pool).GetProperty("Description").GetString()!, CultureInfo.InvariantCulture);
    }

    /// <returns>The status is 0 if there is no whole response.</returns>
    private async Task<(int Status, string Text)> SendAsync(HttpClient client, Call call)
    {
        using var request = new HttpRequestMessage(new HttpMethod(call.Method), new Uri(_server.Address, call.Path));
        request.Content = call.Body is null ? null : new StringContent(call.Body);
        request.Headers.Add("X-Nomad-Token", Root);
        // HttpClient repeats a request only on some connections, so each request of the client gets a new one.
        request.Headers.ConnectionClose = client == _client;
        try
        {
            using var response = await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
            return ((int)response.StatusCode, call.Path == "/_emulator/feed" ? "" : await response.Content.ReadAsStringAsync());
        }
        catch (HttpRequestException)
        {
            return (0, "");
        }
    }

    /// <summary>Waits until the server is idle, and passes its states to the oracles.</summary>
    /// <param name="complete">Gets the groups that count as complete in a state that has replaced the last one.</param>
    private async Task FollowAsync(Func<Snapshot, IEnumerable<string>>? complete = null)
    {
        var open = _server.Cluster.Get<OpenRequests>();
        await Timeouts.WaitUntilAsync(() => open.Begun == open.Ended);
        await _server.Cluster.Lifecycle.SettleAsync(CancellationToken.None);
        while (_states.TryDequeue(out var next))
        {
            HoldersOracle.Check(next.IsReplacement ? null : _last, next.State);
            if (next.IsReplacement)
            {
                _extremes.Replace(next.State, complete?.Invoke(next.State) ?? []);
                _acknowledged = 0;
            }
            else
            {
                _extremes.Count(next.State);
            }

            _last = next.State;
        }
    }

    /// <param name="states">Receives the state after each commit. It is null in a rehearsal and in further clusters.</param>
    private sealed class StateRecorder(ConcurrentQueue<(Snapshot State, bool IsReplacement)>? states) : ISimulationComponent
    {
        public string Name => "recorder";

        public void OnCommitted(Snapshot snapshot, IReadOnlyList<StateChange> changes) => states?.Enqueue((snapshot, false));

        public void OnReplaced(Snapshot snapshot) => states?.Enqueue((snapshot, true));

        public ValueTask<StepResult> StepAsync(SimulationContext context) => new(StepResult.Idle);
    }
}
