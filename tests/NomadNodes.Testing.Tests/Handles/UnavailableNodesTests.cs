using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests.Handles;

public sealed class UnavailableNodesTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    [Theory]
    [InlineData("drain 0, wait, reboot 0, wait, wait, wait, eligible 0, drain 1", 1)]
    [InlineData("drain 0, wait, reboot 0, wait, eligible 0, drain 1", 2)]
    [InlineData("drain 0, wait, drain 1", 2)]
    [InlineData("drain 0, wait, purge 0, drain 1", 1)]
    [InlineData("terminate 0, wait, wait, drain 1", 2)]
    [InlineData("drain 0, add, wait", 1)]
    [InlineData("drain 0, add, clear", 1)]
    [InlineData("drain 0, add, save, wait, wait, restore", 1)]
    [InlineData("drain 0, drain 1, wait, eligible 0, clear", 1)]
    [InlineData("save, drain 0, restore, drain 1", 1)]
    [InlineData("reboot 0, wait, clear, drain 1", 2)]
    [InlineData("reboot 0, wait, save, wait, wait, clear, restore, drain 1", 2)]
    [InlineData("blink 0, blink 1, blink 2, wait", 3)]
    [InlineData("blink 0, wait, blink 1, wait", 1)]
    [InlineData("restart 0, restart 1, restart 2", 1)]
    [InlineData("terminate 0, terminate 1, purge 0, purge 1", 2)]
    [InlineData("terminate 0, purge 0, terminate 1, purge 1", 1)]
    [InlineData("blink 0, save, wait, clear, restore, drain 1", 2)]
    public async Task Node_Counts_WhileItDrains_IsIneligible_IsNotReady_OrIsOff(string steps, int most)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);

        await PlayAsync(nomad, steps);

        await nomad.History.ShouldHaveBeenUnavailableAtMostAsync(most, pool: "web");
        await nomad.History.ShouldHaveBeenUnavailableAtMostAsync(most + 1);
        var failure = await Assert.ThrowsAsync<NomadAssertionException>(
            () => nomad.History.ShouldHaveBeenUnavailableAtMostAsync(most - 1, pool: "web"));
        Assert.Contains($"in web to be unavailable at a time, but {most} were unavailable", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("wait", 3, "never been that many")]
    [InlineData("add, wait, wait", 4, "never been that many")]
    [InlineData("add, wait, wait, drain 0", 3, "drain-started, by request 1")]
    [InlineData("add, drain 0, wait, wait", 2, "this change left 2")]
    [InlineData("blink 0, blink 1, wait", 1, "turned-off")]
    [InlineData("blink 0, wait, blink 1", 2, "turned-off")]
    [InlineData("purge 0", 2, "removed")]
    [InlineData("blink 0, wait, clear", 3, "never been that many")]
    [InlineData("save, drain 0, restore", 2, "drain-started")]
    [InlineData("save, add, wait, wait, restore", 3, "never been that many")]
    [InlineData("save, add, wait, wait, restore, add, wait, wait", 4, "never been that many")]
    public async Task AvailableNodes_Count_FromTheFirstTimeThatThereAreEnough(string steps, int least, string reason)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);

        await PlayAsync(nomad, steps);

        await nomad.History.ShouldHaveBeenAvailableAtLeastAsync(least, pool: "web");
        await nomad.History.ShouldHaveBeenAvailableAtLeastAsync(least, datacenter: "*");
        await nomad.History.ShouldHaveBeenAvailableAtLeastAsync(least);
        await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.History.ShouldHaveBeenAvailableAtLeastAsync(1, pool: "*"));
        var failure = await Assert.ThrowsAsync<NomadAssertionException>(
            () => nomad.History.ShouldHaveBeenAvailableAtLeastAsync(least + 1, pool: "web"));
        Assert.Contains(reason, failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(false, false)]
    public async Task EndOfABusyMachine_Warns_IfItIsByTheService(bool reboots, bool byService)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        var node = await nomad.Nodes.AddAsync();
        await nomad.Jobs.RunAsync("web", 1);

        await (reboots ? nomad.Nodes.RebootAsync(node.ID, byService) : (Task)nomad.Nodes.TerminateAsync(node.ID, byService));

        Assert.Equal(byService ? 1 : 0, (await nomad.Warnings.ListAsync()).Count);
    }

    [Fact]
    public async Task UnknownPool_FailsTheCheck()
    {
        await using var nomad = await NomadServer.StartAsync();
        await nomad.Nodes.AddAsync();

        await nomad.History.ShouldHaveBeenUnavailableAtMostAsync(0, pool: "default");
        await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.History.ShouldHaveBeenUnavailableAtMostAsync(1, pool: "wbe"));
        await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.History.ShouldHaveBeenAvailableAtLeastAsync(0, pool: "wbe"));
    }

    private static async Task PlayAsync(NomadServer nomad, string steps)
    {
        var nodes = await nomad.Nodes.AddAsync(3, (node, _) => node.InPool("web"));
        await nomad.Nodes.AddAsync(node => node.WithStatus("down"));
        using var http = nomad.CreateClient();

        foreach (var step in steps.Split(", "))
        {
            var id = char.IsAsciiDigit(step[^1]) ? nodes[step[^1] - '0'].ID : "";
            await (step.Split(' ')[0] switch
            {
                "drain" => PutAsync($"/v1/node/{id}/drain", """{"DrainSpec": {"Deadline": 0}}"""),
                "eligible" => PutAsync($"/v1/node/{id}/eligibility", """{"Eligibility": "eligible"}"""),
                "purge" => PutAsync($"/v1/node/{id}/purge", ""),
                "reboot" => nomad.Nodes.RebootAsync(id, byService: false, joinAfter: Minute / 2, readyAfter: 2 * Minute),
                "blink" => nomad.Nodes.RebootAsync(id, byService: true, joinAfter: Minute / 6),
                "restart" => nomad.Nodes.RebootAsync(id, byService: false),
                "terminate" => nomad.Nodes.TerminateAsync(id, byService: false),
                "add" => nomad.Nodes.AddAsync(node => node.InPool("web").ReadyAfter(1.5 * Minute)),
                "clear" => nomad.History.ClearAsync(),
                "save" => nomad.Snapshots.SaveAsync("saved"),
                "restore" => nomad.Snapshots.RestoreAsync("saved"),
                _ => nomad.Clock.AdvanceAsync(Minute),
            });
        }

        async Task PutAsync(string path, string body)
        {
            using var content = new StringContent(body);
            using var response = await http.PutAsync(new Uri(path, UriKind.Relative), content);
            response.EnsureSuccessStatusCode();
        }
    }
}
