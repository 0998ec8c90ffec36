using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

[Trait("Suite", "Full")]
public sealed class ExecSweepTests : IDisposable
{
    private const string Read = "curl -fsS --noproxy '*' -o /dev/null \"$NOMAD_ADDR/v1/nodes\"";

    private static readonly string[] Scaled = ["--Clock:Mode", "scaled", "--Clock:Scale", "1000"];

    private readonly AgentDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [ToolsFact("sh", "curl")]
    public async Task Report_HasTheFailingRuns_TheirOutput_AndTheOptionThatRepeatsOne()
    {
        const string Script = $"echo starting; {Read}";

        var (code, output, errors) = await ExecAsync(["--sweep", "--failures", "error,errors,lag", .. Scaled], Script);

        Assert.Equal((1, ""), (code, output));
        Assert.StartsWith(
            """
            1/3, 1 failed
            2/3, 2 failed
            3/3, 2 failed
            The sweep has failed. 3 runs at 1 point: 2 failed, 1 passed, 0 not reached.
            Timeouts and retries in real time were not tested. To test them, use --real-time, which a test in Go's Bubble does not need.

            At GET /v1/nodes#1, 2 runs failed:
              GET /v1/nodes#1:error
              GET /v1/nodes#1:errors
            Injected at
            """.ReplaceLineEndings(),
            errors,
            StringComparison.Ordinal);
        Assert.Contains("  starting", errors, StringComparison.Ordinal);
        Assert.Contains("request 1: GET /v1/nodes: 500", errors, StringComparison.Ordinal);
        Assert.Matches("alone: add --sweep-only .GET /v1/nodes#1:error. after exec in your command", errors);
        string[] repeated = ["--sweep-only", "GET /v1/nodes#1:error", "--sweep", "--failures", "error,errors,lag", .. Scaled];
        Assert.Contains("The sweep has failed. 1 run at", (await ExecAsync(repeated, Script)).Errors, StringComparison.Ordinal);
    }

    [ToolsFact("sh", "curl")]
    public async Task RightCommand_Passes_WithoutItsOutput_AndLearnsOfARealClock()
    {
        var (code, output, errors) = await ExecAsync(["--sweep", "--failures=error"], $"echo starting; {Read} || {Read}");

        Assert.Equal((0, ""), (code, output));
        Assert.Matches(@"\Anomadnodes: note: The clock is real.*\n1/1, 0 failed\nThe sweep has passed.*\n\z", errors);
    }

    [ToolsFact("sh", "curl")]
    public async Task OnlyRun_ShowsItsOutputAndItsWarnings_AlsoIfItPasses()
    {
        const string Script = $"{Read} || echo carrying $((1 + 1)) on; {Read}?perpage=1";

        var (code, _, errors) = await ExecAsync(["--sweep-only", "GET /v1/nodes#1:error"], Script);

        Assert.Equal(0, code);
        Assert.Contains("carrying 2 on\n", errors, StringComparison.Ordinal);
        Assert.Contains("the warning ignored-parameter:\n  GET /v1/nodes#1:error\n", errors, StringComparison.Ordinal);
    }

    [ToolsFact("sh", "curl")]
    public async Task RequestOutsideTheSteps_IsNotTested_AndFailsWithRequireAll()
    {
        const string Script = $"curl -fsS --noproxy '*' -X POST \"$NOMAD_ADDR/_emulator/clock/step\"; {Read}";

        var (code, _, errors) = await ExecAsync(["--sweep", "--require-all", "--failures=no-quorum,lag", "--Clock:Mode=manual"], Script);

        Assert.Equal(1, code);
        Assert.Contains("0 failed, 1 passed, 0 not reached, 1 not tested.", errors, StringComparison.Ordinal);
        Assert.Contains("nothing moves that clock. Let the service work inside nomad.run", errors, StringComparison.Ordinal);
    }

    [ToolsFact("sh", "curl")]
    public async Task ServiceThatStillSleepsBeforeItsRetry_IsNotTested()
    {
        const string Script = """
            send() { curl -fsS --noproxy '*' "$NOMAD_ADDR/$1" -d "$2"; }
            send v1/node/pools '{"Name": "web"}' || send _emulator/clock/sleep '{"By": "10s"}' >/dev/null 2>&1 &
            send _emulator/clock/step '{"By": "0s", "Timeout": "50s"}'
            """;

        var (_, _, errors) = await ExecAsync(["--sweep-only", "WRITE /v1/node/pools#1:lost", "--Clock:Mode=manual"], Script);

        Assert.Contains("The test ended within a minute of the failure", errors, StringComparison.Ordinal);
    }

    [ToolsFact("sh", "curl")]
    public async Task Report_RepeatsNothingOfTheCommandLine()
    {
        var (_, _, errors) = await ExecAsync(["--sweep-only", "GET /v1/nodes#1:error", "--Control:Token", "very-secret"], Read);

        Assert.Contains("To repeat this run alone", errors, StringComparison.Ordinal);
        Assert.DoesNotMatch("very-secret|nomadnodes exec|-- sh", errors);
    }

    [ToolsFact("sh", "curl")]
    public async Task RunThatHangs_IsAFinding()
    {
        var (code, _, errors) = await ExecAsync(["--sweep-only", "GET /v1/nodes#1:error", "--run-timeout", "1s"], $"{Read} || sleep 600");

        Assert.Equal(1, code);
        Assert.Contains("The run hangs: it has not ended within 1 s of real time.", errors, StringComparison.Ordinal);
    }

    [ToolsFact("sh", "curl")]
    public async Task Sweep_ThatCannotGiveAVerdict_Fails()
    {
        (string[] Flags, string Script, string Expected)[] cases =
        [
            (["--sweep"], "echo broken; exit 3", "The clean run has failed"),
            (["--sweep"], "true", "The sweep has no point"),
            (["--sweep", "--Clock:Mode", "manual"], Read, "inside nomad.run in Python, or Run in Go"),
            (["--sweep", "--failures", "error,lost", "--Clock:Mode", "manual"], Read, "1 run at 1 point: 1 failed"),
            (["--sweep-only", "GET /v1/jobs#1:error"], Read, "0 passed, 1 not reached"),
            (["--sweep-only", "GET /v1/nodes"], Read, "--sweep-only: 'GET /v1/nodes' is not the name of a run."),
            (["--sweep", "--failures", "crash-after"], Read, "--failures: a crash needs NomadSweep"),
            (["--failures", "lost"], Read, "--failures: needs --sweep."),
            (["--real-time"], Read, "--real-time: needs --sweep."),
        ];

        foreach (var (flags, script, expected) in cases)
        {
            var (code, _, errors) = await ExecAsync(flags, script);

            Assert.Equal(1, code);
            Assert.Contains(expected, errors, StringComparison.Ordinal);
        }
    }

    [ToolsFact("sh", "curl")]
    public async Task Interrupt_PrintsWhatWasFoundSoFar()
    {
        // The clean run and two runs of the first failure come before the fourth run.
        const string Script = $"echo >>runs; if [ $(wc -l <runs) = 4 ]; then kill -INT $PPID; exec sleep 600; fi; {Read}";

        var (code, _, errors) = await ExecAsync(["--sweep", .. Scaled], Script);

        Assert.Equal(130, code);
        Assert.StartsWith("1/6, 1 failed\nThe sweep was stopped after 1 of 6 runs: 1 failed,", errors, StringComparison.Ordinal);
        Assert.Contains("  GET /v1/nodes#1:error\n", errors, StringComparison.Ordinal);
    }

    private Task<(int Code, string Output, string Errors)> ExecAsync(string[] flags, string script) =>
        AgentProcess.RunAsync(_directory, ["exec", "--Seed", "empty", .. flags, "--", "sh", "-c", script]);
}
