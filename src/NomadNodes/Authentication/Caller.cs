using NomadNodes.Model;

namespace NomadNodes.Authentication;

/// <summary>The authenticated sender of a request.</summary>
/// <param name="Permissions">The permissions of the caller.</param>
/// <param name="Identity">
/// The name of the caller in stored records: <c>token:</c> with the accessor ID, or <c>client:</c> with the ID of the node. It is empty for
/// a request without a token.
/// </param>
/// <param name="Token">The token or a placeholder token, or null for a node.</param>
/// <param name="Node">The node whose secret was sent, or null for a token.</param>
internal sealed record Caller(Permissions Permissions, string Identity, ACLToken? Token, Node? Node = null)
{
    /// <summary>Gets the caller of all requests if ACLs are disabled.</summary>
    public static Caller Unrestricted { get; } = new(Permissions.Management, DrainMetadata.AccessorWithoutAcls, ACLToken.Disabled);

    public bool IsManagement => Permissions.IsManagement;

    public bool IsAnonymous => ReferenceEquals(Token, ACLToken.Anonymous);

    /// <summary>Gets the accessor ID of the token, which jobs store. It is empty if the request has no stored token.</summary>
    public string TokenId => Token is { SecretID.Length: > 0 } token ? token.AccessorID : "";

    public static Caller Of(ACLToken token, Permissions permissions) =>
        new(permissions, ReferenceEquals(token, ACLToken.Anonymous) ? "" : "token:" + token.AccessorID, token);

    public static Caller Of(Node node) => new(Permissions.OfNode, "client:" + node.ID, null, node);
}
