using NomadNodes.Emulator.Binding;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Replacements;

/// <summary>The API document of the endpoints that manage named snapshots.</summary>
internal static class SnapshotDocs
{
    public static readonly EndpointDoc List = ControlDocs.Call(
        "List the named snapshots",
        "",
        null,
        ControlDocs.Response(
            "The snapshots, sorted by name. AfterRestore is the time to which a restore would set the clock. It is missing if the clock "
                + "would continue.",
            """{"Snapshots": [{"Name": "before", "Index": 22, "AfterRestore": "2026-01-01T00:00:00+00:00"}]}"""));

    public static readonly EndpointDoc Show = Named(
        "Export a snapshot as one document",
        "The document has the same form as the response of `GET /_emulator/state`.",
        ControlDocs.Response("The state.", new Example("""{"Index": 22, "NodePools": [], "Nodes": []}""", typeof(StateDocument))),
        ControlDocs.Secrets);

    public static readonly EndpointDoc Keep = Named(
        "Save the current state as a snapshot",
        "A [snapshot](control-api.md#snapshots) also contains the behaviour of agents, and the time of a manual clock. It replaces a "
            + "snapshot with the same name. Snapshots survive resets, and are lost when the server stops.",
        ControlDocs.Response("The snapshot was saved.", """{"Name": "before", "Index": 22}""")) with
    {
        Details = """
            A name has up to 128 letters, digits, dots, hyphens and underscores. The setting `Control:MaxSnapshots` limits the number of
            snapshots.
            """,
    };

    public static readonly EndpointDoc Restore = Named(
        "Restore a snapshot",
        "The cluster returns to the saved state with its indexes, and a manual clock returns to the time of the snapshot. A blocking query "
            + "returns if the restored index is above its own. Otherwise, it continues to wait, as on a real server. See "
            + "[what survives a restore](control-api.md#what-survives-which-call).",
        ControlDocs.Index("Done.")) with
    {
        Body = new BodyDoc(
            "The body is optional. With AsNomad, the restore acts like nomad operator snapshot restore.",
            new Example("""{"AsNomad": false}""", typeof(RestoreRequest)),
            Required: false),
        Details = """
            * A machine that was booting continues with the time that was left of its boot.
            * A running clock continues. The time without heartbeats then counts from the restore, and a restored deadline can already have
              passed. If a restored drain or deployment begins after the clock's time, `Warnings` reports that.
            * With `AsNomad`, the server restores only the stored state, with the indexes of its objects and lists. The clock and the agents
              continue. The next write gets an index above all earlier ones, and wakes blocking queries.
            * A restore does not change which seed a reset uses.
            * With a `Simulation:Seed`, the same calls after a restore generate the same IDs. They never generate an ID that the state
              already has.
            """,
    };

    public static readonly EndpointDoc Remove = Named(
        "Delete a snapshot", "", ControlDocs.Index("The snapshot was deleted. The cluster's state does not change."));

    private static EndpointDoc Named(string summary, string description, ResponseDoc done, params ParameterDoc[] more)
    {
        var doc = ControlDocs.Named(
            summary, description, "The snapshot's name.", "before", done, "The snapshot 'x' does not exist. There are no snapshots.");
        return doc with { Parameters = [.. doc.Parameters, .. more] };
    }
}
