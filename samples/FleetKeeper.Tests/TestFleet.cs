using System.Collections.Concurrent;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using NomadNodes.Testing;

namespace FleetKeeper.Tests;

/// <summary>The whole set-up: a cloud whose machines boot on the cluster's clock, and the service with that cloud and that clock.</summary>
internal sealed class TestFleet(NomadServer nomad) : WebApplicationFactory<Program>, ICloud
{
    private readonly ConcurrentDictionary<Machine, string> _nodeIds = new();

    public TimeSpan BootTime { get; set; } = TimeSpan.FromMinutes(2);

    /// <summary>Gets or sets the pool that new machines join.</summary>
    public string Pool { get; set; } = "default";

    /// <summary>Gets the pool that the service reads.</summary>
    public string PoolSetting { get; init; } = "default";

    /// <summary>Starts the service, and returns its host.</summary>
    public IHost StartKeeper() => this.WithNomad(nomad, useClock: true)
        .WithWebHostBuilder(builder => builder
            .UseSetting("Pool", PoolSetting)
            .ConfigureTestServices(services => services.AddSingleton<ICloud>(this)))
        .Services.GetRequiredService<IHost>();

    public Task<Machine[]> ListAsync(CancellationToken stop = default) => Task.FromResult(_nodeIds.Keys.ToArray());

    public async Task LaunchAsync(string image, string? replaces = null, CancellationToken stop = default)
    {
        var node = await nomad.Nodes.AddAsync(
            n => n.InPool(Pool).WithMeta("image", image).WithResources(2000, 4096, 10_000).JoinsAfter(BootTime), stop);
        _nodeIds[new Machine(node.Name, image, replaces, nomad.Clock.Provider.GetUtcNow())] = node.ID;
    }

    public Task TerminateAsync(Machine machine, CancellationToken stop) =>
        _nodeIds.TryRemove(machine, out var id) ? nomad.Nodes.TerminateAsync(id, byService: true, stop) : Task.CompletedTask;
}
