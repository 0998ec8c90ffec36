using Microsoft.AspNetCore.Http;
using NomadNodes.Http;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>Decides which requests of clients the condition of the server concerns, and has what they need of their cluster.</summary>
internal sealed class ClientCalls(
    CurrentCondition condition,
    StateStore store,
    ServerSet servers,
    SimulatedClock clock,
    HeldRequests held,
    OpenWatches watches,
    RequestCounters counters,
    ServerSettings settings)
{
    public CurrentCondition Condition => condition;

    public StateStore Store => store;

    public ServerSet Servers => servers;

    public HeldRequests Held => held;

    public OpenWatches Watches => watches;

    public RequestCounters Counters => counters;

    public bool LimitsConnections { get; } = settings.Http.MaxConnectionsPerClient > 0;

    /// <summary>
    /// Returns null for a request that ends at once on a server in good health. Call it before the journal shows the request, because a
    /// test can then change the condition or advance the clock.
    /// </summary>
    /// <param name="target">The raw request target.</param>
    /// <param name="fault">The fault rule that applies, or null.</param>
    public ClientCall? Begin(HttpContext context, string target, AppliedFault? fault) =>
        ReferenceEquals(condition.Value, ServerCondition.Healthy) && fault?.Rule.NoLeader is not true && !MayWait(target)
            ? null
            : new ClientCall(this, context, GoQuery.Parse(target), fault, TimeSpan.FromTicks(clock.GetCaughtUpTimestamp()));

    private static bool MayWait(string target) =>
        RawTarget.Query(target).Contains("index=", StringComparison.Ordinal) || RawTarget.Path(target) is LeaderRoutes.EventStream;
}
