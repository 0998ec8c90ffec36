using System.Net;
using NomadNodes.Settings;
using NomadNodes.Testing.Tests.Support;

namespace NomadNodes.Testing.Tests;

public sealed class RestartTests : IDisposable
{
    private readonly DirectoryInfo _data = Directory.CreateTempSubdirectory("nomadnodes-restart-");

    public void Dispose() => _data.Delete(recursive: true);

    [Fact]
    public async Task Server_ComesBackOnItsAddress_WithWhatItHasStored()
    {
        await using var nomad =
            await NomadServer.StartAsync(o => (o.DataDirectory, o.Clock, o.Acl) = (_data.FullName, ClockMode.Manual, true));
        using var client = nomad.CreateClient();
        var node = await nomad.Nodes.AddAsync();
        var clock = await nomad.Clock.AdvanceAsync(TimeSpan.FromHours(1));
        await nomad.Nodes.DrainAsync(node.ID);
        var blocked = client.GetAsync("/v1/nodes?index=1000");
        await nomad.Requests.WaitForWatchersAsync("/v1/nodes");

        await nomad.RestartAsync();
        await nomad.RestartAsync();

        await blocked.WaitAsync(Timeouts.TooLong);
        await nomad.Requests.ShouldHaveAsync("GET", "/v1/nodes", count: 1);
        Assert.Equal(HttpStatusCode.OK, (await client.GetAsync($"/v1/node/{node.ID}")).StatusCode);
        Assert.Equal(clock, await nomad.Clock.GetAsync());
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));
        await nomad.History.ShouldHaveInOrderAsync(node.ID, ["drain-started", "drain-completed"]);
    }

    [Fact]
    public async Task Program_RestartsInItsProcess()
    {
        using var process = await ServerProcess.StartAsync("--Data:Directory", _data.FullName);
        await using var nomad = NomadServer.Connect(process.Address);
        var node = await nomad.Nodes.AddAsync();
        var clock = await nomad.Clock.SetAsync(ClockMode.Manual);

        await nomad.RestartAsync();

        Assert.Equal(node.Name, (await nomad.Nodes.GetAsync(node.ID)).Name);
        Assert.Equal(clock, await nomad.Clock.GetAsync());
        Assert.Equal(["registered", "restarted"], (await nomad.History.GetAsync()).Changes.Select(change => change.Change));
    }

    [Fact]
    public async Task Disposal_EndsTheDowntime()
    {
        var nomad = await NomadServer.StartAsync(o => o.DataDirectory = _data.FullName);
        using var client = nomad.CreateClient();
        (await client.PostAsJsonAsync("/_emulator/restart", new { Downtime = "1h" })).EnsureSuccessStatusCode();

        await nomad.DisposeAsync().AsTask().WaitAsync(Timeouts.TooLong);

        // The data directory is free again.
        await using var next = await NomadServer.StartAsync(o => o.DataDirectory = _data.FullName);
        Assert.Empty(await next.Nodes.ListAsync());
    }

    [Fact]
    public async Task ServerInMemory_IsNotRestarted()
    {
        await using var nomad = await NomadServer.StartAsync();

        var error = await Assert.ThrowsAsync<NomadControlException>(() => nomad.RestartAsync());

        Assert.Contains("a restart would lose its state", error.Message);
    }
}
