using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Agent;

/// <summary>The endpoint that streams the server's log. See https://developer.hashicorp.com/nomad/api-docs/agent#stream-logs.</summary>
internal static class MonitorEndpoints
{
    public static void MapMonitor(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("Agent");
        group.MapGet("/agent/monitor", Monitor).Describe(() => MonitorDocs.Monitor);
    }

    /// <summary>Nomad: the endpoint's own parameters are validated before the common ones.</summary>
    private static Response Monitor(UncheckedReadRequest request, LogTap log, AgentTargets targets, ClusterLifetime lifetime)
    {
        if (!MonitorRequest.Bind(request.Query).Succeeded(out var monitor, out var error)
            || (error = request.ParameterError) is not null
            || !request.Authorize(Permission.AgentRead, out error)
            || (error = targets.Validate(monitor.NodeId, monitor.ServerId)) is not null
            || (error = targets.ValidateToken(request, monitor.NodeId, monitor.ServerId)) is not null)
        {
            return error;
        }

        return Response.Custom(async context =>
        {
            using var ending = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, lifetime.Stopping);
            using var listener = log.Listen(monitor.Level, monitor.IsJson);
            await SendAsync(FrameStream.Begin(context, monitor.IsPlain), listener, ending.Token);
        });
    }

    private static async Task SendAsync(FrameStream frames, LogListener listener, CancellationToken ending)
    {
        if (!await frames.BeginAsync())
        {
            return;
        }

        while (await listener.NextAsync(ending) is { } line)
        {
            if (!await frames.WriteAsync(line))
            {
                return;
            }
        }
    }
}
