using System.Net.Sockets;
using NomadNodes.Conformance.Http;
using NomadNodes.Conformance.Scenarios;

namespace NomadNodes.Conformance.Replay;

/// <summary>A blocking query, whose response is awaited in the background.</summary>
internal sealed class Watch
{
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(120);

    private readonly Task<(ResponseData Response, TimeSpan Took)> _response;
    private readonly ReplayTime _time;

    public Watch(RawClient client, RawRequest request, ReplayTime time, CancellationToken stop)
    {
        (Path, _time) = (request.Path, time);
        _response = RunAsync(client, request, stop);
    }

    public string Path { get; }

    public bool HasResponse => _response.IsCompleted;

    /// <summary>The response and how long it took since the query was sent.</summary>
    /// <exception cref="ScenarioStoppedException">There is no response within this time.</exception>
    public async Task<(ResponseData Response, TimeSpan Took)> RespondAsync(TimeSpan within, CancellationToken stop)
    {
        await _time.PassUntilAsync(_response, within, stop);
        return _response.IsCompleted
            ? await _response
            : throw new ScenarioStoppedException($"{Path} got no response within {within.TotalSeconds} s");
    }

    private async Task<(ResponseData Response, TimeSpan Took)> RunAsync(RawClient client, RawRequest request, CancellationToken stop)
    {
        var since = _time.Now;
        try
        {
            return (await client.SendAsync(request, Longest, stop), _time.Now - since);
        }
        catch (Exception error) when (error is IOException or SocketException or TimeoutException or InvalidDataException)
        {
            return (new ResponseData(0, new Dictionary<string, string>(), error.Message), _time.Now - since);
        }
    }
}
