using System.Diagnostics.CodeAnalysis;
using System.Text;
using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Agent;

/// <summary>The endpoint for profiles of the agent's process. See https://developer.hashicorp.com/nomad/api-docs/agent.</summary>
internal sealed class ProfileEndpoints(AgentSelf self, AgentTargets targets)
{
    private static readonly string[] Names = ["allocs", "block", "goroutine", "heap", "mutex", "profile", "threadcreate", "trace"];

    public void Map(EndpointMap map) => map.ReadWithoutParameters("/v1/agent/pprof/{id}", Read, () => ProfileDocs.Profile);

    private Response Read(WriteRequest request)
    {
        if (!Authorize(request, out var error))
        {
            return error;
        }

        var name = request.Id;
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
    private bool Authorize(WriteRequest request, [NotNullWhen(false)] out ApiError? error)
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

/// <summary>The API document of the endpoint for profiles.</summary>
internal static class ProfileDocs
{
    public static readonly EndpointDoc Profile = new("Read a profile of the agent's process")
    {
        Description = "The response contains statistics of the process as text. It is the same for all profiles except cmdline. "
            + "The request requires agent:write or, if ACLs are disabled, enable_debug in the agent's configuration.",
        Parameters =
        [
            ParameterDoc.Path("id", "cmdline, profile, trace, heap, goroutine, allocs, block, mutex or threadcreate.", "heap"),
            .. AgentDocs.Target,
        ],
        Responses =
        [
            new ResponseDoc(200, "The statistics.", ResponseDoc.PlainText, "nomadnodes"),
            CommonDocs.Error("The profile does not exist", ServerErrors.NoProfile("x")),
            CommonDocs.Error("The server does not exist", ServerErrors.UnknownServer("x.global")),
        ],
    };
}
