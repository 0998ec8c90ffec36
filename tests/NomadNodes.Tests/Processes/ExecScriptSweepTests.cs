using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

[Trait("Level", "Landing")]
public sealed class ExecScriptSweepTests : IDisposable
{
    private readonly ScriptDirectory _scripts = new();

    public void Dispose() => _scripts.Dispose();

    [ToolsFact("sh", "curl")]
    public async Task ScriptThatStopsAtAnError_Passes_AfterAWarning()
    {
        var errors = await _scripts.RunAsync(
            0, "set -e; drain; await; boot; open", "--sweep", "--failures=errors,slow,no-quorum");

        Assert.StartsWith("nomadnodes: warning: Only Nomad is replaced.", errors, StringComparison.Ordinal);
        Assert.Contains("Its files stay from run to run. A swept command gets no standard input.", errors, StringComparison.Ordinal);
        Assert.Matches(@"\nThe clean run:\n  alpha: drained, rebooted, .*\n  JOB .*\n  web +g +4 +3 +4 .*\n\n1/9, 0 failed\n", errors);
        Assert.Contains("0 failed, 9 passed", errors, StringComparison.Ordinal);
    }

    [ToolsFact("sh", "curl")]
    public async Task OnlyRun_IsComparedWithACleanRun()
    {
        var errors = await _scripts.RunAsync(1, "drain; await; open; true", "--sweep-only", "WRITE /v1/node/:id/eligibility#1:error");

        Assert.Contains("The script exited with 0, but alpha is still ineligible.", errors, StringComparison.Ordinal);
    }

    [ToolsFact("sh", "curl")]
    public async Task DefaultPoints_ReachTheWaitLoop()
    {
        var errors = await _scripts.RunAsync(1, "drains; drains; drain; while drains; do sleep 5m; done", "--sweep", "--failures=error");

        Assert.Contains("3 runs at 3 points: 1 failed", errors, StringComparison.Ordinal);
        Assert.Matches(@"GET /v1/node/:id#3:error\n.*\n  The script exited with 0 during the drain of alpha\.", errors);
    }

    [ToolsFact("sh", "curl")]
    public Task MachineThatIsOff_CountsAsDown_AlthoughAnElectionDelaysThat() => _scripts.RunAsync(
        0, "drain; await; send _emulator/node/$node/terminate -X PUT; send v1/nodes; true", "--sweep-only", "GET /v1/nodes#1:election");

    [ToolsFact("sh", "curl")]
    public Task HiddenSetup_IsNoChangeOfTheScript() => _scripts.RunAsync(
        0,
        """send v1/node/pools -H 'X-Emulator-Unseen: 1' -d '{"Name": "gpu"}'; drain || exit 0; await""",
        "--sweep-only",
        "WRITE /v1/node/:id/drain#1:error");

    [ToolsFact("sh", "curl")]
    public async Task PoolThatHasLostMetadata_Fails()
    {
        const string Script = """
            send v1/node/pools && meta='"owner": "ops"'
            send v1/node/pools -d '{"Name": "gpu", "Meta": {'"$meta"'}}'
            """;

        var errors = await _scripts.RunAsync(1, Script, "--sweep-only", "GET /v1/node/pools#1:error");

        Assert.Contains("exited with 0, but the pool gpu lacks the metadata owner.", errors, StringComparison.Ordinal);
    }

    [ToolsFact("sh", "curl")]
    public async Task SecondStartThatSkipsTheNode_Fails()
    {
        const string Script = "set -e; if send v1/nodes | grep -q ineligible; then exit; fi; drain; await; open";

        var errors = await _scripts.RunAsync(1, Script, "--sweep-only", "WRITE /v1/node/:id/eligibility#1:error");

        Assert.Contains("exited with 22, and after a second start, alpha is still ineligible.", errors, StringComparison.Ordinal);
    }

    [ToolsFact("sh", "curl")]
    public async Task IneligibleNodeWithWork_IsNotDrained()
    {
        const string Script = """send v1/node/$node/eligibility -d '{"Eligibility": "ineligible"}'; drain; await""";

        var errors = await _scripts.RunAsync(1, Script, "--sweep-only", "WRITE /v1/node/:id/drain#1:error");

        Assert.Contains("exited with 0, but alpha is not drained and still runs work.", errors, StringComparison.Ordinal);
    }

    [ToolsFact("sh", "curl")]
    public async Task OutageThatTheScriptMends_Fails()
    {
        const string Script = "first=$node; for node in $first ${first%1}2; do drain; sleep 2h; open; done; node=$first; open";

        var errors = await _scripts.RunAsync(1, Script, "--sweep-only", "WRITE /v1/node/:id/eligibility#1:error");

        Assert.Contains("stopped all allocations of the group g of the job web (the clean run kept 3).", errors, StringComparison.Ordinal);
    }

    [ToolsFact("sh", "curl")]
    public async Task OwnCheckThatFails_FailsTheRun_AlsoIfTheScriptCannotStartTwice()
    {
        const string Script = """
            set -e
            drain || send v1/node/$node/drain -d '{"DrainSpec": {"Deadline": -1}}'
            await; sleep 1m; send _emulator/node/$node/terminate -X PUT; sleep 2m; send v1/node/$node/purge -X PUT
            send _emulator/history/check/drained-without-force
            """;

        var errors = await _scripts.RunAsync(1, Script, "--sweep-only", "WRITE /v1/node/:id/drain#1:error");

        Assert.Contains("22, and failed its check /_emulator/history/check/drained-without-force (", errors, StringComparison.Ordinal);
    }

    [ToolsTheory("sh", "curl")]
    [InlineData(0, "drain && await && check")]
    [InlineData(1, "drain && await; check")]
    [InlineData(1, "if drain; then await; fi; check | cat")]
    public Task OwnCheckThatFails_IsExcusedNeitherByASecondStart_NorByTheExitCode(int code, string script) => _scripts.RunAsync(
        code,
        $"check() {{ send _emulator/history/check/drained-without-force; }}; {script}",
        "--sweep-only",
        "WRITE /v1/node/:id/drain#1:error");

    [ToolsFact("sh", "curl")]
    public Task PolledCheckThatWasUnmetBeforeTheFailure_Passes() => _scripts.RunAsync(
        0,
        """
        set -e
        if drains || send v1/nodes | grep -q ineligible; then exit; fi
        drain
        until send _emulator/history/check/drained-without-force; do send v1/jobs; sleep 5m; done
        """,
        "--sweep-only",
        "GET /v1/jobs#1:error");

    [ToolsFact("sh", "curl")]
    public async Task ParallelRuns_GiveTheSameVerdicts()
    {
        const string Script = "drain || exit 1; await; open; true";
        string[] flags = ["--sweep", "--failures=error,lost"];

        var one = await _scripts.RunAsync(1, Script, flags);
        var four = await _scripts.RunAsync(1, Script, [.. flags, "--parallel", "4"]);

        Assert.Contains("  WRITE /v1/node/:id/eligibility#1:error", VerdictsIn(four));
        Assert.Equal(VerdictsIn(one), VerdictsIn(four));

        // The times in a report vary, because a script's clock never runs slower than real time.
        static string[] VerdictsIn(string report) =>
            [.. report.Split('\n').Where(line => line.Contains('#') || line.Contains("The s", StringComparison.Ordinal))];
    }

    [ToolsTheory("sh", "curl")]
    [InlineData(0, "", 0, "0 failed, 3 passed, 0 not reached.")]
    [InlineData(0, "|| true", 1, "1 failed, 2 passed, 0 not reached.")]
    [InlineData(75, "|| true", 1, "1 failed, 2 passed, 0 not reached.")]
    public async Task ScriptWithALock_GetsTheVerdictOfASerialSweep(int codeOfSkip, string onError, int code, string counts)
    {
        // The script keeps its lock for a real second, so that the other runs find it taken.
        var script = $$"""
            mkdir lock || exit {{codeOfSkip}}
            trap 'rmdir lock' EXIT
            set -e
            /bin/sleep 1
            send v1/node/$node -o /dev/null
            send v1/node/$node/eligibility -d '{"Eligibility": "ineligible"}'
            send v1/node/pools -X PUT -d '{"Name": "spare"}' {{onError}}
            """;

        var errors = await _scripts.RunAsync(code, script, "--sweep", "--failures=error", "--parallel", "3");

        Assert.Contains($"3 runs at 3 points: {counts}", errors, StringComparison.Ordinal);
    }

    [ToolsFact("sh", "curl")]
    public async Task SuccessWithoutWork_Passes_AndIsListed()
    {
        var errors = await _scripts.RunAsync(0, "send v1/nodes || exit 0; drain", "--sweep", "--failures=error");

        Assert.Contains(
            "but need a look:\n  GET /v1/nodes#1:error\nThe script exited with 0 without a change. That is safe only",
            errors,
            StringComparison.Ordinal);
    }

    [ToolsFact("sh", "curl")]
    public async Task ScriptThatIsNotMeantToRunTwice_IsNotTested()
    {
        const string Script = """
            set -e
            nodes=$(send v1/nodes)
            case $nodes in *ineligible*) node=${node%1}2 ;; esac
            send v1/node/$node/eligibility -d '{"Eligibility": "ineligible"}'
            """;

        var errors = await _scripts.RunAsync(0, Script, "--sweep", "--failures=error,lost", "--require-all=false");

        Assert.Contains("1 not tested", errors, StringComparison.Ordinal);
        Assert.Contains("left the nodes and pools as the clean run does", errors, StringComparison.Ordinal);
        await _scripts.RunAsync(1, Script, "--sweep", "--failures=error,lost");
    }

    [ToolsTheory("sh", "curl", "jq")]
    [InlineData("n=$(count); scale $((n + 1))", "GET /v1/job/:id#1:error", 1, "has the count 1 (the clean run left 5).")]
    [InlineData("n=$(count) || exit 0; scale $((n + 1))", "GET /v1/job/:id#1:error", 0, "exited with 0 without a change.")]
    [InlineData("n=$(count) && scale $((n + 1))", "WRITE /v1/job/:id/scale#1:lost", 1, "1 not tested")]
    [InlineData("n=$(count) || { n=5; node=${node%1}2; }; scale $n; drain; await; open", "GET /v1/job/:id#1:error", 0, "other nodes")]
    [InlineData("count || send v1/job/web -X DELETE", "GET /v1/job/:id#1:error", 1, "stopped all allocations")]
    public async Task CountOfAGroup_IsComparedWithTheCleanRun(string script, string run, int code, string finding)
    {
        const string Functions = """
            count() { job=$(send v1/job/web) && printf %s "$job" | jq '.TaskGroups[0].Count'; }
            scale() { send v1/job/web/scale -o /dev/null -d '{"Count": '$1', "Target": {"Group": "g"}}'; }

            """;

        Assert.Contains(finding, await _scripts.RunAsync(code, Functions + script, "--sweep-only", run), StringComparison.Ordinal);
    }

    [ToolsFact("sh", "curl")]
    public async Task PointThatOnlyTheSecondStartReaches_IsNotReached()
    {
        // The clean run starts once, and the run of the first point twice.
        const string Script = "set -e; echo >>starts; send v1/nodes; [ $(wc -l <starts) -ne 4 ]; send v1/jobs";

        var errors = await _scripts.RunAsync(1, Script, "--sweep", "--failures=error");

        Assert.Contains("not reached:\n  GET /v1/jobs#1:error\nNo request reached the point.", errors, StringComparison.Ordinal);
    }
}
