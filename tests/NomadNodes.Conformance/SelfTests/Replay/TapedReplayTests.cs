namespace NomadNodes.Conformance.SelfTests.Replay;

public sealed class TapedReplayTests(TapedReplays replays) : IClassFixture<TapedReplays>
{
    public static TheoryData<string> Recordings => [.. TapedReplays.Recordings.Select(one => one.Id)];

    [Theory]
    [MemberData(nameof(Recordings))]
    public async Task Replay_FindsNothing_IfServerRespondsAsRecorded(string recording)
    {
        var problems = await replays.ProblemsOfAsync(recording);

        Assert.True(problems.Count == 0, string.Join('\n', problems));
    }
}
