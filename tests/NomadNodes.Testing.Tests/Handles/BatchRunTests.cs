using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests.Handles;

public sealed class BatchRunTests
{
    [Theory]
    [InlineData("batch", 2)]
    [InlineData("sysbatch", 1)]
    public async Task RunAsync_ReturnsWhileTheJobStillRuns(string type, int count)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        await nomad.Nodes.AddAsync();

        await nomad.Jobs.RunAsync("nightly", count, j => j.OfType(type));

        Assert.Equal(count, (await nomad.Jobs.AllocationsAsync("nightly")).Count(one => one.IsRunning));
    }
}
