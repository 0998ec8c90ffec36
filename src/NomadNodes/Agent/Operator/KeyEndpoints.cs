using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Nodes;

namespace NomadNodes.Agent;

/// <summary>
/// The endpoints for the public keys of the cluster. See https://developer.hashicorp.com/nomad/api-docs/operator/keyring.
/// </summary>
internal static class KeyEndpoints
{
    public static readonly ApiError NoDiscovery = new(404, "OIDC Discovery endpoint disabled");

    // Nomad: the leader generates the keys with the last write of its setup. This server does not rotate them.
    private const ulong KeysIndex = 7;

    public static void MapKeys(this RouteGroupBuilder root)
    {
        var group = root.MapGroup("").WithTags("Keys");
        group.MapGet("/.well-known/jwks.json", ReadKeySet).Describe(() => KeyDocs.Keys);
        group.MapGet("/v1/operator/keyring/keys", ListKeys).Describe(() => KeyDocs.List);
        group.MapGet("/.well-known/openid-configuration", Response (PlainRequest _) => NoDiscovery).Describe(() => KeyDocs.Discovery);
    }

    private static Response ListKeys(ReadRequest request, SigningKey key) =>
        request.Authorize(Permission.Management, out var error) ? Response.Read(KeysIndex, key.ToList(KeysIndex)) : error;

    /// <summary>Nomad: this endpoint requires no permission.</summary>
    private static Response ReadKeySet(ReadRequest request, SigningKey key) =>
        request.ValidateRegion(out var error) ? Response.Read(KeysIndex, key.ToKeySet()) : error;
}
