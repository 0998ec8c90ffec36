using NomadNodes.Conformance.Replay;
using NomadNodes.Conformance.Scenarios;

namespace NomadNodes.Conformance;

/// <summary>Without the suffix <c>-macos</c>, the server must also have the order and the nulls of a plain build.</summary>
[Collection(ServerUnderTest.SharedByReplays)]
public sealed class LinuxConversationsTests(LinuxReplays replays) : IClassFixture<LinuxReplays>
{
    public static TheoryData<string> Recordings => [.. LinuxReplays.Recordings.Select(one => one.Id)];

    [Theory]
    [MemberData(nameof(Recordings))]
    public async Task Responses_AreAsRecorded(string recording)
    {
        var problems = await replays.ProblemsOfAsync(recording);

        Assert.True(problems.Count == 0, $"{problems.Count} differences:\n{string.Join('\n', problems)}");
    }
}

public sealed class LinuxReplays : IAsyncDisposable
{
    private readonly Replays _replays = new(Recordings, _ => ServerUnderTest.StartAsync(), together: ServerUnderTest.External is null);

    /// <summary>Gets the recordings of plain builds whose version has that form on Linux.</summary>
    internal static IReadOnlyList<Recording> Recordings { get; } =
    [
        .. RecordingFiles.All.Concat(RecordingFiles.OfOlderVersions)
            .Select(one => one.OnLinux())
            .Where(one => one is { IsPlain: true, MeetsOtherForm: false }),
    ];

    public ValueTask DisposeAsync() => _replays.DisposeAsync();

    internal Task<IReadOnlyList<string>> ProblemsOfAsync(string id) => _replays.ProblemsOfAsync(id);
}
