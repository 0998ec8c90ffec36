using NomadNodes.Testing.Control;

namespace NomadNodes.Testing.Tests.Hosts;

public sealed class StartRuleTests
{
    [Theory]
    [InlineData(nameof(StartPhase.None), true, false)]
    [InlineData(nameof(StartPhase.None), false, false)]
    [InlineData(nameof(StartPhase.WorksInItsStart), true, true)]
    [InlineData(nameof(StartPhase.WorksInItsStart), false, false)]
    [InlineData(nameof(StartPhase.Starts), true, true)]
    [InlineData(nameof(StartPhase.Starts), false, true)]
    [InlineData(nameof(StartPhase.Prepares), true, true)]
    [InlineData(nameof(StartPhase.Prepares), false, false)]
    public void Run_WaitsForANewHost(string phase, bool isSilent, bool waits) =>
        Assert.Equal(waits, StartRule.Judge(Enum.Parse<StartPhase>(phase), isSilent) is not null);
}
