using System.Globalization;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace NomadNodes.Testing.Tests.Hosts;

/// <summary>A worker that watches the nodes with a client from the factory, and stops at the first exception.</summary>
internal sealed class NodeWatcher(HttpClient http, string wait) : BackgroundService
{
    public static IHttpClientBuilder AddTo(IServiceCollection services, Uri address, string wait) => services
        .AddHostedService(provider => new NodeWatcher(provider.GetRequiredService<IHttpClientFactory>().CreateClient("nomad"), wait))
        .AddHttpClient("nomad", client => client.BaseAddress = address);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var index = 0L;
        while (true)
        {
            using var response = await http.GetAsync($"/v1/nodes?index={index}&wait={wait}", stoppingToken);
            // An empty list has the index 0, with which a query does not block.
            index = Math.Max(1, long.Parse(response.Headers.GetValues("X-Nomad-Index").Single(), CultureInfo.InvariantCulture));
        }
    }
}
