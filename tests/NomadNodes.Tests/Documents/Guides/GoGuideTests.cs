using NomadNodes.Tests.Documents.Commands;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Documents.Guides.GuideShell;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>Follows docs/go.md and docs/test-a-watcher.md.</summary>
[Trait("Level", "Landing")]
public sealed class GoGuideTests
{
    [NewGoTheory]
    [InlineData(false)]
    [InlineData(true, Traits = ["Level", "Release"])]
    public Task Guide_Passes(bool withSweeps) =>
        FollowAsync(Guide.RunsOf("go.md").Where(run => withSweeps || !run.IsSweep).Select(WithFakeOfOfficialClient), "ok ");

    [NewGoTheory]
    [InlineData(false)]
    [InlineData(true, Traits = ["Level", "Release"])]
    public Task Watcher_FailsAndThenPasses(bool withSweeps) =>
        FollowAsync(RunsOf("test-a-watcher.md", "go test").Where(run => withSweeps || !run.IsSweep), "ok ");

    [NewGoFact]
    public async Task CommandOfTroubleshooting_NamesEachTest()
    {
        var first = Guide.RunsOf("go.md")[0];
        var command = CommandPage.Named("docs/troubleshooting.md").BlockWith("go test").Text.Trim();

        await FollowAsync([first, first with { Command = command }], "=== CONT  TestDrainNeedsNoForce");
    }

    /// <summary>The tests download nothing, so a fake takes the place of the module.</summary>
    private static GuideRun WithFakeOfOfficialClient(GuideRun run)
    {
        const string Tidy = "go mod tidy";
        const string Replace = $"go mod edit -replace github.com/hashicorp/nomad/api={Clone}tests/fixtures/testdata/fake-api";
        return run with { Command = run.Command.Replace(Tidy, $"{Replace}\n{Tidy}", StringComparison.Ordinal) };
    }
}
