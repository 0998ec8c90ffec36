namespace NomadNodes.Http;

/// <summary>Tells users of the Swagger page about the operations that <see cref="DemoSteps"/> cannot help.</summary>
internal static class DemoNotes
{
    private static readonly (string Note, string[] OperationIds)[] All =
    [
        ("The agent is not a client. Start the server with the setting Client:Enabled.", ["getAgentServers", "putAgentServers"]),
        ("There is no other server. Start one, and enter its address.", ["putAgentJoin"]),
        ("No client is watching, so the response is 408. Start a client that sends blocking queries.", ["getEmulatorRequestsWatchers"]),
        ("The response is 417 until a node has been drained.",
            ["getEmulatorHistoryCheckDrainedWithoutForce", "getEmulatorHistoryCheckInOrder"]),
        ("The response is 417 until a node has been drained and purged.", ["getEmulatorHistoryCheckDrainedBeforeRemoval"]),
        ("The server needs a data directory. The command nomadnodes has one by default.", ["postEmulatorRestart"]),

        ("The stream does not end, so this page shows its first second.", ["getEventStream", "getEmulatorFeed"]),
        ("The stream does not end, so this page shows its first second. The page sends a request in that time, to cause a log line.",
            ["getAgentMonitor"]),
    ];

    public static string? Of(string operationId) => Array.Find(All, entry => entry.OperationIds.Contains(operationId)).Note;
}
