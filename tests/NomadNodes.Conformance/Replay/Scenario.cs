using System.Net.Sockets;
using System.Text.Json;
using NomadNodes.Conformance.Comparison;
using NomadNodes.Conformance.Http;
using NomadNodes.Conformance.Scenarios;

namespace NomadNodes.Conformance.Replay;

/// <summary>
/// Holds one recorded conversation with a running server and compares the responses. Waits take as long as when it was recorded,
/// except for pauses of a second or more, which pass on the cluster's clock.
/// </summary>
internal sealed class Scenario
{
    internal static readonly TimeSpan LongestRealPause = TimeSpan.FromSeconds(0.9);

    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(60);

    private readonly Recording _recording;
    private readonly RawClient _client;
    private readonly EmulatorDriver _driver;
    private readonly ReplayTime _time;
    private readonly Watches _watches;
    private readonly ResponseComparer _comparer;
    private readonly CancellationToken _stop;
    private readonly Placeholders _responses = new();
    private readonly Dictionary<string, EventLines> _streams = [];

    private Scenario(Recording recording, ServerUnderTest server, CancellationToken stop)
    {
        _recording = recording;
        _client = new RawClient(server.Address);
        _time = server.Time;
        _watches = new Watches(server.Cluster);
        _driver = new EmulatorDriver(_client, stop);
        _comparer = new ResponseComparer(recording.Inputs, recording.MeetsOtherForm);
        _stop = stop;
    }

    /// <summary>Gets all differences between the responses and the recording.</summary>
    public static async Task<IReadOnlyList<string>> ReplayAsync(Recording recording, ServerUnderTest server, CancellationToken stop)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(stop);
        var scenario = new Scenario(recording, server, end.Token);
        try
        {
            await scenario.RunAsync();
        }
        catch (Exception error)
            when (error is ScenarioStoppedException or IOException or SocketException or TimeoutException or InvalidDataException)
        {
            scenario._comparer.Problems.Stopped(error);
        }

        // Watches and streams that are still open.
        await end.CancelAsync();
        return scenario._comparer.Problems.Lines;
    }

    private async Task RunAsync()
    {
        await _driver.ResetAsync(_recording.Acl, _recording.Setting);
        foreach (var step in _recording.Steps)
        {
            await RunAsync(step);
            await _time.SettleAsync(_stop);
            await _watches.SettleAsync(_stop);
        }
    }

    private Task RunAsync(Step step) => step.Do switch
    {
        "http" => HttpAsync(step),
        "register" => _driver.RegisterAsync(_responses.Fill(step.Json("node").GetRawText())),
        "status" => _driver.StatusAsync(step.Node, step.Json("status").GetString()!),
        "expire" => _driver.ExpireAsync(step.Node),
        "events" => _driver.EventsAsync(step.Node, step.Json("events").GetRawText()),
        "client" => _driver.ClientAsync(step.Node, step.Json("action").GetRawText()),
        "wait" => WaitAsync(step),
        "pause" => PauseAsync(step.Seconds("seconds", 0)),
        "watch" => WatchAsync(step),
        "blocked" => BlockedAsync(step),
        "answered" => AwaitWatchAsync(step),
        "stream" => StreamAsync(step),
        "lines" => LinesAsync(step),
        _ => throw new NotSupportedException($"{step}: a recording cannot do \"{step.Do}\""),
    };

    private RawRequest RequestOf(Step step) =>
        new(step.Method, _responses.Fill(step.Path), _responses.Fill(step.Headers), step.Body is null ? null : _responses.Fill(step.Body));

    private void Meet(Step step, ResponseData seen)
    {
        if (step.Response is not null)
        {
            _comparer.Compare(step.ToString(), step.Response, seen, new Looseness(step.Loose));
        }
    }

    private async Task HttpAsync(Step step)
    {
        var sending = _client.SendAsync(RequestOf(step), MaxWait, _stop);
        if (step.Path.Contains("index=", StringComparison.Ordinal))
        {
            // The wait of a blocking query must be able to end.
            await _time.PassUntilAsync(sending, MaxWait, _stop);
        }

        var response = await sending;
        _responses.Keep(step.Label, response);
        Meet(step, response);
    }

    private Task PauseAsync(TimeSpan pause) => pause > LongestRealPause ? _driver.AdvanceAsync(pause) : _time.PassAsync(pause, _stop);

    private async Task WaitAsync(Step step)
    {
        var since = _time.Now;
        while (true)
        {
            var response = await _client.SendAsync(RequestOf(step), MaxWait, _stop);
            if (Holds(step, response.Body))
            {
                return;
            }

            if (_time.Now - since >= step.Seconds("within", 10))
            {
                throw new ScenarioStoppedException(
                    $"{step} {step.Json("pointer")} never became {step.Json("equals")}: {Problems.Clip(response.Body)}");
            }

            await _time.PassAsync(ReplayTime.Poll, _stop);
        }
    }

    private static bool Holds(Step step, string body)
    {
        try
        {
            return JsonPointer.TryFind(JsonSerializer.Deserialize<JsonElement>(body), step.Json("pointer").GetString()!, out var value)
                && JsonElement.DeepEquals(value, step.Json("equals"));
        }
        catch (JsonException)
        {
            return false;
        }
    }

    private async Task WatchAsync(Step step)
    {
        _watches[step.Label!] = new Watch(_client, RequestOf(step), _time, _stop);
        await _watches.SettleAsync(_stop);
        await _time.PassAsync(TimeSpan.FromMilliseconds(150), _stop);
    }

    private async Task BlockedAsync(Step step)
    {
        await _time.PassAsync(step.Seconds("for", 0.3), _stop);
        await _watches.SettleAsync(_stop);
        var watch = _watches[step.Subject];
        if (!watch.HasResponse)
        {
            return;
        }

        var (response, _) = await watch.RespondAsync(TimeSpan.Zero, _stop);
        throw new ScenarioStoppedException($"{step}: {watch.Path} returned while it should block: {Problems.Clip(response.Body)}");
    }

    private async Task AwaitWatchAsync(Step step)
    {
        var (response, took) = await _watches[step.Subject].RespondAsync(step.Seconds("within", 5), _stop);
        if (took < step.Seconds("not_before", 0))
        {
            throw new ScenarioStoppedException(
                $"{step} returned after {took.TotalSeconds:f2} s, expected at least {step.Json("not_before")} s");
        }

        _responses.Keep(step.Subject, response);
        Meet(step, response);
    }

    private async Task StreamAsync(Step step) =>
        _streams[step.Label!] = await EventLines.OpenAsync(_client, RequestOf(step), step.Keep, _stop);

    private async Task LinesAsync(Step step)
    {
        var stream = _streams[step.Subject];
        var since = _time.Now;
        while (stream.Count < step.Count && _time.Now - since < step.Seconds("within", 5))
        {
            await _time.PassAsync(ReplayTime.Poll, _stop);
        }

        // Lines beyond the expected ones are differences too.
        await _time.PassAsync(TimeSpan.FromMilliseconds(100), _stop);
        Meet(step, stream.Take());
    }
}
