using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Samples;

/// <summary>samples/shell/reboot.sh in a cluster that an operator or an earlier start has changed.</summary>
[Trait("Level", "Release")]
public sealed class RebootSampleTests : IDisposable
{
    private static readonly string Setup = $$"""
        set -e
        sample='{{Repository.PathOf("samples", "shell")}}'
        PATH=$sample/fakes:$PATH
        beta=$(send v1/nodes | jq -r '.[] | select(.Name == "beta").ID')

        """;

    private readonly ScriptDirectory _scripts = new();

    public void Dispose() => _scripts.Dispose();

    [ToolsFact("sh", "curl", "jq")]
    public async Task NodesOfAnOperator_AreLeftAlone()
    {
        // The operator drains gamma before the start, and makes beta ineligible during the reboot of alpha.
        const string Script = """
            gamma=$(send _emulator/nodes -X PUT -d '{"Name": "gamma", "Status": "ready", "Fill": true}' | jq -r '.Nodes[0].ID')
            send v1/node/$gamma/drain -d '{"DrainSpec": {"Deadline": 3600000000000}, "Meta": {"message": "two\nlines"}}'
            ssh() { send v1/node/$beta/eligibility -d '{"Eligibility": "ineligible"}'; "$sample/fakes/ssh" "$@"; }
            . "$sample/reboot.sh"
            send v1/nodes | jq -e 'map(select(.SchedulingEligibility == "eligible").Name) == ["alpha"]'
            """;

        var summary = (await _scripts.RunAsync(0, Setup + Script)).Split('\n');

        Assert.Equal(
            "alpha: drained, rebooted, ends ready and eligible",
            Assert.Single(summary, line => line.Contains("rebooted", StringComparison.Ordinal)));
    }

    [ToolsFact("sh", "curl", "jq")]
    public Task InterruptedNode_IsFinishedFirst_EvenIfItIsDown() => _scripts.RunAsync(0, Setup + """
        send v1/node/$beta/drain -d '{"DrainSpec": {"Deadline": 3600000000000}, "Meta": {"by": "reboot"}}'
        sleep 20m
        node=$beta
        boot -d '{"JoinAfter": "5m"}'
        sh "$sample/reboot.sh"
        send '_emulator/history/check/unavailable-at-most?count=1'
        send v1/nodes | jq -e 'all(.SchedulingEligibility == "eligible" and .LastDrain.Status == "complete")'
        """);

    [ToolsFact("sh", "curl", "jq")]
    public Task SlowShutdownAndBoot_AreAwaited_WhileTheNodeStaysReady() => _scripts.RunAsync(0, Setup + """
        send v1/job/web -X DELETE; sleep 1m # Empty nodes make the test fast.
        # The machine turns off only after it has responded to one more command.
        ssh() {
            if [ "$2" = sudo ]; then touch stopping; return; fi
            "$sample/fakes/ssh" "$@" || return
            if [ -e stopping ]; then "$sample/fakes/ssh" "$1" reboot; rm stopping; fi
        }
        . "$sample/reboot.sh"
        test ! -e stopping
        test "$(send _emulator/node/$beta | jq .JoinsAt)" = null
        send '_emulator/history/check/unavailable-at-most?count=1'
        """, "--Simulation:HeartbeatGrace", "10m");
}
