using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Faults;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Conditions;

/// <summary>The API document of the endpoints that simulate an outage of the server.</summary>
internal static class ConditionDocs
{
    private static readonly ResponseDoc Current = ControlDocs.Response(
        "The condition. Election is true while an election is in progress.",
        """{"Follower": true, "Lagging": false, "NoQuorum": false, "Gradual": false, "Election": false}""");

    public static readonly EndpointDoc Show = ControlDocs.Call("Show the server's condition", "", null, Current);

    public static readonly EndpointDoc Set = ControlDocs.Call(
        "Set the server's condition",
        "A condition [simulates an outage](inject-faults.md#simulate-an-outage) of the server. To clear the condition, send an empty "
            + "object or reset the cluster.",
        new BodyDoc(
            "A boolean that you omit is false.", new Example("""{"Follower": true, "Lagging": true}""", typeof(ConditionRequest))),
        Current,
        "Gradual: says how the quorum is lost. Set NoQuorum, too.") with
    {
        Details = """
            * [`Follower`](inject-faults.md#follower) makes this server one of three, and not the leader.
            * [`Lagging`](inject-faults.md#lagging) keeps stale reads and event streams at the current state.
            * [`NoQuorum`](inject-faults.md#no-quorum) simulates that the other two servers have failed. Requests that need the leader fail
              after 5s on the cluster's clock. Without `Follower`, this server was the leader, and such requests fail in the same way even
              if they have no valid token.
            * `Gradual` makes the server notice the loss of the quorum as late as a real server does.
            * `For` clears the condition after this span on the cluster's clock, up to 8760h. Each call cancels the `For` of earlier calls.

            If a field is already set, its effect continues: `Lagging` keeps its start time, and `Follower` keeps its leader. After an
            election, a condition without `Follower` makes this server the leader again.

            A restore or an import keeps the condition, so `Lagging` still shows the earlier state.
            """,
    };

    public static readonly EndpointDoc Elect = new("Start a leader election")
    {
        Description = "The leader fails, and the cluster [elects another one](inject-faults.md#an-election). Requests that need the leader "
            + "fail for 2s on the cluster's clock, and then wait until 3.5s have passed. Afterwards, this server is a follower. The call "
            + "returns when the election starts.",
        Responses =
        [
            Current,
            ControlDocs.Error(409, "The cluster has no leader that could fail", ConditionErrors.ElectionWithoutQuorum.Text),
            ControlDocs.Rejected,
        ],
        Details = """
            The call returns 409 if the cluster has no quorum, or if an election is in progress.
            """,
    };
}
