using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace NomadNodes.Testing;

/// <summary>
/// Calls <see cref="NomadServer.RefuseInheritedAddress"/> wherever a service runs in another execution context than the one that has
/// built its host: in its requests, and in a start, stop or disposal by other code.
/// </summary>
internal sealed class GuardedHost(IHost host, NomadServer nomad) : IHost, IAsyncDisposable
{
    public IServiceProvider Services => host.Services;

    public static void AddTo(IServiceCollection services, NomadServer nomad)
    {
        // The first filter adds the first middleware.
        services.Insert(0, ServiceDescriptor.Singleton<IStartupFilter>(new RequestGuard(nomad)));
        if (services.LastOrDefault(service => service.ServiceType == typeof(IHost))?.ImplementationFactory is { } create)
        {
            services.AddSingleton<IHost>(provider => new GuardedHost((IHost)create(provider), nomad));
        }
    }

    // These methods are async, so that the guard does not stay in the context of their caller.
    public async Task StartAsync(CancellationToken cancellationToken = default)
    {
        nomad.RefuseInheritedAddress();
        await host.StartAsync(cancellationToken).ConfigureAwait(false);
    }

    public async Task StopAsync(CancellationToken cancellationToken = default)
    {
        nomad.RefuseInheritedAddress();
        await host.StopAsync(cancellationToken).ConfigureAwait(false);
    }

    public async ValueTask DisposeAsync()
    {
        nomad.RefuseInheritedAddress();
        if (host is IAsyncDisposable disposable)
        {
            await disposable.DisposeAsync().ConfigureAwait(false);
        }
        else
        {
            host.Dispose();
        }
    }

    public void Dispose() => DisposeAsync().AsTask().GetAwaiter().GetResult();

    private sealed class RequestGuard(NomadServer nomad) : IStartupFilter
    {
        public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => app =>
        {
            app.Use(async (context, nextMiddleware) =>
            {
                nomad.RefuseInheritedAddress();
                await nextMiddleware(context);
            });
            next(app);
        };
    }
}
