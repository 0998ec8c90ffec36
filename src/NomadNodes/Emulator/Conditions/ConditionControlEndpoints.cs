using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Faults;
using NomadNodes.Http;
using NomadNodes.State;

namespace NomadNodes.Emulator.Conditions;

/// <summary>The endpoints that put the server in trouble.</summary>
internal static class ConditionControlEndpoints
{
    public static void MapCondition(this RouteGroupBuilder control)
    {
        control.MapGet("/condition", Show).Describe(() => ConditionDocs.Show);
        control.MapPut("/condition", SetAsync).Describe(() => ConditionDocs.Set);
        control.MapPost("/election", ElectAsync).Describe(() => ConditionDocs.Elect);
    }

    private static ControlResult<ConditionView> Show(ConditionChanges condition) => condition.View;

    private static async Task<ControlResult<ConditionView>> SetAsync(ControlBody<ConditionRequest> body, ConditionChanges condition) =>
        await condition.SetAsync(body.Value);

    private static async Task<ControlResult<ConditionView>> ElectAsync(ControlBody<NoRequest> _, ConditionChanges condition) =>
        (await condition.ElectAsync()).ToResult(view => view);
}

/// <param name="Election">Whether an election is in progress.</param>
internal sealed record ConditionView(bool Follower, bool Lagging, bool NoQuorum, bool Gradual, bool Election)
{
    public static ConditionView Of(ServerCondition condition, TimeSpan now) => new(
        condition.IsFollower,
        condition.LaggingSince is not null,
        condition.Loss is not null,
        condition.Loss?.Noticed > condition.Loss?.Start,
        condition.IsElectingAt(now));
}
