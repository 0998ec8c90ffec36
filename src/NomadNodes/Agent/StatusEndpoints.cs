using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Agent;

/// <summary>The endpoints for the leader, the peers and the regions. See https://developer.hashicorp.com/nomad/api-docs/status.</summary>
internal static class StatusEndpoints
{
    public static void MapStatus(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("Status");
        group.MapGet("/status/leader", ReadLeader).Describe(() => StatusDocs.Leader);
        group.MapGet("/status/peers", ListPeers).Describe(() => StatusDocs.Peers);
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

    private static Response ReadLeader(ReadRequest request, ServerSet servers) => request.ValidateRegion(out var error)
        ? Response.Json(WireBytes.Of(servers.Describe().Leader?.Address ?? "", static (w, text) => w.Text(text)))
        : error;

    private static Response ListPeers(ReadRequest request, ServerSet servers) =>
        request.ValidateRegion(out var error) ? Response.Json(ListOf([.. servers.Describe().Peers.Select(peer => peer.Address)])) : error;
}
