using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using System.Threading.Channels;
using Microsoft.Extensions.Time.Testing;
using NomadNodes.Conformance.Replay;
using NomadNodes.Conformance.Scenarios;

namespace NomadNodes.Conformance.SelfTests.Replay;

/// <summary>
/// A server that knows nothing: it follows the steps of one recording and hands out the recorded responses. Only the client advances its
/// time, so that it cannot overtake a client on a busy machine.
/// </summary>
internal sealed class TapeServer : IAsyncDisposable
{
    private static readonly TimeSpan Margin = TimeSpan.FromMilliseconds(500);
    private static readonly ResponseData Done = new(200, new Dictionary<string, string>(), "{}");

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly Channel<TapeConnection> _requests = Channel.CreateUnbounded<TapeConnection>();
    private readonly Dictionary<string, (TapeConnection Connection, long Since)> _open = [];
    private readonly CancellationTokenSource _stop = new();
    private readonly FakeTimeProvider _time = new();
    private readonly Recording _recording;
    private readonly Task _work;
    private TimeSpan _clientWaits;

    private TapeServer(Recording recording)
    {
        _recording = recording;
        _listener.Start();
        _work = Task.WhenAll(Task.Run(AcceptAsync), Task.Run(PlayAsync));
    }

    private Uri Address => new($"http://{_listener.LocalEndpoint}");

    public static ServerUnderTest Start(Recording recording)
    {
        var tape = new TapeServer(recording);
        return new ServerUnderTest(tape.Address, tape) { Time = new ReplayTime(tape._time, _ => Task.CompletedTask) };
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        _listener.Stop();
        await _work.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        foreach (var (connection, _) in _open.Values)
        {
            connection.Dispose();
        }

        _stop.Dispose();
    }

    private static ResponseData HeadOf(Recording recording, string stream) =>
        recording.Steps.FirstOrDefault(step => step.Do == "lines" && step.Subject == stream)?.Response ?? Done;

    private static string Document(string pointer, JsonElement value) => pointer.Split('/').Skip(1).Reverse()
        .Aggregate(value.GetRawText(), (inner, part) => $"{{{JsonSerializer.Serialize(part)}:{inner}}}");

    private async Task AcceptAsync()
    {
        while (true)
        {
            await _requests.Writer.WriteAsync(
                await TapeConnection.ReadAsync(await _listener.AcceptTcpClientAsync(_stop.Token), _stop.Token));
        }
    }

    private async Task PlayAsync()
    {
        await RespondToNextAsync(Done);
        foreach (var step in _recording.Steps)
        {
            await PlayAsync(step);
        }
    }

    private Task PlayAsync(Step step) => step.Do switch
    {
        "http" => HttpAsync(step),
        "wait" => RespondToNextAsync(Done with { Body = Document(step.Json("pointer").GetString()!, step.Json("equals")) }),
        "watch" => KeepAsync(step),
        "pause" when step.Seconds("seconds", 0) <= Scenario.LongestRealPause => Wait(step.Seconds("seconds", 0)),
        "blocked" => Wait(step.Seconds("for", 0.3)),
        "answered" => AwaitWatchAsync(step),
        "stream" => StreamAsync(step),
        "lines" => LinesAsync(step),
        _ => RespondToNextAsync(Done),
    };

    private Task Wait(TimeSpan time)
    {
        _clientWaits += time;
        return Task.CompletedTask;
    }

    private async Task<TapeConnection> NextAsync()
    {
        var connection = await _requests.Reader.ReadAsync(_stop.Token);
        _clientWaits = TimeSpan.Zero;
        return connection;
    }

    private async Task RespondToNextAsync(ResponseData response) => await (await NextAsync()).RespondAsync(response, _stop.Token);

    private async Task HttpAsync(Step step)
    {
        var request = await NextAsync();
        var asRecorded = request.Method == step.Method && (step.Path.Contains('{', StringComparison.Ordinal) || request.Path == step.Path);
        await request.RespondAsync(
            asRecorded ? step.Response ?? Done : Done with { Status = 599, Body = $"{request.Method} {request.Path}" },
            _stop.Token);
    }

    private async Task KeepAsync(Step step) => _open[step.Label!] = (await NextAsync(), _time.GetTimestamp());

    private async Task AwaitWatchAsync(Step step)
    {
        await LetClientWaitAsync();
        var (connection, since) = _open[step.Subject];
        if (step.Seconds("not_before", 0) + Margin / 10 - _time.GetElapsedTime(since) is { Ticks: > 0 } early)
        {
            await DelayAsync(early);
        }

        await connection.RespondAsync(step.Response!, _stop.Token);
    }

    private async Task StreamAsync(Step step)
    {
        await KeepAsync(step);
        await _open[step.Label!].Connection.OpenStreamAsync(HeadOf(_recording, step.Label!), _stop.Token);
    }

    private async Task LinesAsync(Step step)
    {
        await LetClientWaitAsync();
        foreach (var line in JsonSerializer.Deserialize<JsonElement>(step.Response!.Body).EnumerateArray())
        {
            await _open[step.Subject].Connection.WriteLineAsync(line.GetRawText(), _stop.Token);
        }

        await Wait(TimeSpan.FromMilliseconds(100));
    }

    /// <summary>Waits of the client that send no request must end before the server continues.</summary>
    private async Task LetClientWaitAsync()
    {
        if (_clientWaits > TimeSpan.Zero)
        {
            await DelayAsync(_clientWaits + Margin);
        }

        _clientWaits = TimeSpan.Zero;
    }

    // A client that has sent its next request has stopped advancing the time.
    private async Task DelayAsync(TimeSpan delay) =>
        await await Task.WhenAny(Task.Delay(delay, _time, _stop.Token), _requests.Reader.WaitToReadAsync(_stop.Token).AsTask());
}
