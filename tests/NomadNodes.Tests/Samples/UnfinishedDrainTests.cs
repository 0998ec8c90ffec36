using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Samples;

/// <summary>No script of samples/shell mistakes a busy node for a drained one.</summary>
[Trait("Level", "Release")]
public sealed class UnfinishedDrainTests : IDisposable
{
    private const string Cancel = """send v1/node/$id/drain -d '{"DrainSpec": null, "MarkEligible": true}'""";
    private const string Force = """send v1/node/$id/drain -d '{"DrainSpec": {"Deadline": -1}}'""";
    private const string TakeDown = """send _emulator/node/$id/status -X PUT -d '{"Status": "down"}'""";
    private const string FailRead = """send _emulator/faults -d '{"Path": "/v1/node/*", "Status": 500, "Count": 1}'""";

    private readonly ScriptDirectory _scripts = new();

    public void Dispose() => _scripts.Dispose();

    [ToolsTheory("sh", "curl", "jq")]
    [InlineData("drain.sh", Cancel, 1, "was cancelled")]
    [InlineData("hook.sh", Cancel, 1, "was cancelled")]
    [InlineData("reboot.sh", Cancel, 1, "was cancelled")]
    [InlineData("drain.sh", FailRead, 22, "500")]
    [InlineData("drain.sh", TakeDown, 1, "may still run")]
    [InlineData("hook.sh", TakeDown, 1, "is not ready")]
    [InlineData("reboot.sh", TakeDown, 1, "is not ready")]
    public async Task Script_Stops_AndSaysWhy(string script, string trouble, int code, string reason)
    {
        var errors = await _scripts.RunAsync(code, WithTrouble(script, trouble), "--allow", "removed-while-running");

        Assert.Contains(reason, errors, StringComparison.Ordinal);
        Assert.DoesNotContain("rebooted,", errors, StringComparison.Ordinal);
    }

    [ToolsTheory("sh", "curl", "jq")]
    [InlineData("drain.sh", "boot")]
    [InlineData("hook.sh", "boot")]
    [InlineData("reboot.sh", "")]
    public Task Script_WaitsUntilTheTasksHaveStopped(string script, string nextStep) =>
        _scripts.RunAsync(0, $"{WithTrouble(script, Force)}\n{nextStep}", "--Simulation:StopDelay", "2m");

    [ToolsTheory("sh", "curl", "jq")]
    [InlineData("hook.sh")]
    [InlineData("reboot.sh")]
    public async Task Script_Stops_IfTheNodeGoesDownWhileItsTasksStop(string script)
    {
        var trouble = $$"""{{Force}}; sleep 5; send _emulator/node/$id/silence -X PUT -d '{"Silent": true}'""";

        var errors = await _scripts.RunAsync(
            1, WithTrouble(script, trouble), "--Simulation:StopDelay", "2m", "--allow", "removed-while-running");

        Assert.Contains("is not ready", errors, StringComparison.Ordinal);
    }

    // Nomad: the newer releases for Linux sort the fields by name.
    [ToolsFact("sh", "curl", "jq")]
    public Task DrainScript_ReadsSortedFields() => _scripts.RunAsync(0, $$"""
        curl() { command curl "$@" | jq -cS .; }
        set -- alpha
        . '{{Repository.PathOf("samples", "shell", "drain.sh")}}'
        boot
        """);

    /// <summary>Runs a sample for alpha, and the trouble after each of its requests for a drain.</summary>
    private static string WithTrouble(string script, string trouble) => $$"""
        set -e
        sample='{{Repository.PathOf("samples", "shell")}}'
        PATH=$sample/fakes:$PATH
        curl() {
            case $* in
                */agent/self) jq -n --arg id $node '.stats.client.node_id = $id' ;;
                */drain\ *) command curl "$@" && (unset -f curl; {{trouble}}) ;;
                *) command curl "$@" ;;
            esac
        }
        (set -- alpha; . "$sample/{{script}}")
        """;
}
