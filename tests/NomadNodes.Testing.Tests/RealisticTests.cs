using System.Text.Json.Nodes;
using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests;

public sealed class RealisticTests
{
    private const string All = "job times, metadata delay, rejoin";

    [Fact]
    public async Task Realistic_IsAnOption_OfTheServerAResetAndACluster()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        await using var fast = await nomad.Clusters.CreateAsync("fast", o => o.Realistic = false);
        await using var same = await nomad.Clusters.CreateAsync("same");
        Assert.Equal((All, "", All), (await ObserveAsync(nomad), await ObserveAsync(fast), await ObserveAsync(same)));

        await nomad.State.ResetAsync(o => o.Realistic = false);
        await fast.State.ResetAsync(o => (o.Realistic, o.UseJobTimes) = (true, false));
        Assert.Equal(("", "metadata delay, rejoin"), (await ObserveAsync(nomad), await ObserveAsync(fast)));

        await nomad.State.ResetAsync();
        await fast.State.ResetAsync();
        Assert.Equal((All, ""), (await ObserveAsync(nomad), await ObserveAsync(fast)));
    }

    [Theory]
    [InlineData(ClockMode.Manual)]
    [InlineData(ClockMode.Scaled)]
    public async Task ClockAtTheStart_Decides_AndPausingChangesNothing(ClockMode clock)
    {
        await using var nomad = await NomadServer.StartAsync();
        await using var other = await nomad.Clusters.CreateAsync("other", o => o.Clock = clock);
        await nomad.Clock.SetAsync(ClockMode.Manual);
        await other.Clock.SetAsync(ClockMode.Manual);

        Assert.Equal(("", All), (await ObserveAsync(nomad), await ObserveAsync(other)));
    }

    [Fact]
    public async Task ClusterWithARealClock_IsQuick_OnAServerWithAManualOne()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        await using var real = await nomad.Clusters.CreateAsync("real", o => o.Clock = ClockMode.Real);
        await real.Clock.SetAsync(ClockMode.Manual);

        Assert.Equal("", await ObserveAsync(real));
    }

    [Theory]
    [InlineData(false, null, "metadata delay, rejoin")]
    [InlineData(null, false, "job times, metadata delay")]
    public async Task SingleOption_TurnsItsBehaviourOff(bool? useJobTimes, bool? rejoinAfterPurge, string expected)
    {
        await using var nomad = await NomadServer.StartAsync(o =>
            (o.Clock, o.UseJobTimes, o.RejoinAfterPurge) = (ClockMode.Manual, useJobTimes, rejoinAfterPurge));

        Assert.Equal(expected, await ObserveAsync(nomad));
    }

    [Theory]
    [InlineData("job times")]
    [InlineData("metadata delay")]
    [InlineData("rejoin")]
    public async Task SingleOption_AppliesAlone_AndRealisticDoesNotTurnItOff(string behaviour)
    {
        await using var nomad = await NomadServer.StartAsync(o =>
        {
            o.Clock = ClockMode.Manual;
            o.UseJobTimes = behaviour == "job times";
            o.MetaDelay = behaviour == "metadata delay" ? TimeSpan.FromSeconds(6) : null;
            o.RejoinAfterPurge = behaviour == "rejoin";
        });

        await nomad.State.ResetAsync(o => o.Realistic = false);

        Assert.Equal(behaviour, await ObserveAsync(nomad));
    }

    [Fact]
    public async Task StatedOptionsOfTheServer_WinOverRealistic_OfAResetAndACluster()
    {
        await using var nomad = await NomadServer.StartAsync(o =>
            (o.Clock, o.Realistic, o.UseJobTimes, o.RejoinAfterPurge) = (ClockMode.Manual, false, false, false));
        await using var other = await nomad.Clusters.CreateAsync("other", o => o.Realistic = true);

        await nomad.State.ResetAsync(o => o.Realistic = true);

        Assert.Equal(("metadata delay", "metadata delay"), (await ObserveAsync(nomad), await ObserveAsync(other)));
    }

    [Fact]
    public async Task MetadataOfAHandle_IsOnTheNodeAtOnce()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        var node = await nomad.Nodes.AddAsync();

        await nomad.Nodes.SetMetaAsync(node.ID, "keep", "true");

        Assert.Equal("true", (await nomad.Nodes.GetAsync(node.ID)).Meta["keep"]);
    }

    private static async Task<string> ObserveAsync(NomadServer nomad)
    {
        using var client = new HttpClient { BaseAddress = nomad.Address };
        var node = await nomad.Nodes.AddAsync();
        await nomad.Jobs.RegisterAsync("web", j => j.WithInGroup("Update", new JsonObject { ["MaxParallel"] = 1 }));
        using var applied = await client.PostAsJsonAsync($"/v1/client/metadata?node_id={node.ID}", new { Meta = new { a = "1" } });
        applied.EnsureSuccessStatusCode();
        await nomad.Clock.AdvanceAsync(TimeSpan.FromSeconds(5));
        var isHealthy = Assert.Single(await nomad.Jobs.AllocationsAsync("web")).DeploymentStatus?.Healthy == true;
        var hasMeta = (await nomad.Nodes.GetAsync(node.ID)).Meta.ContainsKey("a");
        using var purged = await client.PutAsync($"/v1/node/{node.ID}/purge", null);
        purged.EnsureSuccessStatusCode();
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));
        var isGone = await nomad.Nodes.FindOrNullAsync(node.ID) is null;
        string?[] seen = [isHealthy ? null : "job times", hasMeta ? null : "metadata delay", isGone ? null : "rejoin"];
        return string.Join(", ", seen.OfType<string>());
    }
}
