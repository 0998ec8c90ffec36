using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator;

/// <summary>The endpoints that manage named snapshots under /_emulator/snapshots.</summary>
internal static class SnapshotControl
{
    public static void MapSnapshots(this IEndpointRouteBuilder control, ClusterServices cluster)
    {
        var snapshots = cluster.Emulator.Snapshots;
        var group = control.MapGroup("/snapshots");
        group.MapGet("/", context => ControlJson.WriteAsync(context, new { Snapshots = snapshots.All.Select(Describe) }))
            .Describe(() => SnapshotDocs.List);
        group.MapGet("/{name}", context => ShowAsync(context, snapshots)).Describe(() => SnapshotDocs.Show);
        group.MapPut("/{name}", context => SaveAsync(context, snapshots)).Describe(() => SnapshotDocs.Keep);
        group.MapPost("/{name}/restore", context => RestoreAsync(context, snapshots)).Describe(() => SnapshotDocs.Restore);
        group.MapDelete("/{name}", context => RemoveAsync(context, snapshots)).Describe(() => SnapshotDocs.Remove);
    }

    private static object Describe(NamedSnapshot snapshot) => new { snapshot.Name, snapshot.State.Index };

    private static async Task ShowAsync(HttpContext context, NamedSnapshots snapshots)
    {
        if (await ControlName.OrRejectAsync(context) is not { } name)
        {
            return;
        }

        if (snapshots.Find(name).Succeeded(out var snapshot, out var error))
        {
            await StateControl.WriteAsync(context, snapshot.Export);
        }
        else
        {
            await ControlJson.RejectAsync(context, error);
        }
    }

    private static async Task SaveAsync(HttpContext context, NamedSnapshots snapshots)
    {
        if (await ControlName.OrRejectAsync(context) is not { } name || await ControlBody.ReadOrRejectAsync<NoRequest>(context) is null)
        {
            return;
        }

        if ((await snapshots.SaveAsync(name)).Succeeded(out var snapshot, out var error))
        {
            await ControlJson.WriteAsync(context, Describe(snapshot));
        }
        else
        {
            await ControlJson.RejectAsync(context, error);
        }
    }

    private static async Task RestoreAsync(HttpContext context, NamedSnapshots snapshots)
    {
        if (await ControlName.OrRejectAsync(context) is not { } name || await ControlBody.ReadOrRejectAsync<NoRequest>(context) is null)
        {
            return;
        }

        if ((await snapshots.RestoreAsync(name)).Succeeded(out var index, out var error))
        {
            await ControlJson.WriteIndexAsync(context, index);
        }
        else
        {
            await ControlJson.RejectAsync(context, error);
        }
    }

    private static async Task RemoveAsync(HttpContext context, NamedSnapshots snapshots)
    {
        if (await ControlName.OrRejectAsync(context) is not { } name)
        {
            return;
        }

        if (snapshots.Remove(name).Succeeded(out var index, out var error))
        {
            await ControlJson.WriteIndexAsync(context, index);
        }
        else
        {
            await ControlJson.RejectAsync(context, error);
        }
    }
}

/// <summary>The API document of the endpoints that manage named snapshots.</summary>
internal static class SnapshotDocs
{
    public static readonly EndpointDoc List = ControlDocs.Call(
        "List the named snapshots", "", null, ControlDocs.Response("By name.", """{"Snapshots": [{"Name": "before", "Index": 22}]}"""));

    public static readonly EndpointDoc Show = Named(
        "Export a snapshot as one document",
        "In the form of GET /_emulator/state.",
        ControlDocs.Response("The state.", new Example("""{"Index": 22, "NodePools": [], "Nodes": []}""", typeof(StateDocument))),
        ControlDocs.Secrets);

    public static readonly EndpointDoc Keep = Named(
        "Save the current state as a snapshot",
        "Includes how clients behave, and the time of a manual clock. Replaces a snapshot with the same name. "
            + "Snapshots survive resets, and are lost when the server stops.",
        ControlDocs.Response("Saved.", """{"Name": "before", "Index": 22}"""));

    public static readonly EndpointDoc Restore = Named(
        "Restore a snapshot",
        "Blocking queries return if the restored index is above theirs, and otherwise wait on, as on a real server. "
            + "A manual clock returns to the time of the snapshot.",
        ControlDocs.Index("Done."));

    public static readonly EndpointDoc Remove = Named(
        "Delete a snapshot", "", ControlDocs.Index("Deleted. The cluster's state does not change."));

    private static EndpointDoc Named(string summary, string description, ResponseDoc done, params ParameterDoc[] more)
    {
        var doc = ControlDocs.Named(
            summary, description, "The snapshot's name.", "before", done, "The snapshot 'x' does not exist. There are no snapshots.");
        return doc with { Parameters = [.. doc.Parameters, .. more] };
    }
}
