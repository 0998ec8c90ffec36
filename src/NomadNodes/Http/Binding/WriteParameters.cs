using Microsoft.AspNetCore.Http;

namespace NomadNodes.Http;

/// <summary>
/// The common parameters of writes, from the query and the headers. None of them can be malformed. All requests without parameters share
/// one instance.
/// </summary>
internal sealed class WriteParameters
{
    internal const string DefaultNamespace = "default";

    private static readonly WriteParameters None = new() { Token = "" };

    private WriteParameters()
    {
    }

    /// <summary>Gets the region, or an empty string for the server's region.</summary>
    internal string Region { get; private init; } = "";

    internal string Namespace { get; private init; } = DefaultNamespace;

    /// <summary>Gets the secret of the token, or an empty string for an anonymous request.</summary>
    internal required string Token { get; init; }

    internal string IdempotencyToken { get; private init; } = "";

    /// <summary>Gets the query, for parameters that only some endpoints have.</summary>
    internal GoQuery Query { get; private init; }

    internal static WriteParameters Bind(HttpContext context)
    {
        var query = GoQuery.Parse(RawTarget.Of(context));
        var token = RequestToken.Of(context.Request);
        if (query.IsEmpty)
        {
            return token.Length == 0 ? None : new WriteParameters { Token = token };
        }

        return new WriteParameters
        {
            Region = query.Get("region"),
            Namespace = NamespaceOf(query),
            Token = token,
            IdempotencyToken = query.Get("idempotency_token"),
            Query = query,
        };
    }

    internal static string NamespaceOf(in GoQuery query) => query.Get("namespace") is { Length: > 0 } name ? name : DefaultNamespace;
}
