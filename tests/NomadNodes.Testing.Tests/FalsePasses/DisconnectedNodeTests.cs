using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;
using static NomadNodes.Testing.Tests.FalsePasses.Verdict;

namespace NomadNodes.Testing.Tests.FalsePasses;

/// <summary>Runs the section "Disconnect a node" of docs/false-passes.md.</summary>
[Trait("Level", "Landing")]
public sealed class DisconnectedNodeTests
{
    private const string Removed = "removed-while-running";

    /// <summary>A test that polls stops the heartbeats some seconds after the drain has started.</summary>
    [Theory]
    [InlineData(true, 0)]
    [InlineData(true, 15)]
    [InlineData(false, 0)]
    public async Task Recipe_PassesOnlyAServiceThatSparesTheMachine(bool hasSpareNode, int secondsLate)
    {
        var setup = new Setup { HasSpareNode = hasSpareNode, SilenceAfter = TimeSpan.FromSeconds(secondsLate) };

        await FollowRecipeAsync(setup, Bug.None);
        await ShouldEndWithAsync(Removed, FollowRecipeAsync(setup, Bug.TakesDisconnectedForDown));
        await ShouldEndWithAsync(Removed, FollowRecipeAsync(setup, Bug.IgnoresUnknownAllocations));
    }

    [Theory]
    [MemberData(nameof(NomadVersions.All), MemberType = typeof(NomadVersions))]
    public async Task Recipe_Works_FromTheVersionThatThePageNames(string version)
    {
        var page = await File.ReadAllTextAsync(Repository.PathOf("docs", "false-passes.md"));
        var oldest = Version.Parse(Regex.Match(page, @"Use Nomad (\S+) or later").Groups[1].Value);
        var setup = new Setup { Version = version };

        var ofCorrect = await Record.ExceptionAsync(() => FollowRecipeAsync(setup, Bug.None));
        var ofWrong = await Record.ExceptionAsync(() => FollowRecipeAsync(setup, Bug.IgnoresUnknownAllocations));

        var works = ofCorrect is null && ofWrong is NomadAssertionException;
        Assert.True(works == (Version.Parse(version) >= oldest), $"The correct service: {ofCorrect}\nThe wrong service: {ofWrong}");
    }

    private static async Task FollowRecipeAsync(Setup setup, Bug bug)
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Clock, o.NomadVersion) = (ClockMode.Manual, setup.Version));
        var node = await nomad.Nodes.AddAsync(n => n.WithClass("old"));
        await nomad.Jobs.RunAsync("report", 1, j => j.OfType("batch").Ending(TimeSpan.FromHours(24))
            .WithInGroup("Disconnect", new JsonObject { ["LostAfter"] = 86_400_000_000_000 }));
        // The service needs a new node before it drains. In another pool, that node offers no capacity to the job.
        await nomad.Nodes.AddAsync(n => n.WithClass("new").InPool(setup.HasSpareNode ? "default" : "other"));
        using var http = nomad.CreateClient();

        var service = new Replacer(http, nomad.Clock.Provider, id => nomad.Nodes.TerminateAsync(id, byService: true), bug).RunAsync();
        await nomad.Clock.RunUntilAsync(service, async () => (await nomad.Nodes.GetAsync(node.ID)).Drain);
        await nomad.Clock.RunForAsync(service, setup.SilenceAfter);
        await nomad.Nodes.SilenceAsync(node.ID);
        await nomad.Clock.RunForAsync(service, TimeSpan.FromMinutes(5));

        await nomad.Warnings.ShouldBeEmptyAsync();
    }

    private sealed record Setup
    {
        public string Version { get; init; } = "2.0";

        public bool HasSpareNode { get; init; } = true;

        public TimeSpan SilenceAfter { get; init; }
    }
}
