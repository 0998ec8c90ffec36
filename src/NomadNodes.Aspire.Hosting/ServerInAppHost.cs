using Aspire.Hosting.ApplicationModel;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using NomadNodes.Testing;

namespace Aspire.Hosting;

/// <summary>Starts the server of a resource, and tells Aspire what it does for the processes that it starts itself.</summary>
internal sealed partial class ServerInAppHost : IAsyncDisposable
{
    private const string RandomPorts = "DcpPublisher:RandomizePorts";

    private NomadServer? _server;

    public async Task StartAsync(NomadNodesResource resource, InitializeResourceEvent start, CancellationToken cancellationToken)
    {
        try
        {
            await start.Eventing.PublishAsync(new BeforeResourceStartedEvent(resource, start.Services), cancellationToken);
            var endpoint = resource.Endpoint.EndpointAnnotation;
            var hasRandomPorts = start.Services.GetRequiredService<IConfiguration>().GetValue<bool>(RandomPorts);
            var port = hasRandomPorts ? null : endpoint.Port ?? endpoint.TargetPort;
            _server = await NomadServer.StartAsync(
                options =>
                {
                    resource.Configure?.Invoke(options);
                    options.AdjustAfterwards(settings =>
                    {
                        resource.Control = settings.Control;
                        return settings with { Http = settings.Http with { Port = port ?? settings.Http.Port } };
                    });
                    options.Log ??= line => LogLine(start.Logger, line);
                },
                cancellationToken);
            endpoint.UriScheme = _server.Address.Scheme;
            // The dashboard would show a second URL, for localhost.
            endpoint.TargetHost = _server.Address.Host;
            endpoint.AllocatedEndpoint = new AllocatedEndpoint(endpoint, _server.Address.Host, _server.Address.Port);
            resource.SetStarted(_server);
            // The links of the dashboard wait for this event.
            await start.Eventing.PublishAsync(new ResourceEndpointsAllocatedEvent(resource, start.Services), cancellationToken);
            var dashboard = new UrlSnapshot(Name: null, _server.DashboardAddress.AbsoluteUri, IsInternal: false)
            {
                DisplayProperties = new UrlDisplayPropertiesSnapshot("Dashboard"),
            };
            await start.Notifications.PublishUpdateAsync(resource, state => state with
            {
                State = KnownResourceStates.Running,
                StartTimeStamp = DateTime.UtcNow,
                Urls = [.. state.Urls.Select(url => url with { IsInactive = false }), dashboard],
            });
        }
        catch (Exception error) when (!cancellationToken.IsCancellationRequested)
        {
            // Aspire ignores exceptions of this event. Services that wait for the server must end, too.
            LogFailure(start.Logger, error.Message);
            resource.SetFailed(error);
            await start.Notifications.PublishUpdateAsync(resource, state => state with { State = KnownResourceStates.FailedToStart });
        }
    }

    public ValueTask DisposeAsync() => _server?.DisposeAsync() ?? ValueTask.CompletedTask;

    [LoggerMessage(Level = LogLevel.Information, Message = "{Line}")]
    private static partial void LogLine(ILogger logger, string line);

    [LoggerMessage(Level = LogLevel.Error, Message = "The server cannot start: {Reason}")]
    private static partial void LogFailure(ILogger logger, string reason);
}
