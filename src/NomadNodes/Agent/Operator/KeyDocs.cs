using NomadNodes.Http;

namespace NomadNodes.Agent;

/// <summary>The API document of the endpoints for public keys.</summary>
internal static class KeyDocs
{
    public static readonly EndpointDoc Keys = new("Read the cluster's public keys")
    {
        Description = "The keys are a JSON Web Key Set, with which other services can verify tokens that the cluster signed. "
            + "A new key is generated at each start of the server.",
        Responses =
        [
            ResponseDoc.Read(
                "The keys.",
                """{"keys": [{"use": "sig", "kty": "RSA", "kid": "53ef1fe9-5aac-7747-a9df-5c8fa72d5d31", "alg": "RS256", "n": "txzP7Vm9HmyKHOUur738nA28tvoNMoFI", "e": "AQAB"}]}"""),
        ],
    };

    public static readonly EndpointDoc List = new("List the root keys")
    {
        Description = "The cluster has one key, which is not rotated. The response does not contain the key itself. "
            + "The request requires the operator capability `keyring-read`, which the policies `read` and `write` include.",
        Responses =
        [
            ResponseDoc.Read(
                "The keys.",
                """[{"Algorithm": "aes256-gcm", "CreateIndex": 7, "CreateTime": 1662665630638648800, "KeyID": "53ef1fe9-5aac-7747-a9df-5c8fa72d5d31", "ModifyIndex": 7, "State": "active"}]"""),
        ],
    };

    public static readonly EndpointDoc Discovery = new("Read the OpenID Connect configuration")
    {
        AcceptsAnyToken = true,
        Description = "The endpoint is disabled, as on a real server without an issuer.",
        Responses = [CommonDocs.Error("Always", KeyEndpoints.NoDiscovery)],
    };
}
