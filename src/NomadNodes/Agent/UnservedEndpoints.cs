using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Errors;
using NomadNodes.Http;
using static NomadNodes.Http.NomadMethods;

namespace NomadNodes.Agent;

/// <summary>
/// The paths of a real server that this server does not implement. They return 501, because a client would take a 404 for Nomad's own.
/// </summary>
internal static class UnservedEndpoints
{
    private const string CsiVolumes = "CSI volumes";
    private const string HostVolumes = "dynamic host volumes";
    private const string Exec = "running commands in tasks";
    private const string Login = "logging in with an auth method";
    private const string Gossip = "the gossip keyring";
    private const string RootKeys = "rotating and deleting root keys";

    private static readonly string[] PutOrDelete = [HttpMethods.Put, HttpMethods.Delete];
    private static readonly string[] Writes = [.. PutOrPost, HttpMethods.Delete];

    // The methods are those that a real server accepts and no other endpoint serves. Null stands for all.
    private static readonly (string Path, string[]? Methods, string Feature)[] Missing =
    [
        ("/job/{id}/action", null, Exec),
        ("/client/allocation/{id}/exec", null, Exec),
        ("/client/allocation/{id}/restart", null, "restarting tasks"),
        ("/client/allocation/{id}/signal", PutOrPost, "sending signals to tasks"),
        ("/client/allocation/{id}/pause", [HttpMethods.Get, .. PutOrPost], "pausing tasks"),
        ("/client/allocation/{id}/gc", null, "collecting single allocations on clients"),
        ("/client/allocation/{id}/snapshot", null, "snapshots of allocations"),
        ("/volumes", PutOrPost, CsiVolumes),
        ("/volumes/snapshot", Writes, CsiVolumes),
        ("/volume/csi/{id}", PutOrDelete, CsiVolumes),
        ("/volume/host/{id}", Writes, HostVolumes),
        ("/volumes/claim/{id}", [HttpMethods.Delete], HostVolumes),
        ("/acl/login", PutOrPost, Login),
        ("/acl/oidc/auth-url", PutOrPost, Login),
        ("/acl/oidc/complete-auth", PutOrPost, Login),
        ("/agent/keyring/list", null, Gossip),
        ("/agent/keyring/install", null, Gossip),
        ("/agent/keyring/use", null, Gossip),
        ("/agent/keyring/remove", null, Gossip),
        ("/agent/monitor/export", null, "exporting logs"),
        ("/operator/snapshot", [HttpMethods.Get, .. PutOrPost], "Raft snapshots"),
        ("/operator/raft/transfer-leadership", PutOrPost, "transferring the leadership"),
        ("/operator/keyring/rotate", PutOrPost, RootKeys),
        ("/operator/keyring/key/{id}", [HttpMethods.Delete], RootKeys),
        ("/operator/upgrade-check/vault-workload-identity", [HttpMethods.Get], "upgrade checks"),
    ];

    // Clients ask for these paths, but a real server does not have them. Without a route, they would be taken for an ID and not be counted.
    private static readonly string[] Absent = ["/allocation/{id}/pause", "/deployment/cancel/{id}"];

    public static void MapUnserved(this RouteGroupBuilder v1)
    {
        foreach (var (path, methods, feature) in Missing)
        {
            v1.Map(path, Response (HttpContext context, RequestCounters counters) =>
                methods?.Contains(context.Request.Method) == false ? RequestErrors.InvalidMethod : counters.Refuse(context, feature));
        }

        foreach (var path in Absent)
        {
            v1.Map(path, NotFound);
        }
    }

    private static Response NotFound(HttpContext context, RequestCounters counters)
    {
        counters.CountUnknown(context);
        return Response.NoSuchPath;
    }
}
