using Microsoft.Extensions.Hosting;
using NomadNodes.Testing.Control;

namespace NomadNodes.Testing;

/// <summary>One run of a <see cref="NomadSweep"/>. The sweep stops the services and the server after the test body.</summary>
public sealed class SweepRun
{
    private readonly SweptServices _services;

    internal SweepRun(NomadServer nomad, string? name, SweptServices services, CancellationToken cancellationToken)
    {
        Nomad = nomad;
        Name = name;
        CancellationToken = cancellationToken;
        _services = services;
    }

    /// <summary>Gets the server of this run. The requests of its handles get no failures, but those of its clients do.</summary>
    public NomadServer Nomad { get; }

    /// <summary>Gets the name of the run, such as <c>WRITE /v1/node/:id/drain#1:lost</c>, or null for the clean run.</summary>
    public string? Name { get; }

    /// <summary>Gets a token that is cancelled when the run is over, also if it hangs or its service has failed.</summary>
    public CancellationToken CancellationToken { get; }

    /// <summary>
    /// Gets a task that completes when the services that were started so far have ended by themselves. A crash does not complete it. Pass
    /// it to <c>Clock.RunAsync</c> for a service that ends.
    /// </summary>
    /// <exception cref="InvalidOperationException">No service was started.</exception>
    public Task Service => _services.Completion;

    /// <summary>
    /// Starts a service whose exception fails the run. In a crash, its token is cancelled, and the factory is called again 20 s later on
    /// the cluster's clock. The call counts as a use of <c>Clock.Provider</c>.
    /// </summary>
    /// <param name="factory">Creates the service from nothing, and returns its work. What it keeps outside survives a crash.</param>
    public void StartService(Func<CancellationToken, Task> factory)
    {
        ArgumentNullException.ThrowIfNull(factory);
        _services.Start(stop => Task.FromResult(new ServiceInstance(factory(stop))));
    }

    /// <summary>
    /// Starts a host. The exception of one of its <see cref="BackgroundService"/>s fails the run. In a crash, the host is stopped and
    /// disposed, and the factory is called again 20 s later on the cluster's clock. The call counts as a use of <c>Clock.Provider</c>.
    /// </summary>
    /// <remarks>
    /// <para>
    /// <see cref="Handles.ClockHandle.RunAsync(IHost, TimeSpan?, TimeSpan?, CancellationToken)"/> describes how the fixture runs a host. A
    /// host of this method can also stop itself during its start. <see cref="Service"/> completes when every background service has
    /// finished, or after the start if the host has none.
    /// </para>
    /// <para>
    /// After a crash and after each run, the sweep stops and disposes the host, and ignores the exceptions of this cleanup. After a crash,
    /// it waits up to 30 s of real time for the cleanup. It then starts the service again as soon as every background service has finished.
    /// </para>
    /// </remarks>
    /// <param name="factory">
    /// Builds a new host. The run starts it, unless it has been started. If the factory blocks in a start that waits for the cluster's
    /// clock, this method moves the clock.
    /// </param>
    public void StartService(Func<IHost> factory)
    {
        ArgumentNullException.ThrowIfNull(factory);
        _services.Start(factory);
    }
}
