using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Agent;

/// <summary>The endpoints for the leader, the peers and the regions. See https://developer.hashicorp.com/nomad/api-docs/status.</summary>
internal sealed class StatusEndpoints(AgentSelf self)
{
    public void Map(EndpointMap map)
    {
        map.Read(
            "/v1/status/leader",
            request => Read(request, WireBytes.Of(self.RpcAddress, static (w, text) => w.Text(text))),
            () => StatusDocs.Leader);
        map.Read("/v1/status/peers", request => Read(request, ListOf([self.RpcAddress])), () => StatusDocs.Peers);
        // Nomad: every server knows the regions, so the region of the request is not checked.
        map.Read("/v1/regions", _ => Response.Json(ListOf(self.Regions())), () => StatusDocs.Regions);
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

/// <summary>The API document of the endpoints of status.</summary>
internal static class StatusDocs
{
    public static readonly EndpointDoc Leader = Plain(
        "Read the leader's RPC address",
        "The server does not listen on this address.",
        "\"127.0.0.1:4647\"");

    public static readonly EndpointDoc Peers = Plain(
        "List the servers' RPC addresses", "A cluster has one server.", """["127.0.0.1:4647"]""");

    public static readonly EndpointDoc Regions = Plain("List the regions", "A cluster has one region.", """["global"]""");

    public static EndpointDoc Plain(string summary, string description, string example) => new(summary)
    {
        Description = description,
        Responses = [new ResponseDoc(200, "The request succeeded.", ResponseDoc.Json, example)],
    };
}
