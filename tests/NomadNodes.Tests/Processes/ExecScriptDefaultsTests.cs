using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

/// <summary>What exec --script does without a further flag or field.</summary>
[Trait("Level", "Landing")]
public sealed class ExecScriptDefaultsTests : IDisposable
{
    private const string Warned = "send 'v1/nodes?per-page=1' -o /dev/null";
    private const string Hinted = """drain; send v1/node/$node/drain -o /dev/null -d '{"DrainSpec": null}'""";

    private readonly ScriptDirectory _scripts = new();

    public void Dispose() => _scripts.Dispose();

    [ToolsTheory("sh", "curl")]
    [InlineData(Warned, "ignored-parameter")]
    [InlineData(Hinted, "left-ineligible")]
    public async Task WarningOrHint_FailsTheRun_UnlessItIsAllowed(string mistake, string kind)
    {
        Assert.Contains(kind, await _scripts.RunAsync(1, mistake), StringComparison.Ordinal);
        await _scripts.RunAsync(1, mistake, "--allow", "busy-loop");
        await _scripts.RunAsync(0, mistake, "--allow", kind);
    }

    /// <summary>The script makes its mistake only after the failure, and then leaves the cluster as the clean run does.</summary>
    [ToolsTheory("sh", "curl")]
    [InlineData(Warned, "ignored-parameter")]
    [InlineData("for i in 1 2 3; do send 'v1/allocations?per_page=2' -o /dev/null; done", "unread-page")]
    public async Task WarningOrHint_FailsASweep_UnlessItIsAllowed(string mistake, string kind)
    {
        var script = $"send v1/node/pools -o /dev/null || {{ {mistake}; }}";

        var errors = await _scripts.RunAsync(1, script, "--sweep", "--failures=error");

        Assert.Matches($@"GET /v1/node/pools#1:error\n.*\n  The script exited with 0, and got .*{kind}", errors);
        await _scripts.RunAsync(0, script, "--sweep", "--failures=error", "--allow", kind);
    }

    /// <summary>The clock also runs in real time, so the script reads it before and after the call.</summary>
    [ToolsFact("sh", "curl", "jq")]
    public Task Reboot_TakesAMinute() => _scripts.RunAsync(0, """
        set -e
        seconds() { jq -e "$1"'[:19] + "Z" | fromdate'; }
        drain; await
        before=$(send _emulator/clock | seconds .Now)
        joins=$(send _emulator/node/$node/reboot -X PUT | seconds .JoinsAt)
        after=$(send _emulator/clock | seconds .Now)
        test $((joins - 60)) -ge $before
        test $((joins - 60)) -le $after
        """);
}
