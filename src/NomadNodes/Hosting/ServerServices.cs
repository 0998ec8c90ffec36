using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using NomadNodes.Agent;

namespace NomadNodes.Hosting;

/// <summary>The services that endpoints and middleware can request, which are those of the log.</summary>
internal sealed class ServerServices(ServerLog log) : IServiceProvider, IServiceScopeFactory, IDisposable
{
    private readonly Lazy<IServiceProvider> _container = new(() => BuildContainer(log.Factory));

    public ServerLog Log => log;

    /// <summary>Gets the services of ASP.NET Core. They are built on first use, because only TLS and Swagger need them.</summary>
    public IServiceProvider Container => _container.Value;

    public bool HasContainer => _container.IsValueCreated;

    public object? GetService(Type serviceType) =>
        serviceType == typeof(ILoggerFactory) ? log.Factory
        : serviceType == typeof(LogTap) ? log.Tap
        : null;

    public IServiceScope CreateScope() => new SharedScope(this);

    public void Dispose()
    {
        if (HasContainer)
        {
            (Container as IDisposable)?.Dispose();
        }

        log.Dispose();
    }

    private static IServiceProvider BuildContainer(ILoggerFactory logs)
    {
        // The empty builder does not read appsettings.json in the current folder. Its host is never started.
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions { ContentRootPath = AppContext.BaseDirectory });
        builder.Services.AddSingleton(logs).AddRoutingCore();
        builder.WebHost.UseKestrelCore();
        return builder.Build().Services;
    }

    private sealed record SharedScope(IServiceProvider ServiceProvider) : IServiceScope
    {
        public void Dispose()
        {
            // No service belongs to a single request.
        }
    }
}
