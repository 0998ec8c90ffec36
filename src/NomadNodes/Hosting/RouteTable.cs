using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.FileProviders;
using Microsoft.Extensions.Primitives;

namespace NomadNodes.Hosting;

/// <summary>
/// The endpoints of a server, which are built while the host starts. Routing would build them at the first request, and that takes about
/// as long as opening the cluster.
/// </summary>
internal sealed class RouteTable(IEndpointRouteBuilder app, Action<IEndpointRouteBuilder> map) : EndpointDataSource
{
    private readonly Task<Endpoint[]> _endpoints = Task.Run<Endpoint[]>(() =>
    {
        var routes = new Builder(app);
        map(routes);
        return [.. routes.DataSources.SelectMany(source => source.Endpoints)];
    });

    public override IReadOnlyList<Endpoint> Endpoints => _endpoints.GetAwaiter().GetResult();

    public override IChangeToken GetChangeToken() => NullChangeToken.Singleton;

    private sealed class Builder(IEndpointRouteBuilder app) : IEndpointRouteBuilder
    {
        public IServiceProvider ServiceProvider => app.ServiceProvider;

        public ICollection<EndpointDataSource> DataSources { get; } = [];

        public IApplicationBuilder CreateApplicationBuilder() => app.CreateApplicationBuilder();
    }
}
