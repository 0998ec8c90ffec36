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
        "JobID: the job 'web' does not exist in the namespace 'default'.");
}
