using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Http;
using Microsoft.Extensions.Options;

namespace NomadNodes.Testing.Control;

/// <summary>
/// Creates the service's named and typed clients from the framework's handlers and options, and gives each one a
/// <see cref="WatchTimeoutHandler"/>. The framework's handlers are shared, so none of them can know the timeout of a request's client.
/// </summary>
internal sealed class ClockedClientFactory(
    IHttpMessageHandlerFactory handlers, IOptionsMonitor<HttpClientFactoryOptions> options, Uri address, TimeProvider time)
    : IHttpClientFactory
{
    private const string MissingFactory =
        "The service has asked for an IHttpClientFactory, but AddHttpClient was not called. If the service needs the factory, it must call "
        + "that method in production, too. If the factory is optional, call AddHttpClient only in the test.";

    /// <summary>
    /// Replaces the framework's factory, also if <c>AddHttpClient</c> is called later: that method keeps a registered factory. A factory
    /// that the service or the test has written stays.
    /// </summary>
    public static void AddTo(IServiceCollection services, Uri address, TimeProvider time)
    {
        var registered = services.LastOrDefault(service => service.ServiceType == typeof(IHttpClientFactory) && !service.IsKeyedService);
        if (registered is null)
        {
            services.AddSingleton(provider => provider.GetService<IHttpMessageHandlerFactory>() is null
                ? throw new InvalidOperationException(MissingFactory)
                : Create(provider));
        }
        else if (registered is { Lifetime: ServiceLifetime.Singleton, ImplementationFactory: { } create })
        {
            services.AddSingleton(provider => Replace((IHttpClientFactory)create(provider), provider));
        }

        IHttpClientFactory Replace(IHttpClientFactory factory, IServiceProvider provider) =>
            factory is IHttpMessageHandlerFactory handlers && handlers == provider.GetService<IHttpMessageHandlerFactory>()
                ? Create(provider)
                : factory;

        IHttpClientFactory Create(IServiceProvider provider) =>
            ActivatorUtilities.CreateInstance<ClockedClientFactory>(provider, address, time);
    }

    public HttpClient CreateClient(string name)
    {
        var handler = new WatchTimeoutHandler(handlers.CreateHandler(name), address, () => time);
        var client = handler.Client = new HttpClient(handler, disposeHandler: false);
        foreach (var configure in options.Get(name).HttpClientActions)
        {
            configure(client);
        }

        return client;
    }
}
