using Microsoft.AspNetCore.Http;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Requests;

/// <summary>Which of three real servers responds to a request.</summary>
internal enum Responder
{
    Leader,

    /// <summary>The server that was asked, from its own copy of the state: a stale read.</summary>
    OwnCopy,

    /// <summary>The server that was asked, from its own copy of the state, until the client leaves.</summary>
    EventStream,

    /// <summary>The server that was asked, or the client of a node.</summary>
    Agent,
}

/// <summary>
/// The table from which <see cref="ClassifiedRequest"/> is computed: which requests read, and which need the leader. Errors that come
/// before the check of the region, such as an unknown path or a malformed body, never need it.
/// </summary>
internal static class LeaderRoutes
{
    public const string Health = "/v1/agent/health";

    private const string EventStream = "/v1/event/stream";

    public static Responder ResponderOf(ReadOnlySpan<char> path, bool isRead, in GoQuery query) => path switch
    {
        EventStream => Responder.EventStream,
        // Nomad: only the leader knows the health of the servers, so stale is ignored.
        "/v1/operator/autopilot/health" => Responder.Leader,
        "/v1/regions" or "/v1/metrics" or "/v1/jobs/parse" or "/v1/operator/license" => Responder.Agent,
        not Health when path.StartsWith("/v1/agent/") || path.StartsWith("/v1/client/") => Responder.Agent,
        _ => isRead && IsStale(query) ? Responder.OwnCopy : Responder.Leader,
    };

    /// <summary>Nomad: searches and the statuses of selected jobs are reads with a body.</summary>
    public static bool IsRead(string method, ReadOnlySpan<char> path) =>
        HttpMethods.IsGet(method) || HttpMethods.IsHead(method) || path is "/v1/search" or "/v1/search/fuzzy" or "/v1/jobs/statuses";

    /// <summary>Plans and validations have the method of writes, but cannot change the state.</summary>
    public static bool IsDryRun(ReadOnlySpan<char> path) =>
        path is "/v1/validate/job" or "/v1/jobs/parse" || (path.StartsWith("/v1/job/") && path["/v1/job/".Length..].EndsWith("/plan"));

    public static bool IsStream(ReadOnlySpan<char> path) => path is EventStream or "/v1/agent/monitor";

    private static bool IsStale(in GoQuery query) => ReadParameters.TryStale(query, out var stale) && stale;
}
