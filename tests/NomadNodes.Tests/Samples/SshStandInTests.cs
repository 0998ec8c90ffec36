using System.Text.RegularExpressions;
using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Samples;

/// <summary>samples/shell/fakes/ssh, with a nomad that only prints its call.</summary>
[Trait("Level", "Landing")]
public sealed partial class SshStandInTests : IDisposable
{
    private static readonly string Setup = $$"""
        set -e
        ssh() { sh '{{Repository.PathOf("samples", "shell", "fakes", "ssh")}}' "$@"; }
        for name in nomad sudo; do printf '#!/bin/sh\necho "ran $* at $NOMAD_ADDR" >&2\n' >$name; chmod +x $name; done
        PATH=$PWD:$PATH
        address=$(send v1/nodes | jq -r '.[] | select(.Name == "alpha").Address')

        """;

    private static readonly string[] Namesake = ["--clutter", "default", "--clutter-kinds", "same-name"];

    private readonly ScriptDirectory _scripts = new();

    public void Dispose() => _scripts.Dispose();

    [ToolsFact("sh", "curl", "jq")]
    public async Task UsualCalls_ReachTheMachine()
    {
        const string Script = """
            ssh -tt -l ops beta.nomad.example 'nomad node drain -self -enable'
            ssh -n -o BatchMode=yes -p22 "ops@$address" sudo reboot
            sleep 2m
            """;

        var errors = await _scripts.RunAsync(0, Setup + Script, "--allow", "removed-while-running");

        Assert.Matches(@"\Aran node drain -self -enable at http://127\.[1-9][.\d]+:\d+\nalpha: rebooted, ", errors);
    }

    [ToolsFact("sh", "curl", "jq")]
    [Trait("Level", "Release")]
    public Task UsualSpellings_Reboot() => _scripts.RunAsync(0, Setup + """
        for text in reboot 'sudo -n /sbin/reboot' 'sudo reboot now' 'systemctl reboot' 'sudo systemctl reboot' 'shutdown -r now' \
            'sudo /usr/sbin/shutdown -r +0' 'sudo reboot || true' 'nohup sudo reboot >/dev/null 2>&1 & exit' 'sudo reboot; exit'; do
            ssh alpha "$text"
            sleep 1m
            send v1/node/$node | grep -q '"Status":"down"'
            sleep 10m
            send v1/node/$node | grep -q '"Status":"ready"'
        done
        """, "--allow", "removed-while-running");

    [ToolsFact("sh", "curl", "jq")]
    [Trait("Level", "Release")]
    public async Task Machine_RespondsOnlyWhileItRuns()
    {
        const string Script = """
            refused() { code=0; ssh alpha "$@" || code=$?; [ $code = 255 ]; }
            control() { send _emulator/node/$node/$1 -X PUT -o /dev/null -d "$2"; }
            control reachable '{"Reachable": false}'
            ssh alpha reboot
            refused true
            refused sudo reboot
            refused nomad node status -self
            sleep 2m
            ssh alpha true
            control silence '{"Silent": true}'
            sleep 2m
            ssh alpha sudo /bin/true
            control terminate '{}'
            refused true
            """;

        var errors = await _scripts.RunAsync(0, Setup + Script, "--allow", "removed-while-running");

        Assert.Matches(@"\A(The stand-in for ssh cannot connect .*\n){4}alpha: ", errors);
    }

    [ToolsFact("sh", "curl", "jq")]
    [Trait("Level", "Release")]
    public Task Machine_Reboots_AfterItsAgentIsStoppedAsInTheGuide()
    {
        var advice = File.ReadLines(Repository.PathOf("docs", "test-a-script.md"))
            .Single(line => line.Contains("systemctl stop nomad", StringComparison.Ordinal));
        var calls = CallWithBody().Matches(advice).Select(call => call.Result("send _emulator/node/$$node/$1 -X PUT -d '$2'\n")).ToList();

        Assert.Equal(2, calls.Count);
        return _scripts.RunAsync(0, $"{Setup}drain; await\n{string.Concat(calls)}sleep 2m; ssh alpha sudo reboot");
    }

    [ToolsFact("sh", "curl", "jq")]
    [Trait("Level", "Release")]
    public async Task DeadNamesake_IsPassedOver()
    {
        var errors = await _scripts.RunAsync(1, Setup + "ssh alpha sudo reboot; ssh beta sudo reboot", Namesake);

        Assert.Contains("removed-while-running (2 times)", errors, StringComparison.Ordinal);
    }

    [ToolsFact("sh", "curl", "jq")]
    [Trait("Level", "Release")]
    public async Task OtherSamples_PassOverADeadNamesake()
    {
        var sample = Repository.PathOf("samples", "shell");

        var retired = await _scripts.RunAsync(1, $"for name in alpha beta; do sh '{sample}/fakes/retire.sh' $name true; done", Namesake);
        var rebooted = await _scripts.RunAsync(0, $"PATH='{sample}/fakes':$PATH sh '{sample}/reboot.sh'", Namesake);

        Assert.Contains("removed-while-running (2 times)", retired, StringComparison.Ordinal);
        Assert.Contains("alpha, beta: drained, rebooted, ends ready and eligible\n", rebooted, StringComparison.Ordinal);
    }

    [ToolsFact("sh", "curl", "jq")]
    public async Task OtherCalls_AreRefused()
    {
        const string Script = """
            send _emulator/nodes -X PUT -o /dev/null -d '{"Nodes": [{"Name": "copied", "HTTPAddr": "192.0.2.1:4646"}]}'
            refused() { code=0; ssh "$@" || code=$?; [ $code = 255 ]; }
            refused alpha
            refused gamma sudo reboot
            refused alpha sudo poweroff
            refused alpha sudo shutdown -h now
            refused alpha 'apt-get upgrade && sudo reboot'
            refused alpha nomad node status
            refused alpha 'nomad node drain -self -enable && sudo reboot'
            refused alpha nomad node status -self -address=http://nomad.example
            refused copied nomad node status -self
            """;

        var errors = await _scripts.RunAsync(0, Setup + Script);

        Assert.Matches(@"\A(The stand-in for ssh .*\n){9}copied: joined", errors);
    }

    [GeneratedRegex(@"call \[?`(\w+)`(?: with `(\{.*?\})`)?")]
    private static partial Regex CallWithBody();
}
