using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Agent;

/// <summary>The endpoints for the leader, the peers and the regions. See https://developer.hashicorp.com/nomad/api-docs/status.</summary>
internal static class StatusEndpoints
{
    public static void MapStatus(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("Status");
        group.MapGet(
                "/status/leader",
                (ReadRequest request, AgentSelf self) => Read(request, WireBytes.Of(self.RpcAddress, static (w, text) => w.Text(text))))
            .Describe(() => StatusDocs.Leader);
        group.MapGet("/status/peers", (ReadRequest request, AgentSelf self) => Read(request, ListOf([self.RpcAddress])))
            .Describe(() => StatusDocs.Peers);
        // Nomad: every server knows the regions, so the region of the request is not checked.
        group.MapGet("/regions", (ReadRequest _, AgentSelf self) => Response.Json(ListOf(self.Regions())))
            .Describe(() => StatusDocs.Regions);
    }

    /// <summary>Writes texts as a JSON array.</summary>
    public static byte[] ListOf(IReadOnlyList<string> elements) => WireBytes.Of(elements, static (w, texts) =>
    {
        w.BeginArray();
        foreach (var text in texts)
        {
            w.Text(text);
        }

        w.EndArray();
    });

    private static Response Read(ReadRequest request, byte[] body) => request.ValidateRegion(out var error) ? Response.Json(body) : error;
}
