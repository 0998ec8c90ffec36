using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Emulator.Rehearsals;
using NomadNodes.Emulator.Scripts;
using NomadNodes.State;

namespace NomadNodes.Hosting;

/// <summary>An emulated cluster: a scope with its state and all services that use it. Clusters share nothing that changes.</summary>
internal sealed class Cluster : IAsyncDisposable
{
    private readonly AsyncServiceScope _scope;

    private Cluster(AsyncServiceScope scope)
    {
        _scope = scope;
        Lifecycle = Get<ClusterLifecycle>();
        Store = Get<StateStore>();
    }

    public IServiceProvider Services => _scope.ServiceProvider;

    public ClusterLifecycle Lifecycle { get; }

    public StateStore Store { get; }

    /// <exception cref="ObjectDisposedException">The cluster has ended.</exception>
    public ScriptService Scripts => Get<ScriptService>();

    public SeedRehearsal SeedRehearsal => Get<SeedRehearsal>();

    /// <summary>Opens the state and starts the simulation.</summary>
    /// <exception cref="Storage.StorageException">The data directory cannot be used.</exception>
    /// <exception cref="Settings.SettingsException">The seed is not valid.</exception>
    public static async Task<Cluster> OpenAsync(IServiceScopeFactory scopes, ClusterOptions options)
    {
        var scope = scopes.CreateAsyncScope();
        try
        {
            scope.ServiceProvider.GetRequiredService<ClusterOptionsAccessor>().Value = options;
            var cluster = new Cluster(scope);
            cluster.Lifecycle.StartSimulation();
            return cluster;
        }
        catch
        {
            await scope.DisposeAsync();
            throw;
        }
    }

    public T Get<T>()
        where T : notnull => Services.GetRequiredService<T>();

    /// <summary>Saves all pending writes and closes the data directory.</summary>
    public ValueTask DisposeAsync() => _scope.DisposeAsync();
}
