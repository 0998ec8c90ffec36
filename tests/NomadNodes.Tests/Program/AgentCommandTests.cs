using NomadNodes.Cli;
using NomadNodes.Cli.Nomad;
using NomadNodes.Settings;
using NomadNodes.Tests.Processes;

namespace NomadNodes.Tests.Program;

public sealed class AgentCommandTests
{
    [Fact]
    public void Prepare_Warns_IfTheControlApiBypassesAcls()
    {
        using var errors = new StringWriter();

        AgentCommand.Prepare(AgentCommandLine.Parse(["-dev", "-acl-enabled", "--Control:Access", "any"]), errors);

        Assert.Matches("^==> WARNING: ACLs do not apply to /_emulator.*Control:Token", errors.ToString());
    }

    [Theory]
    [InlineData("\"2MiB\"", 2_097_152)]
    [InlineData("0", 0)]
    public void Prepare_ReadsTheLimitForJobSources(string size, ulong expected) =>
        Assert.Equal(expected, PrepareWith($"server {{ job_max_source_size = {size} }}").AgentFile.Jobs.MaxSourceBytes);

    [Fact]
    public void Prepare_RejectsALimitForJobSources_ThatIsNoSize() => Assert.Equal(
        "Error starting agent: server config setup failed: failed to parse max job source bytes: unhandled size name: xb",
        Assert.Throws<AgentConfigException>(() => PrepareWith("server { job_max_source_size = \"5 xb\" }")).Message);

    private static ServerSettings PrepareWith(string configuration)
    {
        using var directory = new AgentDirectory();
        var file = Path.Combine(directory.Path, "agent.hcl");
        File.WriteAllText(file, configuration);
        return AgentCommand.Prepare(AgentCommandLine.Parse(["-dev", "-config", file]), TextWriter.Null).Settings;
    }
}
