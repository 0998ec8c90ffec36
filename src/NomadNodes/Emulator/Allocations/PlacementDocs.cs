using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The API document of the endpoint that creates allocations.</summary>
internal static class PlacementDocs
{
    public static readonly EndpointDoc Place = ControlDocs.Call(
        "Create allocations without the scheduler",
        "One allocation or a list; either all are created or none. Each names an existing job, or contains it as Job. "
            + "Generated if left out: ID, Name (with the lowest free index), TaskGroup (if there is only one), EvalID, statuses, "
            + "and the resources that the job requires.",
        new BodyDoc(
            "The allocations.",
            new Example(
                """{"JobID": "webapp", "NodeID": "f7476465-4d6e-c0de-26d0-e383c49be941", "ClientStatus": "running", "Healthy": true}""",
                typeof(AllocationRequest))),
        ControlDocs.Response(
            "Created.",
            """{"Index": 22, "Allocations": [{"ID": "fefe81d0-08b2-4eca-fae6-6560cde46d31", "Name": "webapp.webapp[9]"}]}"""),
        "JobID: the job 'web' does not exist in the namespace 'default'.") with
    {
        Details = """
            `NodeID` and `JobID` are required. The node does not need to have room. All allocations get one index.

            * `Job` is a whole job, as in `PUT /v1/jobs` or in an allocation that a server returned. It is stored without an evaluation, and
              the other allocations of the list can refer to it.
            * `Namespace` is `default`, `DesiredStatus` is `run`, and `CreateTime` is the present time in Unix nanoseconds, unless you set
              them.
            * `ClientStatus` is `pending` by default. The node's client then starts the allocation, unless `Simulation:Mode` is `manual`.
            * Without an `EvalID`, each job of the call gets a new, completed evaluation. One is also created for an unknown ID.
            * `Healthy` is not known by default. The descriptions, `DeploymentID` and `PreviousAllocation` are empty.
            * An allocation gets the node's lowest free dynamic ports. The states of its tasks, and the job's summary and status, follow
              from it.
            * At the job's next evaluation, the scheduler stops the allocations beyond the group's `Count`.
            """,
    };
}
