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

    [Theory]
    [InlineData("{{ GetPrivateIP }}", "127.0.0.1:4647", true)]
    [InlineData("{{ GetPrivateIP }}:5647", "127.0.0.1:5647", true)]
    [InlineData("[{{ GetPublicIP }}]:5647", "127.0.0.1:5647", true)]
    [InlineData("{{ GetInterfaceIP `eth0:1` }}", "127.0.0.1:4647", true)]
    [InlineData("::1", "[::1]:4647", false)]
    public void Prepare_AdvertisesTheListeningAddress_ForATemplate(string advertised, string expected, bool warns)
    {
        using var errors = new StringWriter();

        var settings = PrepareWith($"advertise {{ rpc = \"{advertised}\" }}", errors);

        Assert.Equal(expected, ServerFacts.From(settings).RpcAddress);
        Assert.Equal(warns, errors.ToString().Contains("WARNING: advertise.rpc is a template", StringComparison.Ordinal));
    }

    private static ServerSettings PrepareWith(string configuration, TextWriter? errors = null)
    {
        using var directory = new AgentDirectory();
        var file = Path.Combine(directory.Path, "agent.hcl");
        File.WriteAllText(file, configuration);
        return AgentCommand.Prepare(AgentCommandLine.Parse(["-dev", "-config", file]), errors ?? TextWriter.Null).Settings;
    }
}
