using NomadNodes.Conformance.Replay;
using NomadNodes.Conformance.Scenarios;
using NomadNodes.Settings;

namespace NomadNodes.Conformance;

/// <summary>
/// A recording must not race the scheduler, because the time of a server in another process cannot be held. Here the scheduler always acts
/// before the next request, as it does for a slow client.
/// </summary>
[Trait("Level", "Release")]
public sealed class SlowClientTests(SlowClientReplays replays) : IClassFixture<SlowClientReplays>
{
    public static TheoryData<string> Recordings => [.. SlowClientReplays.Recordings.Select(one => one.Id)];

    [Theory]
    [MemberData(nameof(Recordings))]
    public async Task Responses_AreAsRecorded(string recording)
    {
        var problems = await replays.ProblemsOfAsync(recording);

        Assert.True(problems.Count == 0, $"Hold the scheduler, as CONTRIBUTING-recipes.md describes:\n{string.Join('\n', problems)}");
    }
}

public sealed class SlowClientReplays : IAsyncDisposable
{
    private readonly Replays _replays = new(
        Recordings, _ => ServerUnderTest.StartInProcessAsync(new SimulationSettings { SchedulingDelay = TimeSpan.Zero }), together: true);

    /// <summary>Gets the recordings with jobs. The scheduler has no delay in the others.</summary>
    internal static IReadOnlyList<Recording> Recordings { get; } =
    [
        .. RecordingFiles.All.Concat(RecordingFiles.OfOlderVersions).Where(one => one.Inputs.Contains("/v1/job", StringComparison.Ordinal)),
    ];

    public ValueTask DisposeAsync() => _replays.DisposeAsync();

    internal Task<IReadOnlyList<string>> ProblemsOfAsync(string id) => _replays.ProblemsOfAsync(id);
}
