using System.Diagnostics.CodeAnalysis;
using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Agent;

/// <summary>The endpoint for profiles of the agent's process. See https://developer.hashicorp.com/nomad/api-docs/agent.</summary>
internal static class ProfileEndpoints
{
    private static readonly string[] Names = ["allocs", "block", "goroutine", "heap", "mutex", "profile", "threadcreate", "trace"];

    public static void MapProfiles(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("Agent");
        group.MapGet("/agent/pprof/{id}", Read).Describe(() => ProfileDocs.Profile);
    }

    private static Response Read(string id, PlainRequest request, AgentSelf self, AgentTargets targets)
    {
        if (!Authorize(request, out var error, self))
        {
            return error;
        }

        var name = id;
        if (name != "cmdline" && !Names.Contains(name))
        {
            return ServerErrors.NoProfile(name);
        }

        var server = request.Query.Get("server_id");
        if (targets.Validate(request.Query.Get("node_id"), server) is { } unknown)
        {
            return server.Length > 0 ? ServerErrors.UnknownServer(server) : unknown;
        }

        // The arguments of the process can contain secrets.
        return name == "cmdline"
            ? Response.Custom(static context =>
                ResponseWriter.WriteAsync(
                    context,
                    "text/plain; charset=utf-8",
                    Encoding.UTF8.GetBytes(Path.GetFileName(Environment.ProcessPath ?? "nomadnodes"))))
            : Response.Custom(static context => ResponseWriter.WriteAsync(context, "application/octet-stream", Figures()));
    }

    /// <summary>Nomad: if ACLs are disabled, the agent returns profiles only with enable_debug.</summary>
    private static bool Authorize(PlainRequest request, [NotNullWhen(false)] out ApiError? error, AgentSelf self)
    {
        if (request.HasAcl)
        {
            return request.AuthorizeInAnyRegion(Permission.AgentWrite, ServerErrors.BadToken, out error);
        }

        error = self.IsDebugOn ? null : AclErrors.PermissionDenied;
        return error is null;
    }

    // Go's tools cannot read a .NET process: this is the same for each profile.
    private static byte[] Figures()
    {
        var text = new StringBuilder();
        foreach (var metric in ProcessMetrics.Gauges())
        {
            text.Append(System.Globalization.CultureInfo.InvariantCulture, $"{metric.Name} {metric.Value:R}\n");
        }

        return Encoding.UTF8.GetBytes(text.ToString());
    }
}
