using System.Text.Json.Nodes;
using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests;

public sealed class JobTimesTests
{
    [Fact]
    public async Task UseJobTimes_IsAnOption_OfTheServerAResetAndACluster()
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Clock, o.UseJobTimes) = (ClockMode.Manual, true));
        Assert.False(await IsHealthyAfterFiveSecondsAsync(nomad));

        await nomad.State.ResetAsync(o => o.UseJobTimes = false);
        Assert.True(await IsHealthyAfterFiveSecondsAsync(nomad));

        await nomad.State.ResetAsync();
        Assert.False(await IsHealthyAfterFiveSecondsAsync(nomad));

        await using var cluster = await nomad.Clusters.CreateAsync("fast", o => o.UseJobTimes = false);
        Assert.True(await IsHealthyAfterFiveSecondsAsync(cluster));
    }

    [Fact]
    public async Task LongMinimumTimeOfAMigration_GetsALongerDeadline()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var client = nomad.CreateClient();

        await nomad.Jobs.RegisterAsync("web", j => j.WithMigrate(1, minHealthyTime: TimeSpan.FromMinutes(10)));

        var job = JsonNode.Parse(await client.GetStringAsync("/v1/job/web"))!;
        Assert.Equal(TimeSpan.FromMinutes(15).TotalNanoseconds, (long)job["TaskGroups"]![0]!["Migrate"]!["HealthyDeadline"]!);
    }

    private static async Task<bool> IsHealthyAfterFiveSecondsAsync(NomadServer nomad)
    {
        await nomad.Nodes.AddAsync();
        await nomad.Jobs.RegisterAsync("web", j => j.WithInGroup("Update", new JsonObject { ["MaxParallel"] = 1 }));
        await nomad.Clock.AdvanceAsync(TimeSpan.FromSeconds(5));
        return Assert.Single(await nomad.Jobs.AllocationsAsync("web")).DeploymentStatus?.Healthy == true;
    }
}
