using NomadNodes.Cli;
using NomadNodes.Cli.Nomad;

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
}
