using NomadNodes.Settings;
using NomadNodes.Testing;

namespace Aspire.Hosting.ApplicationModel;

/// <summary>
/// A server that behaves like a Nomad cluster. It runs in the process of the AppHost. Its endpoint is named <c>http</c>, also if TLS
/// gives it the scheme <c>https</c>.
/// </summary>
public sealed class NomadNodesResource : Resource, IResourceWithEndpoints
{
    internal const string EndpointName = "http";

    private readonly TaskCompletionSource<NomadServer> _server = new(TaskCreationOptions.RunContinuationsAsynchronously);

    internal NomadNodesResource(string name)
        : base(name) => Endpoint = new EndpointReference(this, EndpointName);

    /// <summary>Gets or sets what sets the options of the server when it starts.</summary>
    internal Action<NomadServerOptions>? Configure { get; set; }

    internal EndpointReference Endpoint { get; }

    /// <summary>Gets or sets the settings of the control API with which the server has started.</summary>
    internal ControlSettings Control { get; set; } = new();

    /// <summary>
    /// Gets the server, which arranges and observes the cluster, for example in a command of your own. The task completes when the server
    /// has started, and fails if it cannot start.
    /// </summary>
    /// <param name="cancellationToken">A token that cancels the wait.</param>
    public Task<NomadServer> GetServerAsync(CancellationToken cancellationToken = default) => _server.Task.WaitAsync(cancellationToken);

    internal void SetStarted(NomadServer server) => _server.TrySetResult(server);

    internal void SetFailed(Exception error) => _server.TrySetException(error);
}
