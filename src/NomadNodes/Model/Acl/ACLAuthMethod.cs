namespace NomadNodes.Model;

/// <summary>An auth method: an identity provider whose users can log in to get a token.</summary>
[NomadRecord("structs.ACLAuthMethod", EscapesHtml = true)]
[RequestType("struct { MaxTokenTTL interface {}; *structs.Alias }")]
internal sealed partial record ACLAuthMethod
{
    internal const string DefaultTokenNameFormat = "${auth_method_type}-${auth_method_name}";

    public string Name { get; init => field = value ?? ""; } = "";

    /// <summary><c>OIDC</c> or <c>JWT</c>.</summary>
    public string Type { get; init => field = value ?? ""; } = "";

    /// <summary><c>local</c> or <c>global</c>.</summary>
    public string TokenLocality { get; init => field = value ?? ""; } = "";

    public string TokenNameFormat { get; init => field = value ?? ""; } = "";

    /// <summary>Gets the maximum TTL in nanoseconds.</summary>
    [Duration] public long MaxTokenTTL { get; init; }

    [JsonOnly(nameof(MaxTokenTTL)), ResponseOrder(-1)]
    internal string MaxTokenTTLText => GoDuration.Format(MaxTokenTTL);

    /// <summary>Gets whether logins use this method if they do not name one. At most one method is the default.</summary>
    public bool Default { get; init; }

    public ACLAuthMethodConfig? Config { get; init; }

    [IgnoredInRequest] public byte[]? Hash { get; init; }

    [IgnoredInRequest] public Timestamp CreateTime { get; init; }

    [IgnoredInRequest] public Timestamp ModifyTime { get; init; }

    [IgnoredInRequest] public ulong CreateIndex { get; init; }

    [IgnoredInRequest] public ulong ModifyIndex { get; init; }

    internal static void WriteStub(GoWriter w, ACLAuthMethod method) => new ACLAuthMethodStub(method).WriteTo(w);
}

/// <summary>The configuration with which an auth method verifies users and reads their claims.</summary>
[NomadRecord("structs.ACLAuthMethodConfig")]
[RequestType("struct { ExpirationLeeway interface {}; NotBeforeLeeway interface {}; ClockSkewLeeway interface {}; *structs.Alias }")]
internal sealed partial record ACLAuthMethodConfig
{
    /// <summary>The value is in nanoseconds, and so are the other leeways.</summary>
    [Duration] public long ExpirationLeeway { get; init; }

    [JsonOnly(nameof(ExpirationLeeway))]
    internal string ExpirationLeewayText => Leeway(ExpirationLeeway);

    [Duration] public long NotBeforeLeeway { get; init; }

    [JsonOnly(nameof(NotBeforeLeeway))]
    internal string NotBeforeLeewayText => Leeway(NotBeforeLeeway);

    [Duration] public long ClockSkewLeeway { get; init; }

    [JsonOnly(nameof(ClockSkewLeeway))]
    internal string ClockSkewLeewayText => Leeway(ClockSkewLeeway);

    public IReadOnlyList<string>? JWTValidationPubKeys { get; init; }

    public string JWKSURL { get; init => field = value ?? ""; } = "";

    public string OIDCDiscoveryURL { get; init => field = value ?? ""; } = "";

    public string OIDCClientID { get; init => field = value ?? ""; } = "";

    public string OIDCClientSecret { get; init => field = value ?? ""; } = "";

    /// <summary>The value is stored as the client sent it.</summary>
    [GoType("structs.OIDCClientAssertion")] public AnyValue? OIDCClientAssertion { get; init; }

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
