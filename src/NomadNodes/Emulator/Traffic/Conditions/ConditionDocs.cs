using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The API document of the endpoints that put the server in trouble.</summary>
internal static class ConditionDocs
{
    private static readonly ResponseDoc Current = ControlDocs.Response(
        "The condition. Election is true while one is in progress.",
        """{"Follower": true, "Lagging": false, "NoQuorum": false, "Gradual": false, "Election": false}""");

    public static readonly EndpointDoc Show = ControlDocs.Call("Show the server's condition", "", null, Current);

    public static readonly EndpointDoc Set = ControlDocs.Call(
        "Set the server's condition",
        "Follower: the server is one of three, and not the leader. Lagging: stale reads and event streams stay at the present state. "
            + "NoQuorum: requests that need the leader fail after 5s on the cluster's clock; with Gradual, the server notices the loss "
            + "as late as a real one. An empty object or a reset clears the condition.",
        new BodyDoc(
            "Members that are left out are false.", new Example("""{"Follower": true, "Lagging": true}""", typeof(ConditionRequest))),
        Current,
        "Gradual: says how the quorum is lost. Set NoQuorum, too.") with
    {
        Details = """
            * `NoQuorum` means that the two other servers have ended. Without `Follower`, this server was the leader. Requests that need the
              leader then fail also without a valid token.
            * A member that is already set continues: `Lagging` keeps its moment, and `Follower` its leader. After an election, a condition
              without `Follower` makes this server the leader again.
            * `For` ends the condition after a span on the cluster's clock, of at most 8760h. Each call cancels the ends of earlier ones.
            * A restore or an import keeps the condition, so `Lagging` still shows the earlier state.
            """,
    };

    public static readonly EndpointDoc Elect = new("End the leader and elect another one")
    {
        Description = "Requests that need the leader fail for 2s and are held until 3.5s, on the cluster's clock. "
            + "The server is a follower afterwards. The call returns at the start of the election.",
        Responses =
        [
            Current,
            new ResponseDoc(
                409,
                "There is no leader that could end",
                ResponseDoc.Json,
                new Example($$"""{"Errors": ["{{ConditionErrors.ElectionWithoutQuorum.Text}}"]}""", typeof(ErrorsResponse))),
            ControlDocs.Rejected,
        ],
        Details = """
            The call returns 409 without a quorum, and during an election.
            """,
    };
}
