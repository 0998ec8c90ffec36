using System.Collections.Concurrent;
using System.Diagnostics;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace NomadNodes.Testing.Control;

/// <summary>The one record of a host. Having a record changes nothing in the host. This type is thread-safe.</summary>
internal sealed class KnownHost
{
    // A WebApplication and the hosts inside it are several objects with one lifetime. Each of them, and the lifetime, is a key.
    private static readonly ConditionalWeakTable<object, KnownHost> Records = [];

    private readonly Lock _lock = new();
    private readonly ConcurrentDictionary<ServerLink, Lazy<NewHost>> _starts = [];
    private readonly IServiceProvider _container;
    private readonly DiagnosticListener? _webEvents;
    private ServiceHost? _service;

    private KnownHost(IServiceProvider services, IHostApplicationLifetime lifetime)
    {
        _container = services;
        _webEvents = services.GetService<DiagnosticListener>();
        Lifetime = lifetime;
        HostedServices = new HostedServices(services);
    }

    public IHostApplicationLifetime Lifetime { get; }

    public HostedServices HostedServices { get; }

    /// <summary>Gets or sets the ports of a host that is known to be the service, and no mock, while it listens.</summary>
    public IReadOnlyList<int> PortsOfService { get; set; } = [];

    /// <summary>Gets whether the host was disposed. That needs no stop, so only the container shows it.</summary>
    public bool IsDisposed
    {
        get
        {
            try
            {
                _ = _container.GetService<IHostApplicationLifetime>();
                return false;
            }
            catch (ObjectDisposedException)
            {
                return true;
            }
        }
    }

    /// <exception cref="ObjectDisposedException">The host was disposed before the fixture has seen it.</exception>
    public static KnownHost Of(IHost host) => Records.GetValue(host, _ =>
    {
        var lifetime = host.Services.GetRequiredService<IHostApplicationLifetime>();
        return Records.GetValue(lifetime, _ => new KnownHost(host.Services, lifetime));
    });

    /// <summary>Gets what runs the host. The first call creates it, which takes charge of the failures of workers.</summary>
    public ServiceHost GetOrAddService(Func<ServiceHost> create)
    {
        lock (_lock)
        {
            return _service ??= create();
        }
    }

    /// <summary>Gets the start as the clock of a cluster follows it. Each clock does so only once.</summary>
    public NewHost GetOrAddStart(ServerLink link) => _starts.GetOrAdd(link, new Lazy<NewHost>(() => Follow(link))).Value;

    private NewHost Follow(ServerLink link)
    {
        // An endpoint can call a database before it uses the clock.
        IncomingRequests.Enter(_webEvents, link.Clock.Threads.Mark);
        return new NewHost(link, this);
    }
}
