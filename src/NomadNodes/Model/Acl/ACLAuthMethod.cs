using System.Buffers;

namespace NomadNodes.Model;

/// <summary>An auth method: an identity provider whose users can log in to get a token.</summary>
internal sealed record ACLAuthMethod : IWireForm
{
    internal const string DefaultTokenNameFormat = "${auth_method_type}-${auth_method_name}";

    public string Name { get; init => field = value ?? ""; } = "";

    /// <summary><c>OIDC</c> or <c>JWT</c>.</summary>
    public string Type { get; init => field = value ?? ""; } = "";

    /// <summary><c>local</c> or <c>global</c>.</summary>
    public string TokenLocality { get; init => field = value ?? ""; } = "";

    public string TokenNameFormat { get; init => field = value ?? ""; } = "";

    /// <summary>Gets the maximum TTL in nanoseconds.</summary>
    public long MaxTokenTTL { get; init; }

    /// <summary>Gets whether logins use this method if they do not name one. At most one method is the default.</summary>
    public bool Default { get; init; }

    public ACLAuthMethodConfig? Config { get; init; }

    public byte[]? Hash { get; init; }

    public Timestamp CreateTime { get; init; }

    public Timestamp ModifyTime { get; init; }

    public ulong CreateIndex { get; init; }

    public ulong ModifyIndex { get; init; }

    /// <summary>Nomad: this record is written by encoding/json, like tokens, so <c>&lt; &gt; &amp;</c> are escaped.</summary>
    public void WriteTo(GoWriter w)
    {
        // The shared buffer is in use by the caller.
        var buffer = new ArrayBufferWriter<byte>(1024);
        var members = new GoWriter(buffer);
        WriteMembers(members);
        members.Flush();
        w.Raw(HtmlEscape.Of(buffer.WrittenSpan.ToArray()));
    }

    internal static void WriteStub(GoWriter w, ACLAuthMethod method) => new ACLAuthMethodStub(method).WriteTo(w);

    private void WriteMembers(GoWriter w)
    {
        w.BeginObject();
        w.Member("MaxTokenTTL"u8, GoDuration.Format(MaxTokenTTL));
        w.Member("Name"u8, Name);
        w.Member("Type"u8, Type);
        w.Member("TokenLocality"u8, TokenLocality);
        w.Member("TokenNameFormat"u8, TokenNameFormat);
        w.Member("Default"u8, Default);
        w.Member("Config"u8, Config);
        w.Member("Hash"u8, Hash);
        w.Member("CreateTime"u8, CreateTime);
        w.Member("ModifyTime"u8, ModifyTime);
        w.Member("CreateIndex"u8, CreateIndex);
        w.Member("ModifyIndex"u8, ModifyIndex);
        w.EndObject();
    }
}

/// <summary>The configuration with which an auth method verifies users and reads their claims.</summary>
internal sealed record ACLAuthMethodConfig : IWireForm
{
    /// <summary>The value is in nanoseconds, and so are the next two.</summary>
    public long ExpirationLeeway { get; init; }

    public long NotBeforeLeeway { get; init; }

    public long ClockSkewLeeway { get; init; }

    public IReadOnlyList<string>? JWTValidationPubKeys { get; init; }

    public string JWKSURL { get; init => field = value ?? ""; } = "";

    public string OIDCDiscoveryURL { get; init => field = value ?? ""; } = "";

    public string OIDCClientID { get; init => field = value ?? ""; } = "";

    public string OIDCClientSecret { get; init => field = value ?? ""; } = "";

    /// <summary>The value is stored as the client sent it.</summary>
    public AnyValue? OIDCClientAssertion { get; init; }

    public bool OIDCEnablePKCE { get; init; }

    public bool OIDCDisableUserInfo { get; init; }

    public IReadOnlyList<string>? OIDCScopes { get; init; }

    public IReadOnlyList<string>? BoundAudiences { get; init; }

    public IReadOnlyList<string>? BoundIssuer { get; init; }

    public IReadOnlyList<string>? AllowedRedirectURIs { get; init; }

    public IReadOnlyList<string>? DiscoveryCaPem { get; init; }

    public string JWKSCACert { get; init => field = value ?? ""; } = "";

    public IReadOnlyList<string>? SigningAlgs { get; init; }

    public IReadOnlyDictionary<string, string>? ClaimMappings { get; init; }

    public IReadOnlyDictionary<string, string>? ListClaimMappings { get; init; }

    public bool VerboseLogging { get; init; }

    public void WriteTo(GoWriter w)
    {
        w.BeginObject();
        w.Member("ExpirationLeeway"u8, Leeway(ExpirationLeeway));
        w.Member("NotBeforeLeeway"u8, Leeway(NotBeforeLeeway));
        w.Member("ClockSkewLeeway"u8, Leeway(ClockSkewLeeway));
        w.List("JWTValidationPubKeys"u8, JWTValidationPubKeys);
        w.Member("JWKSURL"u8, JWKSURL);
        w.Member("OIDCDiscoveryURL"u8, OIDCDiscoveryURL);
        w.Member("OIDCClientID"u8, OIDCClientID);
        w.Member("OIDCClientSecret"u8, OIDCClientSecret);
        w.Member("OIDCClientAssertion"u8, OIDCClientAssertion);
        w.Member("OIDCEnablePKCE"u8, OIDCEnablePKCE);
        w.Member("OIDCDisableUserInfo"u8, OIDCDisableUserInfo);
        w.List("OIDCScopes"u8, OIDCScopes);
        w.List("BoundAudiences"u8, BoundAudiences);
        w.List("BoundIssuer"u8, BoundIssuer);
        w.List("AllowedRedirectURIs"u8, AllowedRedirectURIs);
        w.List("DiscoveryCaPem"u8, DiscoveryCaPem);
        w.Member("JWKSCACert"u8, JWKSCACert);
        w.List("SigningAlgs"u8, SigningAlgs);
        w.Map("ClaimMappings"u8, ClaimMappings);
        w.Map("ListClaimMappings"u8, ListClaimMappings);
        w.Member("VerboseLogging"u8, VerboseLogging);
        w.EndObject();
    }

    private static string Leeway(long nanoseconds) => nanoseconds == 0 ? "" : GoDuration.Format(nanoseconds);
}

/// <summary>An auth method in lists.</summary>
[NomadStub]
internal readonly partial struct ACLAuthMethodStub(ACLAuthMethod method)
{
    public string Name => method.Name;

    public string Type => method.Type;

    public bool Default => method.Default;

    public byte[]? Hash => method.Hash;

    public ulong CreateIndex => method.CreateIndex;

    public ulong ModifyIndex => method.ModifyIndex;
}
