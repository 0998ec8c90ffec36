using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

[Trait("Level", "Landing")]
public sealed class ExecScriptTests : IDisposable
{
    private readonly ScriptDirectory _scripts = new();

    public void Dispose() => _scripts.Dispose();

    [ToolsFact("sh", "curl")]
    public async Task PlainRun_HasTheExitCode_AndASummary()
    {
        var errors = await _scripts.RunAsync(7, "drain; await; boot; exit 7");

        Assert.Matches(@"\Aalpha: drained, rebooted, ends ready and ineligible\nJOB .*\nweb +g +4 +3 +4 +\S+\n\z", errors);
    }

    [ToolsTheory("sh", "curl")]
    [InlineData(1, "true")]
    [InlineData(1, "sleep 1m")]
    [InlineData(1, "curl -s $NOMAD_ADDR/_emulator/warnings/check")]
    [InlineData(1, "send v1/nodes -H 'X-Emulator-Unseen: 1'")]
    [InlineData(1, "send v1/job/web -X DELETE -H 'X-Emulator-Unseen: 1'")]
    [InlineData(1, "send v1/nodez; true")]
    [InlineData(7, "exit 7")]
    public async Task ScriptWithoutARequest_Fails(int code, string script) => Assert.Contains(
        "nomadnodes: The script fails, because no request has reached Nomad's API.",
        await _scripts.RunAsync(code, script),
        StringComparison.Ordinal);

    [ToolsFact("sh", "curl")]
    public async Task EndOfABusyMachine_Fails_UnlessItIsAllowedOrNotTheScripts()
    {
        Assert.Contains(
            "The script exited with 0, but terminated a machine or purged a node that ran jobs",
            await _scripts.RunAsync(1, "boot"),
            StringComparison.Ordinal);
        await _scripts.RunAsync(0, "boot", "--allow", "removed-while-running");
        await _scripts.RunAsync(0, """boot -d '{"ByService": false}'""", "--strict");
    }

    [ToolsFact("sh", "curl")]
    public async Task Summary_CountsNoWork_OnMachinesThatAreOff()
    {
        var errors = await _scripts.RunAsync(1, """
            for id in $node ${node%1}2; do send _emulator/node/$id/reboot -o /dev/null -X PUT -d '{"JoinAfter": "10s"}'; sleep 3; done
            sleep 2m
            """);

        Assert.Matches(@"
web +g +4 +0 +4 ", errors);
    }

    [ToolsFact("sh", "curl")]
    public Task Clock_JumpsInAQueryAndAStream_ButNotForReadsOrBeyondASleep() => _scripts.RunAsync(0, """
        set -e
        drain
        for i in 1 2 3 4 5 6 7 8; do drains; drains; sleep 0.005; done
        sleep 30
        drains
        send "v1/nodes?index=99999&wait=5m"
        send "v1/event/stream?topic=Node" -N | grep -q 'Node drain complete'
        """);

    [ToolsFact("sh", "curl")]
    public Task ManualClock_KeepsUpWithRealTime() => _scripts.RunAsync(
        0, "drain; while drains; do :; done", "--Clock:Mode=manual", "--Simulation:Realistic=false", "--Simulation:HealthyDelay=1ms");

    [ToolsFact("sh", "curl")]
    public Task Sleep_NeedsNoAccessToTheServer_AndRejectsWhatTheUsualOneDoes() => _scripts.RunAsync(
        0,
        "send v1/status/leader; PATH=${PATH%%:*}; sleep 1h 0.5 && ! sleep && ! sleep soon && ! sleep -1",
        "--Control:Access=off",
        "--Acl:Enabled=true");

    [ToolsFact("sh", "curl")]
    public async Task Sleep_WithoutATemporaryFolder_IsTheUsualOne_AfterANote()
    {
        using var directory = new AgentDirectory();

        var (code, output) = await Command.RunAsync(
            Command.TestRunnerLimit,
            directory.Path,
            UserEnvironment.WithProgram(),
            "sh",
            "-c",
            """TMPDIR=$PWD/gone nomadnodes exec --script --Seed empty -- sh -c 'sleep 0 && curl -s --noproxy "*" $NOMAD_ADDR/v1/nodes'""");

        Assert.True(code == 0, output);
        Assert.Matches("note: sleep takes real time, because the temporary folder .*/gone/ is missing.* Set TMPDIR", output);
    }

    [ToolsFact("sh", "curl")]
    public Task KilledSleep_MovesTheClockNoMore() => _scripts.RunAsync(0, """
        set -e
        sleep 1000d &
        drain
        while drains; do :; done
        kill -KILL $!
        wait
        sleep 1
        open
        node=${node%1}2
        drain
        for i in 1 2 3 4 5 6 7 8; do drains; done
        """);

    [ToolsFact("sh", "curl")]
    public Task Sleep_OutlivesARestartAndAReset() => _scripts.RunAsync(
        0,
        """set -e; send _emulator/restart -d '{"Downtime": "100ms"}'; sleep 1h; await; send _emulator/reset -X POST; sleep 1h""",
        "--Data:Directory=data");

    [ToolsFact("sh", "curl")]
    public async Task LocalClient_HasJoinedBeforeTheStart()
    {
        var errors = await _scripts.RunAsync(0, "send v1/nodes | grep -q nomadnodes", "--Seed=empty", "--Client:Enabled=true");

        Assert.Equal("No node and no pool has changed.\n", errors);
    }

    [Fact]
    public async Task Usage_HasTheOptionsBeforeTheCommand()
    {
        using var directory = new AgentDirectory();

        var (_, output, _) = await AgentProcess.RunAsync(directory, ["exec", "--help"]);

        Assert.Matches(@"\n  nomadnodes exec \[options] \[--Key value]\.\.\. -- COMMAND\.\.\.\r?\n", output);
    }
}
