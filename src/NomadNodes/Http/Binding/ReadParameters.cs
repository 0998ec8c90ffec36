using Microsoft.AspNetCore.Http;
using NomadNodes.Errors;
using NomadNodes.Model;

namespace NomadNodes.Http;

/// <summary>The common parameters of reads, from the query and the headers. All requests without parameters share one instance.</summary>
internal sealed class ReadParameters
{
    private static readonly ReadParameters None = new() { Token = "" };

    private ReadParameters()
    {
    }

    /// <summary>Gets the region, or an empty string for the server's region.</summary>
    internal string Region { get; private init; } = "";

    /// <summary>Gets the secret of the token, or an empty string for an anonymous request.</summary>
    internal required string Token { get; init; }

    internal bool Stale { get; private init; }

    internal string Prefix { get; private init; } = "";

    internal string Namespace { get; private init; } = WriteParameters.DefaultNamespace;

    /// <summary>Gets the page size. 0 means one page with all elements, and a negative number an empty page.</summary>
    internal int PerPage { get; private init; }

    internal string NextToken { get; private init; } = "";

    internal string Filter { get; private init; } = "";

    internal bool Reverse { get; private init; }

    /// <summary>Gets the wait time in nanoseconds. 0 and negative values stand for the default.</summary>
    internal long Wait { get; private init; }

    /// <summary>Gets the index to wait for. A value greater than 0 waits for newer data.</summary>
    internal ulong Index { get; private init; }

    /// <summary>Gets the query, for parameters that only some endpoints have.</summary>
    internal GoQuery Query { get; private init; }

    /// <summary>
    /// Reads the parameters. Nomad: if several are malformed, the error refers to the first one in the order stale, per_page, wait, index.
    /// </summary>
    internal static Outcome<ReadParameters> Bind(HttpContext context)
    {
        var query = GoQuery.Parse(RawTarget.Of(context));
        var token = RequestToken.Of(context.Request);
        if (query.IsEmpty)
        {
            return token.Length == 0 ? None : new ReadParameters { Token = token };
        }

        if (!TryStale(query, out var stale) && !OlderRequest.ContinuesAfterBadStale(context))
        {
            return RequestErrors.InvalidStale;
        }

        var perPage = 0;
        if (query.Get("per_page") is { Length: > 0 } size && !GoInt.TryParseInt32(size, out perPage))
        {
            if (!OlderRequest.VersionOf(context).Has(VersionRules.BadPerPageIsIgnored))
            {
                return RequestErrors.InvalidPerPage;
            }

            perPage = 0;
        }

        var wait = 0L;
        if (query.Get("wait") is { Length: > 0 } span && !GoDuration.TryParse(span, out wait, out _))
        {
            return RequestErrors.InvalidWaitTime;
        }

        var index = 0UL;
        if (query.Get("index") is { Length: > 0 } last && !GoInt.TryParseUint(last, out index, out _))
        {
            return RequestErrors.InvalidIndex;
        }

        return new ReadParameters
        {
            Region = query.Get("region"),
            Token = token,
            Stale = stale,
            Prefix = query.Get("prefix"),
            Namespace = WriteParameters.NamespaceOf(query),
            PerPage = perPage,
            NextToken = query.Get("next_token"),
            Filter = query.Get("filter"),
            Reverse = query.Get("reverse") == "true",
            Wait = wait,
            Index = index,
            Query = query,
        };
    }

    /// <summary>Gets what an endpoint can still read of a request with a malformed parameter.</summary>
    internal static ReadParameters OnlyQueryOf(HttpContext context) => new() { Token = "", Query = GoQuery.Parse(RawTarget.Of(context)) };

    internal static bool TryStale(in GoQuery query, out bool stale)
    {
        stale = query.Has("stale");
        return !stale || query.Get("stale") is not { Length: > 0 } text || GoBool.TryParse(text, out stale, out _);
    }
}
