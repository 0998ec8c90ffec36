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
    public async Task Node_Counts_WhileItDrains_IsIneligible_OrIsNotReady(string steps, int most)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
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
                "reboot" => nomad.Nodes.RebootAsync(id, joinAfter: Minute / 2, readyAfter: 2 * Minute),
                "terminate" => nomad.Nodes.TerminateAsync(id),
                "add" => nomad.Nodes.AddAsync(node => node.InPool("web").ReadyAfter(1.5 * Minute)),
                "clear" => nomad.History.ClearAsync(),
                "save" => nomad.Snapshots.SaveAsync("saved"),
                "restore" => nomad.Snapshots.RestoreAsync("saved"),
                _ => nomad.Clock.AdvanceAsync(Minute),
            });
        }

        await nomad.History.ShouldHaveBeenUnavailableAtMostAsync(most, pool: "web");
        await nomad.History.ShouldHaveBeenUnavailableAtMostAsync(most + 1);
        var failure = await Assert.ThrowsAsync<NomadAssertionException>(
            () => nomad.History.ShouldHaveBeenUnavailableAtMostAsync(most - 1, pool: "web"));
        Assert.Contains($"in web to be unavailable at a time, but {most} were unavailable", failure.Message, StringComparison.Ordinal);

        async Task PutAsync(string path, string body)
        {
            using var content = new StringContent(body);
            using var response = await http.PutAsync(new Uri(path, UriKind.Relative), content);
            response.EnsureSuccessStatusCode();
        }
    }

    [Fact]
    public async Task UnknownPool_FailsTheCheck()
    {
        await using var nomad = await NomadServer.StartAsync();
        await nomad.Nodes.AddAsync();

        await nomad.History.ShouldHaveBeenUnavailableAtMostAsync(0, pool: "default");
        await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.History.ShouldHaveBeenUnavailableAtMostAsync(1, pool: "wbe"));
    }
}
