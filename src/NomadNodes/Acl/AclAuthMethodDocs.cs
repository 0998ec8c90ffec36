using NomadNodes.Authentication;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Acl;

/// <summary>The API document of the endpoints of auth methods.</summary>
internal static class AclAuthMethodDocs
{
    public static readonly EndpointDoc List = new("List auth methods")
    {
        Description = "The auth methods, ordered by name. Every caller can read all of them, because login pages need the list.",
        Responses =
        [
            ResponseDoc.Read(
                "The auth methods.",
                new Example("""[{"Name": "ci", "Type": "JWT", "Default": false, "Hash": "rmHyX9TDuR7H412QquRBfwDC9OLzqmIDTzjKctYYOE8=", "CreateIndex": 9, "ModifyIndex": 9}]""")),
            CommonDocs.Error("ACLs are disabled", AclErrors.Disabled),
        ],
    };

    public static readonly EndpointDoc Find = new("Read an auth method")
    {
        Description = "Secrets, such as OIDCClientSecret, are replaced by `redacted`. The request requires a management token.",
        Parameters = [Name],
        Responses =
        [
            ResponseDoc.Read("The auth method.", Sample),
            CommonDocs.Error("The auth method does not exist", AclLoginErrors.MethodNotFound) with { Headers = HeaderDoc.ReadMeta },
            CommonDocs.Error("The name is empty", AclLoginErrors.MissingMethodName),
            CommonDocs.Error("ACLs are disabled", AclErrors.Disabled),
        ],
    };

    public static readonly EndpointDoc Create = new("Create or replace an auth method")
    {
        Description = "An existing method keeps the fields that the body leaves out, except Default. "
            + "The request requires a management token. NomadNodes stores the method, but has no login.",
        Body = Body,
        Responses = WriteResponses,
    };

    public static readonly EndpointDoc Update = new("Create or replace an auth method by name")
    {
        Description = "Like PUT /v1/acl/auth-method. The Name in the body must match the path.",
        Parameters = [Name],
        Body = Body,
        Responses =
        [
            .. WriteResponses,
            CommonDocs.Error("The name is empty", AclLoginErrors.MissingMethodName),
            CommonDocs.Error("The body contains another name", AclLoginErrors.MethodMismatch),
        ],
    };

    public static readonly EndpointDoc Delete = new("Delete an auth method")
    {
        AcceptsAnyRegion = true,
        Description = "The request requires a management token.",
        Parameters = [Name],
        Responses =
        [
            ResponseDoc.WrittenEmpty("The auth method was deleted."),
            CommonDocs.Error("The auth method does not exist", AclLoginErrors.MethodNotFoundByDelete),
            CommonDocs.Error("The name is empty", AclLoginErrors.MissingMethodName),
            CommonDocs.Error("ACLs are disabled", AclErrors.Disabled),
        ],
    };

    private static Example Sample => new("""
        {"MaxTokenTTL": "1h0m0s", "Name": "ci", "Type": "JWT", "TokenLocality": "local", "TokenNameFormat": "${auth_method_type}-${auth_method_name}", "Default": false,
        "Config": {"ExpirationLeeway": "", "NotBeforeLeeway": "", "ClockSkewLeeway": "", "JWTValidationPubKeys": null, "JWKSURL": "https://ci.example/keys", "OIDCDiscoveryURL": "",
        "OIDCClientID": "", "OIDCClientSecret": "", "OIDCClientAssertion": null, "OIDCEnablePKCE": false, "OIDCDisableUserInfo": false, "OIDCScopes": null, "BoundAudiences": ["nomad"],
        "BoundIssuer": null, "AllowedRedirectURIs": null, "DiscoveryCaPem": null, "JWKSCACert": "", "SigningAlgs": null, "ClaimMappings": {"team": "team"}, "ListClaimMappings": null,
        "VerboseLogging": false}, "Hash": "rmHyX9TDuR7H412QquRBfwDC9OLzqmIDTzjKctYYOE8=", "CreateTime": "2026-01-01T00:00:00Z", "ModifyTime": "2026-01-01T00:00:00Z", "CreateIndex": 9, "ModifyIndex": 9}
        """, typeof(ACLAuthMethod));

    private static ParameterDoc Name => ParameterDoc.Path("id", "The name of the auth method.", "ci");

    private static BodyDoc Body => new("The complete auth method. Config is required, but its content is not validated.", new Example("""
        {"Name": "ci", "Type": "JWT", "TokenLocality": "local", "MaxTokenTTL": "1h", "Config": {"JWKSURL": "https://ci.example/keys", "BoundAudiences": ["nomad"], "ClaimMappings": {"team": "team"}}}
        """, typeof(ACLAuthMethodRequest)));

    private static IReadOnlyList<ResponseDoc> WriteResponses =>
    [
        ResponseDoc.Written("The auth method.", Sample),
        CommonDocs.Error("The auth method is not valid", AclErrors.Invalid("auth method", ["invalid token type 'LDAP'"])),
        CommonDocs.Error("Another auth method is the default", AclLoginErrors.DefaultExists("oidc")),
        CommonDocs.Error("ACLs are disabled", AclErrors.Disabled),
        .. CommonDocs.BodyErrors,
    ];
}
