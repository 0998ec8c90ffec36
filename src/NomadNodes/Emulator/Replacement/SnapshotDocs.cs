using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator;

/// <summary>The API document of the endpoints that manage named snapshots.</summary>
internal static class SnapshotDocs
{
    public static readonly EndpointDoc List = ControlDocs.Call(
        "List the named snapshots",
        "",
        null,
        ControlDocs.Response(
            "By name. AfterRestore is the time to which a restore would set the clock. It is missing if the clock would go on.",
            """{"Snapshots": [{"Name": "before", "Index": 22, "AfterRestore": "2026-01-01T00:00:00+00:00"}]}"""));

    public static readonly EndpointDoc Show = Named(
        "Export a snapshot as one document",
        "In the form of GET /_emulator/state.",
        ControlDocs.Response("The state.", new Example("""{"Index": 22, "NodePools": [], "Nodes": []}""", typeof(StateDocument))),
        ControlDocs.Secrets);

    public static readonly EndpointDoc Keep = Named(
        "Save the current state as a snapshot",
        "Includes how clients behave, and the time of a manual clock. Replaces a snapshot with the same name. "
            + "Snapshots survive resets, and are lost when the server stops.",
        ControlDocs.Response("Saved.", """{"Name": "before", "Index": 22}""")) with
    {
        Details = """
            A name has up to 128 letters, digits, dots, hyphens and underscores. The setting `Control:MaxSnapshots` limits the number of
            snapshots.
            """,
    };

    public static readonly EndpointDoc Restore = Named(
        "Restore a snapshot",
        "Blocking queries return if the restored index is above theirs, and otherwise wait on, as on a real server. "
            + "A manual clock returns to the time of the snapshot.",
        ControlDocs.Index("Done.")) with
    {
        Body = new BodyDoc(
            "Optional. With AsNomad, the next write gets an index above every earlier one, and the clock and the clients go on.",
            new Example("""{"AsNomad": false}""", typeof(RestoreRequest)),
            Required: false),
        Details = """
            * The state returns with its indexes, the behaviour of agents, the options of the cluster, and the time that was left of each
              boot.
            * A running clock continues. Silence then counts from the restore, and deadlines can be over.
            * With `AsNomad`, only the stored state returns, with the indexes of its objects and lists. The next write wakes blocking
              queries.
            * A restore does not change which seed a reset uses.
            * With a `Simulation:Seed`, the same calls after a restore generate the same IDs, and never one that the state already has.
            """,
    };

    public static readonly EndpointDoc Remove = Named(
        "Delete a snapshot", "", ControlDocs.Index("Deleted. The cluster's state does not change."));

    private static EndpointDoc Named(string summary, string description, ResponseDoc done, params ParameterDoc[] more)
    {
        var doc = ControlDocs.Named(
            summary, description, "The snapshot's name.", "before", done, "The snapshot 'x' does not exist. There are no snapshots.");
        return doc with { Parameters = [.. doc.Parameters, .. more] };
    }
}
