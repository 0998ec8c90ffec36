using NomadNodes.Model;

namespace NomadNodes.Agent;

/// <summary>Reports the health of the agent's roles. Nomad: the order of the members depends on whether all roles are healthy.</summary>
internal static class AgentHealth
{
    private const string Client = "client";
    private const string Server = "server";

    /// <param name="types">The requested roles, or null for the roles of the agent. Unknown roles are ignored.</param>
    /// <param name="hasClient">Whether the agent is also a client.</param>
    /// <param name="isHealthy">Whether all requested roles are healthy.</param>
    /// <param name="checkServer">Returns why the server has no leader, or null. It is called only if that role is requested.</param>
    public static byte[] Report(IReadOnlyList<string>? types, bool hasClient, out bool isHealthy, Func<string?>? checkServer = null)
    {
        var roles = new[] { Client, Server }.Where(role => types?.Contains(role) ?? (role == Server || hasClient)).ToList();
        var trouble = roles.Contains(Server) ? checkServer?.Invoke() : null;
        var healthy = isHealthy = trouble is null && (hasClient || !roles.Contains(Client));
        return WireBytes.Of(roles, (w, roles) =>
        {
            w.BeginObject();
            foreach (var role in roles)
            {
                w.Name(role);
                Write(w, role == Server ? trouble ?? "ok" : hasClient ? "ok" : "client not enabled", healthy);
            }

            w.EndObject();
        });
    }

    /// <summary>Reports on an agent that is only a client.</summary>
    public static byte[] ReportOfClient(IReadOnlyList<string>? types, out bool isHealthy) =>
        Report(types ?? [Client], hasClient: true, out isHealthy, static () => "server not enabled");

    private static void Write(GoWriter w, string message, bool messageFirst)
    {
        w.BeginObject();
        if (messageFirst)
        {
            w.Member("message"u8, message);
        }

        w.Member("ok"u8, message == "ok");
        if (!messageFirst)
        {
            w.Member("message"u8, message);
        }

        w.EndObject();
    }
}
