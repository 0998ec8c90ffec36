using NomadNodes.Conformance.Replay;

namespace NomadNodes.Conformance.SelfTests.Replay;

public sealed class ReplayTimeTests
{
    private const string Register =
        """{'do':'http','method':'PUT','path':'/v1/jobs','body':'{\'Job\':{\'ID\':\'web\',\'TaskGroups\':[{\'Name\':\'g\',\'Tasks\':"""
        + """[{\'Name\':\'t\',\'Driver\':\'docker\'}]}]}}'}""";

    // Each step takes real time, and together they take much longer than the scheduler's delay.
    [Fact]
    public async Task Scheduler_ActsOnlyInStepsThatWait()
    {
        await using var server = await ServerUnderTest.StartInProcessAsync();
        string[] steps = [Register, .. Enumerable.Repeat(JobIs("pending"), 200), "{'do':'pause','seconds':0.01}", JobIs("running")];

        Assert.Empty(await Scenario.ReplayAsync(Script.Of(string.Join('\n', steps)), server, CancellationToken.None));
    }

    // With a negative limit, the step looks only once and lets no time pass.
    private static string JobIs(string status) =>
        $"{{'do':'wait','path':'/v1/job/web','pointer':'/Status','equals':'{status}','within':-1}}";
}
