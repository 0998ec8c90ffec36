using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace NomadNodes.Testing;

/// <summary>
/// The web application that WebApplicationFactory requires even of a worker service. Its registration comes from a separate host, because
/// a call of Configure on the service's builder would cancel the service's UseStartup, and change its name.
/// </summary>
internal static class EmptyApplication
{
    private static readonly Lazy<ServiceDescriptor[]> Registrations = new(RecordInSeparateFlow);

    /// <summary>Adds the application at the start, so that any application of the service or of the test replaces it.</summary>
    public static void AddTo(IServiceCollection services)
    {
        foreach (var (index, registration) in Registrations.Value.Index())
        {
            services.Insert(index, registration);
        }
    }

    // A factory or a sweep would take a host that is built in its own flow for that of the service.
    private static ServiceDescriptor[] RecordInSeparateFlow()
    {
        using (ExecutionContext.SuppressFlow())
        {
            return Task.Factory.StartNew(Record, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)
                .GetAwaiter().GetResult();
        }
    }

    private static ServiceDescriptor[] Record()
    {
        ServiceDescriptor[] before = [], added = [];
        using var host = new HostBuilder().ConfigureWebHost(
            web => web.UseSetting(WebHostDefaults.PreventHostingStartupKey, "true")
                .ConfigureServices(services => before = [.. services])
                .Configure(_ => { })
                .ConfigureServices(services => added = [.. services.Except(before)]),
            options => options.SuppressEnvironmentConfiguration = true).Build();
        return added;
    }
}
