using System.Buffers;

namespace NomadNodes.Model;

/// <summary>An ACL token. Its secret authenticates a caller.</summary>
[NomadRecord("structs.ACLToken")]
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

    public byte[]? Hash { get; init; }

    public Timestamp CreateTime { get; init; }

    /// <summary>Gets the expiration time. The zero time means that the token does not expire.</summary>
    public Timestamp ExpirationTime { get; init; }

    /// <summary>Gets the TTL in nanoseconds with which the token was created.</summary>
    public long ExpirationTTL { get; init; }

    public ulong CreateIndex { get; init; }

    public ulong ModifyIndex { get; init; }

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

    /// <summary>
    /// Nomad: unlike most records, a token is written by encoding/json. The zero time is written as a text, and <c>&lt; &gt; &amp;</c> are
    /// escaped.
    /// </summary>
    public void WriteTo(GoWriter w)
    {
        // The shared buffer is in use by the caller.
        var buffer = new ArrayBufferWriter<byte>(512);
        var members = new GoWriter(buffer);
        WriteMembers(members);
        members.Flush();
        w.Raw(HtmlEscape.Of(buffer.WrittenSpan.ToArray()));
    }

    internal static void WriteStub(GoWriter w, ACLToken token) => new ACLTokenStub(token).WriteTo(w);

    private void WriteMembers(GoWriter w)
    {
        w.BeginObject();
        w.Member("ExpirationTTL"u8, ExpirationTTL == 0 ? "" : GoDuration.Format(ExpirationTTL));
        w.Member("AccessorID"u8, AccessorID);
        w.Member("SecretID"u8, SecretID);
        WriteShared(w);
        w.Name("CreateTime"u8);
        if (CreateTime.IsZero)
        {
            w.Text("0001-01-01T00:00:00Z");
        }
        else
        {
            w.Time(CreateTime);
        }

        w.Member("ExpirationTime"u8, ExpirationTime);
        WriteIndexes(w);
        w.EndObject();
    }

    private void WriteShared(GoWriter w)
    {
        w.Member("Name"u8, Name);
        w.Member("Type"u8, Type);
        w.List("Policies"u8, Policies);
        w.List("Roles"u8, Roles);
        w.Member("Global"u8, Global);
        w.Member("Hash"u8, Hash);
    }

    private void WriteIndexes(GoWriter w)
    {
        w.Member("CreateIndex"u8, CreateIndex);
        w.Member("ModifyIndex"u8, ModifyIndex);
    }
}

/// <summary>A role of a token.</summary>
[NomadRecord("structs.ACLTokenRoleLink")]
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
