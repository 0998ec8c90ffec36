using System.Text.Json.Nodes;
using NomadNodes.Settings;
using static NomadNodes.Testing.Tests.FalsePasses.Verdict;

namespace NomadNodes.Testing.Tests.FalsePasses;

/// <summary>Runs the paragraph "Also test a disconnected node" of docs/false-passes.md.</summary>
[Trait("Suite", "Full")]
public sealed class DisconnectedNodeTests
{
    private const string NotDisconnected = "there is no disconnected";
    private const string Terminated = "The machine was terminated.";

    /// <summary>A test that polls stops the heartbeats some seconds after the drain has started.</summary>
    [Theory]
    [InlineData("1.11", 0)]
    [InlineData("2.0", 0)]
    [InlineData("2.0-linux", 15)]
    public async Task Recipe_PassesOnlyAServiceThatSparesTheMachine(string version, int secondsLate)
    {
        var setup = new Setup { Version = version, SilenceAfter = TimeSpan.FromSeconds(secondsLate) };

        await FollowRecipeAsync(setup, Bug.None);
        await ShouldFailAsync(Terminated, setup, Bug.TakesDisconnectedForDown);
    }

    /// <summary>The silent node never reports the stop of the allocation that its drain is moving.</summary>
    [Fact]
    public Task Recipe_MissesAServiceThatIgnoresUnknownAllocations() => FollowRecipeAsync(new Setup(), Bug.IgnoresUnknownAllocations);

    [Fact]
    public Task Recipe_NeedsRealisticMode() => ShouldFailAsync(NotDisconnected, new Setup { IsRealistic = false });

    [Fact]
    public Task Recipe_NeedsNomad111() => ShouldFailAsync("removed-while-running", new Setup { Version = "1.9" });

    [Fact]
    public Task Recipe_NeedsEnoughAllocations() =>
        ShouldFailAsync(NotDisconnected, new Setup { Allocations = 2, SilenceAfter = TimeSpan.FromSeconds(15) });

    [Fact]
    public Task Recipe_NeedsALongLostAfter() => ShouldFailAsync(Terminated, new Setup { LostAfter = TimeSpan.FromMinutes(2) });

    [Fact]
    public Task Recipe_NeedsASpareNode() => ShouldFailAsync("forced-drain", new Setup { HasSpareNode = false });

    private static Task ShouldFailAsync(string failure, Setup setup, Bug bug = Bug.None) =>
        ShouldEndWithAsync(failure, FollowRecipeAsync(setup, bug));

    private static async Task FollowRecipeAsync(Setup setup, Bug bug)
    {
        await using var nomad = await NomadServer.StartAsync(o =>
            (o.Clock, o.NomadVersion, o.Realistic) = (ClockMode.Manual, setup.Version, setup.IsRealistic));
        var node = await nomad.Nodes.AddAsync(n => n.WithClass("old"));
        var disconnect = new JsonObject { ["LostAfter"] = (long)setup.LostAfter.TotalNanoseconds };
        await nomad.Jobs.RunAsync("web", setup.Allocations, j => j.WithInGroup("Disconnect", disconnect));
        // The service needs a new node before it drains. In another pool, that node offers no capacity to the job.
        await nomad.Nodes.AddAsync(n => n.WithClass("new").InPool(setup.HasSpareNode ? "default" : "other"));
        using var http = nomad.CreateClient();
        var isTerminated = false;

        var service = new Replacer(http, nomad.Clock.Provider, TerminateAsync, bug).RunAsync();
        await nomad.Clock.RunUntilAsync(service, async () => (await nomad.Nodes.GetAsync(node.ID)).Drain);
        await nomad.Clock.RunForAsync(service, setup.SilenceAfter);
        await nomad.Nodes.SilenceAsync(node.ID);
        await nomad.Clock.RunForAsync(service, TimeSpan.FromMinutes(5));

        await nomad.History.ShouldHaveInOrderAsync(node.ID, ["drain-started", "disconnected"]);
        Assert.False(isTerminated, Terminated);
        await nomad.Warnings.ShouldBeEmptyAsync(hints: true);

        Task TerminateAsync(string id)
        {
            isTerminated = true;
            return nomad.Nodes.TerminateAsync(id, byService: true);
        }
    }

    /// <summary>The defaults follow the page.</summary>
    private sealed record Setup
    {
        public string Version { get; init; } = "2.0";

        public bool IsRealistic { get; init; } = true;

        public int Allocations { get; init; } = 4;

        public TimeSpan LostAfter { get; init; } = TimeSpan.FromHours(1);

        public bool HasSpareNode { get; init; } = true;

        public TimeSpan SilenceAfter { get; init; }
    }
}
