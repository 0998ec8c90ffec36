using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Documents.Guides.GuideShell;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>
/// Plants each mistake that "Test a service that reboots machines" claims to find. The tests of the guides run the correct service,
/// and fixtures/javascript/tests/guide.test.mjs has these mistakes in JavaScript.
/// </summary>
[Trait("Level", "Landing")]
public sealed class LateDockerRecipeTests
{
    private const string TwoAtOnce = "2 were unavailable at once";
    private const string LeftOut = "there is no driver-failed";

    [ToolsTheory("pytest")]
    [InlineData("has_new_kernel(n) and ", "", TwoAtOnce)]
    [InlineData(""" and n["Drivers"]["docker"]["Healthy"]""", "", TwoAtOnce)]
    [InlineData("""send("/v1/nodes")""", """send("/v1/nodes")[:1]""", LeftOut)]
    public Task Python(string correct, string wrong, string failure)
    {
        var run = Guide.RunsOf("python.md").Single(run => run.Command == "pytest test_roller.py");
        return FollowAsync([run.With("roller.py", correct, wrong) with { Failure = failure }], "1 failed");
    }

    [NewGoTheory]
    [InlineData("n.hasNewKernel() && ", "", TwoAtOnce)]
    [InlineData(""" && n.Drivers["docker"].Healthy""", "", TwoAtOnce)]
    [InlineData("""/v1/nodes", nil)""", """/v1/nodes", nil)[:1]""", LeftOut)]
    public Task Go(string correct, string wrong, string failure)
    {
        var runs = Guide.RunsOf("go.md");
        var run = runs.Single(run => run.Command == "go test -count=1 -run TestOneMachine");
        return FollowAsync([runs[0], run.With("roller.go", correct, wrong) with { Failure = failure }], "FAIL");
    }
}
