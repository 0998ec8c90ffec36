using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

[Trait("Level", "Landing")]
public sealed class ExecScriptCrashTests : IDisposable
{
    private const string AfterTheDrain = "WRITE /v1/node/:id/drain#1:crash-after";

    private readonly ScriptDirectory _scripts = new();

    public void Dispose() => _scripts.Dispose();

    [ToolsFact("sh", "curl", "setsid")]
    public async Task Crash_KillsAllProcesses_WithoutTheirTraps()
    {
        const string Script = """
            send v1/node/$node | grep -q '"SchedulingEligibility":"eligible"' || { [ -e trapped ] && open; exit 0; }
            rm -f ready trapped
            (setsid sh -c 'trap "touch trapped; exit" TERM HUP; touch ready; /bin/sleep 600 & wait' >/dev/null 2>&1 &)
            until [ -e ready ]; do /bin/sleep 0.01; done
            trap open EXIT; trap exit TERM INT HUP
            drain; await
            """;

        var errors = await _scripts.RunAsync(1, Script, "--sweep-only", AfterTheDrain);

        Assert.Contains("The script was killed, and after a second start, alpha is still ineligible", errors, StringComparison.Ordinal);
    }

    [ToolsFact("sh", "curl")]
    public async Task Crashes_ComeLast_SoThatALockSpoilsNoOtherRun()
    {
        const string Script = "set -e; mkdir lock; trap 'rmdir lock' EXIT; drain; await; open";

        var errors = await _scripts.RunAsync(1, Script, "--sweep", "--failures=crash-after,error");

        Assert.Matches(@"\n3/5, 0 failed\n4/5, 1 failed\n", errors);
    }

    [ToolsFact("sh", "curl")]
    public async Task DeclaredPoint_KillsTheScript_AndIsNoRequestOfIt()
    {
        const string Point = """send _emulator/sweep/point -d '{"Name": "after the reboot"}'""";

        var errors = await _scripts.RunAsync(
            0, $"set -e; drain; await; boot; {Point}; open", "--sweep-only", "POINT after the reboot#1:crash-after");
        var idle = await _scripts.RunAsync(1, Point);

        Assert.Contains("0 failed, 1 passed", errors, StringComparison.Ordinal);
        Assert.Contains("no request has reached Nomad's API", idle, StringComparison.Ordinal);
    }

    [ToolsFact("sh", "curl")]
    public async Task SecondStartWithoutARequest_IsNotTested()
    {
        const string Script = """set -e; mkdir lock || exit 0; trap 'rmdir lock' EXIT; send v1/node/pools -d '{"Name": "web"}'""";

        var errors = await _scripts.RunAsync(1, Script, "--sweep-only", "WRITE /v1/node/pools#1:crash-after");

        Assert.Matches("(?s)1 not tested.*The second start of the script has sent no request", errors);
    }

    [ToolsFact("sh", "curl")]
    public async Task SweepWithoutACrash_SaysHowToGetOne() => Assert.Contains(
        "A crash was not tested. To test it, use --failures default,crash-before,crash-after.",
        await _scripts.RunAsync(0, """send v1/node/pools -d '{"Name": "web"}'""", "--sweep", "--failures=lost"),
        StringComparison.Ordinal);
}
