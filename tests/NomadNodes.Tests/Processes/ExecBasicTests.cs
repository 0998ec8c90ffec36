using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

/// <summary>The one run of <c>exec</c> at each level. <see cref="ExecTests"/> has the details.</summary>
public sealed class ExecBasicTests
{
    [ToolsFact("sh", "curl")]
    public async Task Command_HasAServerAndTheStreams_AndLeavesNothingBehind()
    {
        using var directory = new AgentDirectory();
        directory.Environment["NOMADNODES_Data__Directory"] = "permanent";
        directory.Environment["NOMADNODES_Http__Port"] = "1";
        const string Script = """
            curl -fsS --noproxy '*' -o /dev/null "$NOMAD_ADDR/v1/nodes"; echo "$NOMAD_ADDR $*"; yes | head -1 >&2; exit 7
            """;

        var (code, output, errors) = await AgentProcess.RunAsync(directory, "exec", "--", "sh", "-c", Script, "sh", "--", "-h");

        Assert.Equal((7, "y\n"), (code, errors));
        Assert.Matches(@"\Ahttp://127\.0\.0\.1:\d{4,5} -- -h\n\z", output);
        Assert.Empty(Directory.EnumerateFileSystemEntries(directory.Path));
    }
}
