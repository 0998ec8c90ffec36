using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Samples;

/// <summary>samples/shell/fakes/ssh, with a nomad that only prints its call.</summary>
[Trait("Suite", "Full")]
public sealed class SshStandInTests : IDisposable
{
    private static readonly string Setup = $$"""
        set -e
        ssh() { sh '{{Repository.PathOf("samples", "shell", "fakes", "ssh")}}' "$@"; }
        for name in nomad sudo; do printf '#!/bin/sh\necho "ran $* at $NOMAD_ADDR" >&2\n' >$name; chmod +x $name; done
        PATH=$PWD:$PATH
        address=$(send v1/nodes | jq -r '.[] | select(.Name == "alpha").Address')

        """;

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
    public async Task OtherCalls_AreRefused()
    {
        const string Script = """
            send _emulator/nodes -X PUT -o /dev/null -d '{"Nodes": [{"Name": "copied", "HTTPAddr": "192.0.2.1:4646"}]}'
            refused() { code=0; ssh "$@" || code=$?; [ $code = 255 ]; }
            refused alpha
            refused gamma sudo reboot
            refused alpha sudo poweroff
            refused alpha nomad node status
            refused alpha 'nomad node drain -self -enable && sudo reboot'
            refused alpha nomad node status -self -address=http://nomad.example
            refused copied nomad node status -self
            """;

        var errors = await _scripts.RunAsync(0, Setup + Script);

        Assert.Matches(@"\A(The stand-in for ssh .*\n){7}copied: joined", errors);
    }
}
