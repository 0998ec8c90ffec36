namespace NomadNodes.Model;

/// <summary>A one-time token, which can be exchanged for an ACL token once. Browsers receive it in place of the secret.</summary>
[NomadRecord("structs.OneTimeToken")]
internal sealed partial record OneTimeToken
{
    public string OneTimeSecretID { get; init => field = value ?? ""; } = "";

    /// <summary>Gets the accessor ID of the ACL token.</summary>
    public string AccessorID { get; init => field = value ?? ""; } = "";

    public Timestamp ExpiresAt { get; init; }

    public ulong CreateIndex { get; init; }

    public ulong ModifyIndex { get; init; }
}

/// <summary>The body of PUT /v1/acl/token/onetime/exchange.</summary>
internal sealed class OneTimeTokenExchangeRequest
{
    public static readonly GoObject<OneTimeTokenExchangeRequest> Form =
        new GoObject<OneTimeTokenExchangeRequest>("structs.OneTimeTokenExchangeRequest")
            .String("OneTimeSecretID", (r, v) => r.OneTimeSecretID = v);

    public string OneTimeSecretID { get; private set; } = "";
}
