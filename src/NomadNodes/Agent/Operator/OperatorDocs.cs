using NomadNodes.Errors;
using NomadNodes.Http;

namespace NomadNodes.Agent;

/// <summary>The API document of the endpoints for operators.</summary>
internal static class OperatorDocs
{
    public static readonly EndpointDoc Scheduler = new("Read the scheduler's configuration")
    {
        Description = "The request does not wait for changes. The index of the response is the index of the configuration.",
        Responses =
        [
            ResponseDoc.Read(
                "The configuration.",
                """
                {"SchedulerConfig": {"SchedulerAlgorithm": "binpack", "PreemptionConfig": {"SystemSchedulerEnabled": true, "SysBatchSchedulerEnabled": false, "BatchSchedulerEnabled": false,
                "ServiceSchedulerEnabled": false}, "MemoryOversubscriptionEnabled": false, "RejectJobRegistration": false, "PauseEvalBroker": false, "NodeLimitForFeasibilityChecks": 0,
                "CreateIndex": 5, "ModifyIndex": 5}, "Index": 5, "LastContact": 0, "KnownLeader": true, "NextToken": ""}
                """),
        ],
    };

    public static readonly EndpointDoc SetScheduler = new("Replace the scheduler's configuration")
    {
        Description = "Missing fields become empty, and the default algorithm is binpack. The scheduler follows the algorithm, memory "
            + "oversubscription, preemption, `RejectJobRegistration` and `PauseEvalBroker`.",
        Parameters = [Cas],
        Body = new(
            "The configuration. The server sets the indexes.",
            new Example(
                """{"SchedulerAlgorithm": "spread", "PreemptionConfig": {"SystemSchedulerEnabled": true}}""",
                typeof(SchedulerConfigurationRequest))),
        Responses =
        [
            ResponseDoc.Written("Updated is true if the configuration was replaced.", """{"Updated": true, "Index": 19}"""),
            CommonDocs.Error("The body cannot be parsed", OperatorErrors.SchedulerUnreadable(RequestErrors.EmptyBody)),
            CommonDocs.Error("The algorithm is unknown", OperatorErrors.BadAlgorithm("foo")),
            CasError,
        ],
    };

    public static readonly EndpointDoc Autopilot = StatusDocs.Plain(
        "Read the autopilot's configuration", "The configuration has no effect, because there is only one server.",
        """{"LastContactThreshold": "200ms", "ServerStabilizationTime": "10s", "CleanupDeadServers": true, "MaxTrailingLogs": 250, "MinQuorum": 0, "EnableRedundancyZones": false, "DisableUpgradeMigration": false, "EnableCustomUpgrades": false, "CreateIndex": 4, "ModifyIndex": 4}""");

    public static readonly EndpointDoc SetAutopilot = new("Replace the autopilot's configuration")
    {
        Description = "Missing fields become empty. The configuration is stored, but has no effect.",
        Parameters = [Cas],
        Body = new(
            "The configuration, with durations as strings.",
            new Example(
                """{"CleanupDeadServers": true, "LastContactThreshold": "300ms", "MaxTrailingLogs": 300}""",
                typeof(AutopilotConfigurationRequest))),
        Responses =
        [
            new ResponseDoc(200, "True if the configuration was replaced.", ResponseDoc.Json, "true"),
            CommonDocs.Error("The body cannot be parsed", OperatorErrors.AutopilotUnreadable(RequestErrors.EmptyBody)),
            CasError,
        ],
    };

    public static readonly EndpointDoc AutopilotHealth = StatusDocs.Plain(
        "Read the health of the servers", "There is one server, which is always healthy.",
        """{"FailureTolerance": 0, "Healthy": true, "Leader": "f6df9286-25ef-ba4d-4156-b15fd0d3ff12", "Servers": [], "Voters": ["f6df9286-25ef-ba4d-4156-b15fd0d3ff12"]}""");

    public static readonly EndpointDoc Raft = StatusDocs.Plain(
        "Read the Raft configuration", "There is one server.",
        """{"Servers": [{"ID": "7e6ba7f6-95f9-84bc-49f8-07efba33d6ab", "Node": "nomadnodes.global", "Address": "127.0.0.1:4647", "Leader": true, "Voter": true, "RaftProtocol": "3"}], "Index": 0}""");

    public static readonly EndpointDoc RemovePeer = new("Remove a server")
    {
        Description = "The request always fails, because there is no other server.",
        Parameters = [ParameterDoc.Text("id", "The ID of the server.", "7e6ba7f6-95f9-84bc-49f8-07efba33d6ab").Prefilled()],
        Responses =
        [
            CommonDocs.Error("The ID is missing", OperatorErrors.PeerWithoutId),
            CommonDocs.Error("The request contains an address", OperatorErrors.PeerByAddress),
            CommonDocs.Error("The server does not exist", OperatorErrors.NoPeer("nope")),
        ],
    };

    private static ParameterDoc Cas => ParameterDoc.Number("cas", "Replace the configuration only if it has this ModifyIndex.", "5");

    private static ResponseDoc CasError =>
        CommonDocs.Error("cas is not a number", OperatorErrors.BadCas("strconv.ParseUint: parsing \"x\": invalid syntax"));
}
