namespace NomadNodes.Model;

/// <summary>An ACL token. Its secret authenticates a caller.</summary>
[NomadRecord("structs.ACLToken", EscapesHtml = true)]
[RequestType("struct { ExpirationTTL interface {}; Hash string; *structs.Alias }")]
internal sealed partial record ACLToken
{
    internal const string Client = "client";
    internal const string Management = "management";

    /// <summary>Gets the public ID, a UUID. It cannot be used to authenticate.</summary>
    public string AccessorID { get; init => field = value ?? ""; } = "";

    /// <summary>Gets the secret, a UUID.</summary>
    public string SecretID { get; init => field = value ?? ""; } = "";

    public string Name { get; init => field = value ?? ""; } = "";

    /// <summary><see cref="Client"/> or <see cref="Management"/>.</summary>
    public string Type { get; init => field = value ?? ""; } = "";

    /// <summary>Gets the names of the policies, which may not exist.</summary>
    public IReadOnlyList<string>? Policies { get; init; }

    /// <summary>Gets the roles, which can have been renamed or deleted.</summary>
    public IReadOnlyList<ACLTokenRoleLink>? Roles { get; init; }

    public bool Global { get; init; }

    [IgnoredInRequest] public byte[]? Hash { get; init; }

    [IgnoredInRequest] public Timestamp CreateTime { get; init; }

    /// <summary>Nomad: unlike in most records, the zero time is a text.</summary>
    [JsonOnly(nameof(CreateTime))]
    internal string CreateTimeText => CreateTime.IsZero ? "0001-01-01T00:00:00Z" : CreateTime.ToString();

    /// <summary>Gets the expiration time. The zero time means that the token does not expire.</summary>
    public Timestamp ExpirationTime { get; init; }

    /// <summary>Gets the TTL in nanoseconds with which the token was created.</summary>
    [Duration] public long ExpirationTTL { get; init; }

    [JsonOnly(nameof(ExpirationTTL)), ResponseOrder(-1)]
    internal string ExpirationTTLText => ExpirationTTL == 0 ? "" : GoDuration.Format(ExpirationTTL);

    [IgnoredInRequest] public ulong CreateIndex { get; init; }

    [IgnoredInRequest] public ulong ModifyIndex { get; init; }

    internal bool IsManagement => Type == Management;

    /// <summary>Gets the placeholder for a request without a token.</summary>
    internal static ACLToken Anonymous { get; } = new()
    {
        AccessorID = "anonymous",
        Name = "Anonymous Token",
        Type = Client,
        Policies = [ACLPolicy.Anonymous],
    };

    /// <summary>Gets the placeholder for all requests if ACLs are disabled.</summary>
    internal static ACLToken Disabled { get; } = new() { AccessorID = "acls-disabled", Name = "ACLs disabled token", Type = Client };

    /// <summary>A token is still valid at its expiration time.</summary>
    internal bool IsExpired(DateTimeOffset now) => !ExpirationTime.IsZero && ExpirationTime < Timestamp.FromDateTimeOffset(now);

    internal static void WriteStub(GoWriter w, ACLToken token) => new ACLTokenStub(token).WriteTo(w);
}

/// <summary>A role of a token.</summary>
[NomadRecord("structs.ACLTokenRoleLink")]
[RequestType("structs.ACLTokenRoleLink")]
internal sealed partial record ACLTokenRoleLink
{
    public string ID { get; init => field = value ?? ""; } = "";

    /// <summary>Gets the name of the role when the token was written. Responses contain the current name.</summary>
    public string Name { get; init => field = value ?? ""; } = "";
}

/// <summary>A token in lists, without its secret and its TTL.</summary>
[NomadStub]
internal readonly partial struct ACLTokenStub(ACLToken token)
{
    public string AccessorID => token.AccessorID;

    public string Name => token.Name;

    public string Type => token.Type;

    public IReadOnlyList<string>? Policies => token.Policies;

    public IReadOnlyList<ACLTokenRoleLink>? Roles => token.Roles;

    public bool Global => token.Global;

    public byte[]? Hash => token.Hash;

    public Timestamp CreateTime => token.CreateTime;

    public Timestamp ExpirationTime => token.ExpirationTime;

    public ulong CreateIndex => token.CreateIndex;

    public ulong ModifyIndex => token.ModifyIndex;
}
