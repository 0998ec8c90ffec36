using NomadNodes.Conformance.Scenarios;

namespace NomadNodes.Conformance.Replay;

/// <summary>
/// Replays recordings, each against a separate server. Several run at the same time, because they mostly wait. With an external server,
/// only the selected recordings run, one after another.
/// </summary>
public sealed class Replays : IAsyncDisposable
{
    private const int AtOnce = 16;

    private readonly CancellationTokenSource _stop = new();
    private readonly Dictionary<string, Lazy<Task<IReadOnlyList<string>>>> _runs;
    private readonly Lazy<Task> _all;

    public Replays()
        : this(
            [.. RecordingFiles.All, .. RecordingFiles.OfOlderVersions],
            _ => ServerUnderTest.StartAsync(),
            together: ServerUnderTest.External is null)
    {
    }

    internal Replays(IReadOnlyList<Recording> recordings, Func<Recording, Task<ServerUnderTest>> start, bool together)
    {
        _runs = recordings.ToDictionary(
            one => one.Id,
            one => new Lazy<Task<IReadOnlyList<string>>>(() => Task.Run(() => RunAsync(one, start))));
        var longestFirst = recordings.OrderByDescending(one => one.Waits).Select(one => one.Id).ToList();
        _all = new Lazy<Task>(() => together ? Task.Run(() => RunAllAsync(longestFirst)) : Task.CompletedTask);
    }

    /// <summary>Stops what still runs (the cases that a filter left out).</summary>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        if (_all.IsValueCreated)
        {
            await _all.Value.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        _stop.Dispose();
    }

    /// <summary>Gets the differences of a recording. The first call starts all replays.</summary>
    internal Task<IReadOnlyList<string>> ProblemsOfAsync(string id)
    {
        _ = _all.Value;
        return _runs[id].Value;
    }

    private Task RunAllAsync(IEnumerable<string> ids) => Parallel.ForEachAsync(
        ids,
        new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = _stop.Token },
        async (id, _) => await Task.WhenAny(_runs[id].Value));

    private async Task<IReadOnlyList<string>> RunAsync(Recording recording, Func<Recording, Task<ServerUnderTest>> start)
    {
        await using var server = await start(recording);
        return await Scenario.ReplayAsync(recording, server, _stop.Token);
    }
}
