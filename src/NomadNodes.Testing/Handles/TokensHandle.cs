using System.Text.Json.Nodes;
using NomadNodes.Testing.Builders;
using NomadNodes.Testing.Control;
using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Handles;

/// <summary>Manages ACL tokens and policies. ACLs must be enabled on the server.</summary>
public sealed class TokensHandle
{
    private readonly ServerLink _link;

    internal TokensHandle(ServerLink link) => _link = link;

    /// <summary>Creates a token, and before it the policies that the builder defines.</summary>
    public async Task<NomadToken> CreateAsync(Action<TokenBuilder> build, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(build);
        var token = new TokenBuilder();
        build(token);
        await _link.CheckSpellingAsync("Token", token.HasRawMembers ? token.ToJson() : null, cancellationToken);
        foreach (var (name, rules) in token.Rules)
        {
            await PutPolicyAsync(name, rules, cancellationToken);
        }

        return await _link.PutAsync<NomadToken>("/v1/acl/token", token.ToJson(), cancellationToken);
    }

    /// <summary>Gets the token with an accessor ID, or null if it does not exist.</summary>
    public Task<NomadToken?> FindOrNullAsync(string accessor, CancellationToken cancellationToken = default) =>
        _link.FindOrNullAsync<NomadToken>(PathOf(accessor), cancellationToken);

    /// <summary>Removes a token.</summary>
    public Task RemoveAsync(string accessor, CancellationToken cancellationToken = default) =>
        _link.SendAsync(HttpMethod.Delete, PathOf(accessor), null, cancellationToken);

    /// <summary>Creates a policy, or replaces the policy with the same name.</summary>
    /// <param name="name">The name of the policy. The policy <c>anonymous</c> applies to requests without a token.</param>
    /// <param name="rules">The rules as HCL or JSON, such as <c>node { policy = "read" }</c>.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    public Task PutPolicyAsync(string name, string rules, CancellationToken cancellationToken = default) =>
        _link.SendAsync(
            HttpMethod.Put,
            $"/v1/acl/policy/{LinkPath.Segment(name)}",
            new JsonObject { ["Name"] = name, ["Rules"] = rules },
            cancellationToken);

    private static string PathOf(string accessor) => $"/v1/acl/token/{LinkPath.Segment(accessor)}";
}
