using NomadNodes.Http;

namespace NomadNodes.Agent;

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
