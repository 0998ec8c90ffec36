using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Seeding;
using NomadNodes.Http;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Replacements;

/// <summary>The endpoints that manage named snapshots.</summary>
internal static class SnapshotControlEndpoints
{
    public static void MapSnapshots(this RouteGroupBuilder control)
    {
        var snapshots = control.MapGroup("/snapshots");
        snapshots.MapGet("", List).Describe(() => SnapshotDocs.List);
        snapshots.MapGet("/{name}", Show).Describe(() => SnapshotDocs.Show);
        snapshots.MapPut("/{name}", SaveAsync).Describe(() => SnapshotDocs.Keep);
        snapshots.MapPost("/{name}/restore", RestoreAsync).Describe(() => SnapshotDocs.Restore);
        snapshots.MapDelete("/{name}", Remove).Describe(() => SnapshotDocs.Remove);
    }

    private static ControlResult<SnapshotList> List(NamedSnapshots snapshots, SimulatedClock clock) => new SnapshotList(
        snapshots.All.Select(snapshot => new ListedSnapshot(snapshot.Name, snapshot.State.Index, clock.TimeAfterRestore(snapshot.Parts))));

    private static IResult Show(SnapshotPath path, HttpRequest request, NamedSnapshots snapshots) =>
        snapshots.Find(path.Name).Succeeded(out var snapshot, out var error)
            ? StateControlEndpoints.Export(request.Query, snapshot.State)
            : new ControlError(error);

    private static async Task<ControlResult<SnapshotView>> SaveAsync(
        SnapshotPath path, ControlBody<NoRequest> _, NamedSnapshots snapshots, StateReplacer replacer) =>
        snapshots.Add(await replacer.CaptureAsync(path.Name)).ToResult(SnapshotView.Of);

    private static async Task<ControlResult<IndexResponse>> RestoreAsync(
        SnapshotPath path, ControlBody body, NamedSnapshots snapshots, StateReplacer replacer, ClockLag lag)
    {
        if (ControlBody.ParseObject<RestoreRequest>(body.Bytes, body.Errors) is not { } request || body.Errors.Count > 0)
        {
            return new ControlError(body.Errors);
        }

        if (!snapshots.Find(path.Name).Succeeded(out var snapshot, out var error))
        {
            return error;
        }

        var index = await (request.AsNomad ? replacer.RestoreAsNomadAsync(snapshot) : replacer.RestoreAsync(snapshot));
        lag.Warn(body.Errors);
        return new IndexResponse(index);
    }

    private static ControlResult<IndexResponse> Remove(SnapshotPath path, NamedSnapshots snapshots, StateStore store) =>
        snapshots.Remove(path.Name) is { } error ? error : new IndexResponse(store.Current.Index);
}

/// <summary>The body of POST /_emulator/snapshots/:name/restore, which can be missing.</summary>
internal sealed class RestoreRequest
{
    public bool AsNomad { get; set; }
}

internal sealed record SnapshotList(IEnumerable<ListedSnapshot> Snapshots);

internal sealed record ListedSnapshot(
    string Name, ulong Index, [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] DateTimeOffset? AfterRestore);

internal sealed record SnapshotView(string Name, ulong Index)
{
    public static SnapshotView Of(NamedSnapshot snapshot) => new(snapshot.Name, snapshot.State.Index);
}
