using System.Text.Json.Nodes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

[Trait("Level", "Landing")]
public sealed class ExecClutterTests : IDisposable
{
    private const string Curl = "curl -fsS --noproxy '*'";
    private const string Read = $"{Curl} \"$NOMAD_ADDR/v1/jobs\" | grep clutter-prod-eng-long-batch >/dev/null";

    private readonly AgentDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [ToolsFact("sh", "curl")]
    public async Task EachRunOfASweep_HasTheClutter()
    {
        var (code, _, errors) = await ExecAsync(["--clutter", "prod-eng", "--sweep", "--failures=error"], $"{Read} || {Read}");

        Assert.True(code == 0, errors);
        Assert.Contains("1 passed", errors, StringComparison.Ordinal);
        Assert.DoesNotContain("clutter", errors, StringComparison.Ordinal);
    }

    [ToolsFact("sh", "curl")]
    public async Task Script_HasTheClutter_WhichIsNoneOfItsChanges()
    {
        var (code, _, errors) = await ExecAsync(["--clutter", "prod-eng", "--script", "--strict-hints"], Read);

        Assert.True(code == 0, errors);
        Assert.DoesNotContain("clutter", errors, StringComparison.Ordinal);
    }

    [ToolsFact("sh", "curl")]
    public async Task ClutterThatIsSkippedOrReset_GetsANote()
    {
        var (code, _, errors) = await ExecAsync(["--clutter=default", "--Seed=empty"], $"{Curl} -X POST $NOMAD_ADDR/_emulator/reset");

        Assert.Equal(0, code);
        Assert.Contains("has no node for this clutter, or has it already: long-batch,", errors, StringComparison.Ordinal);
        Assert.Contains("has reset the cluster with the clutter", errors, StringComparison.Ordinal);
    }

    [ToolsFact("sh")]
    public async Task UnknownPool_IsAnError_BeforeTheCommandStarts()
    {
        var (code, output, errors) = await ExecAsync(["--clutter", "defualt"], "echo started");

        Assert.Equal((1, ""), (code, output));
        Assert.Contains("--clutter: The node pool 'defualt' does not exist. Did you mean default?", errors, StringComparison.Ordinal);
    }

    [ToolsFact("sh", "curl")]
    public async Task KindsAndLike_SelectTheClutter()
    {
        const string Id = "11111111-1111-1111-1111-111111111111";
        var seed = Path.Combine(_directory.Path, "seed.json");
        await File.WriteAllTextAsync(seed, $$"""{"Nodes": [{"ID": "{{Id}}", "Name": "a", "NodeClass": "web"}]}""");

        var (code, output, errors) = await ExecAsync(
            ["--Seed", seed, "--clutter", "default", "--clutter-kinds", "down", "--clutter-like", Id], $"{Curl} $NOMAD_ADDR/v1/nodes");

        Assert.Equal((0, ""), (code, errors));
        Assert.Equal(["web", "web", "web"], JsonNode.Parse(output)!.AsArray().Select(node => (string?)node!["NodeClass"]));
    }

    [Theory]
    [InlineData("--clutter-kinds down", "--clutter-kinds: needs --clutter.")]
    [InlineData("--clutter default --clutter-kinds default,purged", "--clutter-kinds: 'purged' is not one of")]
    [InlineData("--clutter default --clutter-like nobody", "cannot be like 'nobody'")]
    public async Task WrongKindsOrLike_AreAnError(string flags, string text)
    {
        var (code, output, errors) = await ExecAsync(flags.Split(' '), "echo started");

        Assert.Equal((1, ""), (code, output));
        Assert.Contains(text, errors, StringComparison.Ordinal);
    }

    private Task<(int Code, string Output, string Errors)> ExecAsync(string[] flags, string script) =>
        AgentProcess.RunAsync(_directory, ["exec", .. flags, "--", "sh", "-c", script]);
}
