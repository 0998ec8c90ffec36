using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Samples;

/// <summary>The stand-ins of samples/shell give the same verdicts with ACLs, with mutual TLS, and behind a proxy.</summary>
[Trait("Level", "Landing")]
public sealed class SecuredStandInTests : IDisposable
{
    // In place of the real command, this nomad obeys the same variables, and drains the node whose agent it reaches.
    private static readonly string Setup = $$$"""
        set -e
        fakes='{{{Repository.PathOf("samples", "shell", "fakes")}}}'
        cat >nomad <<'END'
        #!/bin/sh
        set -e
        # curl would look for the name of the certificate in no_proxy, and not for the address.
        host=${NOMAD_ADDR#*//}
        case ,$no_proxy, in *,${host%:*},*) direct='*' ;; *) direct= ;; esac
        api() {
            path=$1; shift
            curl -fsS --noproxy "$direct" --connect-to "::${NOMAD_ADDR#*//}" -H "X-Nomad-Token: $NOMAD_TOKEN" \
                ${NOMAD_CACERT:+--cacert "$NOMAD_CACERT" --cert "$NOMAD_CLIENT_CERT" --key "$NOMAD_CLIENT_KEY"} \
                "${NOMAD_ADDR%%:*}://${NOMAD_TLS_SERVER_NAME:-${NOMAD_ADDR#*//}}/v1/$path" "$@"
        }
        id=$(api agent/self | jq -er .stats.client.node_id)
        api node/$id/drain -o /dev/null -d '{"DrainSpec": {"Deadline": 3600000000000}}'
        until api node/$id | grep -q '"Drain":false'; do sleep 5m; done
        END
        chmod +x nomad
        PATH=$PWD:$fakes:$PATH
        export http_proxy=http://127.0.0.1:9 https_proxy=http://127.0.0.1:9

        """;

    private static readonly string[] AllAddresses = ["--Http:Address", "0.0.0.0"];

    private static readonly string[] Secured =
        ["--Acl:Enabled", "true", "--Http:Tls:Directory", "my certs", "--Http:Tls:VerifyClient", "true", "--Control:Token", "hush"];

    private readonly ScriptDirectory _scripts = new();

    public void Dispose() => _scripts.Dispose();

    [ToolsFact(Needs.AllLoopbackAddresses, "sh", "curl", "jq")]
    public Task RebootAfterADrain_Passes() =>
        AssertVerdictAsync(0, "alpha: drained, rebooted", "ssh alpha nomad node drain -self -enable; ssh alpha sudo reboot || true");

    [ToolsFact("sh", "curl", "jq")]
    public Task RebootWithoutADrain_Fails_WithAnyToken() =>
        AssertVerdictAsync(1, "removed-while-running (2 times)", "ssh alpha reboot || true; NOMAD_TOKEN= ssh beta reboot || true");

    [ToolsFact(Needs.AllLoopbackAddresses, "sh", "curl", "jq")]
    public Task HookThatDrains_Passes() =>
        AssertVerdictAsync(0, "alpha: drained, turned off", """sh "$fakes/retire.sh" alpha nomad node drain -self -enable""");

    [ToolsFact("sh", "curl", "jq")]
    public Task HookThatDoesNothing_Fails() => AssertVerdictAsync(1, "removed-while-running", """sh "$fakes/retire.sh" alpha true""");

    [ToolsFact(Needs.AllLoopbackAddresses, "sh", "curl", "jq")]
    public async Task HookWithCurl_BypassesTheProxy()
    {
        const string Script = """
            sh "$fakes/retire.sh" alpha sh "$fakes/../hook.sh"
            no_proxy='*' sh "$fakes/retire.sh" alpha sh -c 'test "$no_proxy" = "*"'
            """;

        Assert.Contains("alpha: drained, turned off", await _scripts.RunAsync(0, Setup + Script, AllAddresses), StringComparison.Ordinal);
    }

    [ToolsFact("sh", "curl", "jq")]
    [Trait("Level", "Release")]
    public async Task CertificateThatContainsItsKey_NeedsNoKeyFile()
    {
        const string Script = """
            { cat "$NOMAD_CLIENT_CERT"; echo; cat "$NOMAD_CLIENT_KEY"; } >both.pem
            export NOMAD_CLIENT_CERT=both.pem
            unset NOMAD_CLIENT_KEY
            ssh alpha reboot
            sh "$fakes/retire.sh" beta true
            """;

        Assert.Contains("removed-while-running (2 times)", await _scripts.RunAsync(1, Setup + Script, Secured), StringComparison.Ordinal);
    }

    [ToolsTheory("sh", "curl", "jq")]
    [Trait("Level", "Release")]
    [InlineData(255, "NOMAD_CLIENT_CERT= ssh alpha reboot")]
    [InlineData(255, "NOMAD_EMULATOR_TOKEN= ssh alpha reboot")]
    [InlineData(1, """NOMAD_CLIENT_CERT= sh "$fakes/retire.sh" alpha true""")]
    [InlineData(1, """NOMAD_EMULATOR_TOKEN= sh "$fakes/retire.sh" alpha true""")]
    public async Task FailedRequest_NamesTheStandIn(int code, string script) =>
        Assert.Matches("The stand-in for .* has failed", await _scripts.RunAsync(code, Setup + script, Secured));

    private async Task AssertVerdictAsync(int code, string text, string script)
    {
        Assert.Contains(text, await _scripts.RunAsync(code, Setup + script, AllAddresses), StringComparison.Ordinal);
        Assert.Contains(text, await _scripts.RunAsync(code, Setup + script, [.. AllAddresses, .. Secured]), StringComparison.Ordinal);
    }
}
