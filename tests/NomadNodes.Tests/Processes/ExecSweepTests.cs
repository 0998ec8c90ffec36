using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

[Trait("Level", "Landing")]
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
    public async Task RequestOutsideTheSteps_IsNotTested_AndFailsUnlessRequireAllIsOff()
    {
        const string Script = $"curl -fsS --noproxy '*' -X POST \"$NOMAD_ADDR/_emulator/clock/step\"; {Read}";
        string[] sweep = ["--sweep", "--failures=no-quorum,lag", "--Clock:Mode=manual"];

        var (code, _, errors) = await ExecAsync(sweep, Script);
        var others = await Task.WhenAll(
            ExecAsync(["--require-all", .. sweep], Script), ExecAsync(["--require-all", "false", .. sweep], Script));

        Assert.Equal((1, 1, 0), (code, others[0].Code, others[1].Code));
        Assert.Contains("not reached or not tested, use --require-all false.", errors, StringComparison.Ordinal);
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
            (["--sweep", "--failures", "crash-after"], Read, "no run with a crash, which needs a write or a declared point. To test"),
            (["--sweep-only", "GET /v1/nodes#2"], Read, "no request at the point GET /v1/nodes#2. It has reached these points:"),
            (["--sweep", "--parallel", "2", "--Http:Port", "4646"], Read, "--parallel: cannot be used with Http:Port 4646, because"),
            (["--sweep", "--parallel", "0"], Read, "--parallel: '0' is not a whole number between 1 and 64."),
            (["--parallel", "2"], Read, "--parallel: needs --sweep."),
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

    [ToolsFact("sh")]
    public async Task SignalDuringTheCleanRun_IsNamed()
    {
        // With 'kill 0', the signal would also reach the process of this test.
        var (code, _, errors) = await ExecAsync(["--sweep"], "kill $PPID; exec sleep 600");

        Assert.Equal(143, code);
        Assert.Matches("The sweep was stopped by SIGTERM during its clean run.*'kill 0'", errors);
    }

    [ToolsFact("sh", "curl")]
    public async Task Point_GetsEachSelectedFailure_AlsoBeyondTheDefaultDepth()
    {
        string[] flags = ["--sweep-only", "GET /v1/nodes#3", "--failures", "error,lost,lag", .. Scaled];

        var (_, _, errors) = await ExecAsync(flags, $"{Read}; {Read}; {Read}");

        Assert.Contains("2 runs at 1 point: 1 failed, 1 passed", errors, StringComparison.Ordinal);
        Assert.Contains("At GET /v1/nodes#3, 1 run failed:", errors, StringComparison.Ordinal);
    }

    [ToolsFact("sh", "curl")]
    public async Task RequestThatIsNotImplemented_IsAHint()
    {
        const string Script = "curl -s --noproxy '*' \"$NOMAD_ADDR/v1/jobs/parse\" -d '{}'";

        var (code, _, errors) = await ExecAsync(["--strict-hints"], Script);
        var allowed = await ExecAsync(["--strict-hints", "--allow=not-implemented", "--sweep", "--failures=error"], Script);

        Assert.Equal((1, 0), (code, allowed.Code));
        Assert.StartsWith("nomadnodes: hint: not-implemented: ", Assert.Single(errors.TrimEnd().Split('\n')), StringComparison.Ordinal);
        Assert.DoesNotContain("not-implemented", allowed.Errors, StringComparison.Ordinal);
    }

    [ToolsFact("sh", "curl", "setsid")]
    public async Task ParallelRun_KeepsItsOutput_AndItsOrphan_WhenAnotherRunEnds()
    {
        // The run with the first failure ends when the other has an orphan. That one goes on when the first one's orphan is gone.
        const string Script = $"""
            orphan=$(sleep 600 >/dev/null 2>&1 & echo $!)
            if ! {Read}; then
                echo $orphan >first
                until [ -s second ]; do sleep 0.05; done
                echo one; exit 3
            elif ! {Read}; then
                echo $orphan >second
                until [ -s first ] && ! kill -0 $(cat first); do sleep 0.05; done
                kill -0 $orphan && echo two; exit 4
            fi
            """;
        string[] flags = ["--sweep", "--parallel", "2", "--failures=error", "--depth", "2"];

        var (_, _, errors) = await ExecAsync(flags, Script);

        Assert.Matches(@"(?s)nodes#1, 1 run failed.*exit code 3.*\n  one\n.*nodes#2, 1 run failed.*exit code 4.*\n  two\n", errors);
        Assert.Equal(2, errors.Split('\n').Count(line => line is "  one" or "  two"));
    }

    [ToolsTheory("sh", "curl", "setsid")]
    [InlineData("kill -INT $PPID", 130)]
    [InlineData("true", 1)]
    public async Task InterruptOrTimeout_LeavesNoProcessOfParallelRuns(string interrupt, int expected)
    {
        var script = $"""
            {Read} && {Read} && exit
            (setsid sleep 600 & echo $! >>ids; env -i /bin/sh -c 'sleep 600 & echo $! >>ids')
            echo $$ >>ids
            until [ $(wc -l <ids) -ge 6 ]; do sleep 0.05; done
            mkdir first && {interrupt}
            exec sleep 600
            """;
        // The limit also applies to the clean run, which is slow on a busy machine.
        string[] flags = ["--sweep", "--parallel=2", "--failures=error", "--depth=2", "--run-timeout", expected == 1 ? "10s" : "2m"];

        var (code, _, _) = await ExecAsync(flags, script);

        Assert.Equal(expected, code);
        Assert.DoesNotContain(File.ReadLines(Path.Combine(_directory.Path, "ids")), id => Directory.Exists($"/proc/{id}"));
    }

    private Task<(int Code, string Output, string Errors)> ExecAsync(string[] flags, string script) =>
        AgentProcess.RunAsync(_directory, ["exec", "--Seed", "empty", .. flags, "--", "sh", "-c", script]);
}
