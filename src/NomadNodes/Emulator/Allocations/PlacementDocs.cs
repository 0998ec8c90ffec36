using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Allocations;

/// <summary>The API document of the endpoint that creates allocations.</summary>
internal static class PlacementDocs
{
    public static readonly EndpointDoc Place = ControlDocs.Call(
        "Create allocations without the scheduler",
        "The body is one allocation or a list. If one allocation is not valid, none is created. Each allocation names an existing job, or "
            + "contains the job in the field `Job`.",
        new BodyDoc(
            "The allocations.",
            new Example(
                """{"JobID": "webapp", "NodeID": "f7476465-4d6e-c0de-26d0-e383c49be941", "ClientStatus": "running", "Healthy": true}""",
                typeof(AllocationRequest))),
        ControlDocs.Response(
            "The allocations were created.",
            """{"Index": 22, "Allocations": [{"ID": "fefe81d0-08b2-4eca-fae6-6560cde46d31", "Name": "webapp.webapp[9]"}]}"""),
        "JobID: the job 'web' does not exist in the namespace 'default'.") with
    {
        Details = """
            `NodeID` and `JobID` are required. The node does not need to have free capacity. All allocations get the same index.

            * The server generates a missing `ID`, the statuses, and the resources that the job requires. A missing `Name` gets the lowest
              free index. You can omit `TaskGroup` if the job has only one group.
            * `Job` is a complete job, as in `PUT /v1/jobs` or in an allocation that a server has returned. The server stores it without an
              evaluation, and the other allocations of the list can refer to it.
            * By default, `Namespace` is `default`, `DesiredStatus` is `run`, and `CreateTime` is the current time in Unix nanoseconds.
            * `ClientStatus` is `pending` by default. The node's client then starts the allocation, unless `Simulation:Mode` is `manual`.
            * Without an `EvalID`, each job in the request gets a new, completed evaluation. The server also creates an evaluation for an
              unknown `EvalID`.
            * By default, `Healthy` is unknown, and the descriptions, `DeploymentID` and `PreviousAllocation` are empty.
            * An allocation gets the lowest free dynamic ports of its node. The server derives the states of its tasks, and the summary and
              status of its job.
            * At the next evaluation of the job, the scheduler stops the allocations that exceed the `Count` of the group.
            """,
    };
}
