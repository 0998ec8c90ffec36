using NomadNodes.Model;

namespace NomadNodes.Acl;

/// <summary>The body of PUT /v1/acl/bootstrap, which is optional.</summary>
internal sealed class ACLBootstrapRequest
{
    public static readonly GoObject<ACLBootstrapRequest> Form = new GoObject<ACLBootstrapRequest>("structs.ACLTokenBootstrapRequest")
        .String("BootstrapSecret", (r, v) => r.BootstrapSecret = v);

    /// <summary>Gets or sets the secret of the new token. If it is empty, the secret is generated.</summary>
    public string BootstrapSecret { get; set; } = "";
}
