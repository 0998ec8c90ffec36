using Aspire.Hosting.ApplicationModel;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using NomadNodes.Settings;

namespace Aspire.Hosting;

/// <summary>Asks the server for its health. Aspire's own check for HTTP cannot send the control token.</summary>
internal sealed class ServerHealthCheck(NomadNodesResource resource) : IHealthCheck
{
    public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        var server = await resource.GetServerAsync(cancellationToken);
        if (resource.Control.Access == ControlAccess.Off)
        {
            // A request to Nomad's API would appear in the log as that of a service.
            return HealthCheckResult.Healthy("The server has started. Its control API is off.");
        }

        using var client = server.CreateClient(token: null);
        if (resource.Control.Token.Length > 0)
        {
            client.DefaultRequestHeaders.Add("X-Emulator-Token", resource.Control.Token);
        }

        using var response = await client.GetAsync("/_emulator/health", cancellationToken);
        return response.IsSuccessStatusCode
            ? HealthCheckResult.Healthy()
            : HealthCheckResult.Unhealthy(await response.Content.ReadAsStringAsync(cancellationToken));
    }
}
