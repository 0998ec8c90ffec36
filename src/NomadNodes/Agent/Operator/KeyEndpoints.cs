using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.State;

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
        group.MapGet("/.well-known/jwks.json", ReadKeySetAsync).Describe(() => KeyDocs.Keys);
        group.MapGet("/v1/operator/keyring/keys", ListKeysAsync).Describe(() => KeyDocs.List);
        group.MapGet("/.well-known/openid-configuration", Response (PlainRequest _) => NoDiscovery).Describe(() => KeyDocs.Discovery);
    }

    private static async Task<Response> ListKeysAsync(ReadRequest request, SigningKey key, BlockingQuery blocking) =>
        request.Authorize(Permission.Operator(OperatorCapability.KeyringRead), out var error)
            ? Response.Read(await WaitAsync(request, blocking), key.ToList(KeysIndex))
            : error;

    /// <summary>Nomad: this endpoint requires no permission.</summary>
    private static async Task<Response> ReadKeySetAsync(ReadRequest request, SigningKey key, BlockingQuery blocking) =>
        request.ValidateRegion(out var error) ? Response.Read(await WaitAsync(request, blocking), key.ToKeySet()) : error;

    private static ValueTask<ulong> WaitAsync(ReadRequest request, BlockingQuery blocking) =>
        blocking.RunAsync(new UnwatchedIndexQuery(static () => KeysIndex), request.Options, request.Aborted);
}
