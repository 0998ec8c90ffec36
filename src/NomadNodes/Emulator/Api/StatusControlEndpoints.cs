using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Clock;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Api;

/// <summary>The endpoints that describe the server and its health.</summary>
internal static class StatusControlEndpoints
{
    private static readonly string[] Links =
    [
        "/v1/nodes", "/_emulator/health", "/_emulator/reset", "/_emulator/state",
        "/_emulator/nodes", "/_emulator/clock", "/_emulator/faults", "/_emulator/requests",
    ];

    public static void MapServerStatus(this RouteGroupBuilder control)
    {
        control.MapGet("", Show).Describe(() => StatusControlDocs.Status);
        control.MapGet("/health", CheckHealthAsync).Describe(() => StatusControlDocs.Health);
    }

    private static ControlResult<ServerStatus> Show(
        StateStore store, CurrentMode current, SimulatedClock clock, WaitTime waits, ClusterLifetime lifetime, RequestCounters counters)
    {
        var (state, mode) = (store.Current, current.Value);
        return new ServerStatus(
            ProductVersion.Text,
            mode.Version.Text,
            mode.Edition.ToString().ToLowerInvariant(),
            mode.Simulation.ToString().ToLowerInvariant(),
            mode.Acl,
            state.Index,
            new StateCounts(state.Nodes.Count, state.NodePools.Count),
            ClockView.Of(clock, waits),
            $"{(clock.GetUtcNow() - lifetime.StartedAt).TotalSeconds:0.0}s",
            new RequestCounts(counters.Requests, counters.Unknown.ToDictionary()),
            Links);
    }

    private static async Task<JsonHttpResult<Health>> CheckHealthAsync(StateStore store, SimulationLoop simulation, FailedParts parts)
    {
        string[] errors = [.. new[] { await store.FindWriteFailureAsync() }.OfType<string>(), .. simulation.Failures, .. parts.Reasons];
        return TypedResults.Json(
            errors.Length == 0 ? new Health("ok", null) : new Health("failing", errors),
            ControlJson.Options,
            "application/json",
            errors.Length == 0 ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable);
    }
}

internal sealed record ServerStatus(
    string Version,
    string NomadVersion,
    string Edition,
    string Simulation,
    bool Acl,
    ulong Index,
    StateCounts Counts,
    ClockView Clock,
    string Uptime,
    RequestCounts Requests,
    IReadOnlyList<string> Links);

internal sealed record StateCounts(int Nodes, int NodePools);

internal sealed record RequestCounts(long Count, IReadOnlyDictionary<string, long> Unknown);

internal sealed record Health(
    string Status, [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyList<string>? Errors);
