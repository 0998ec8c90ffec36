using NomadNodes.Http;
using NomadNodes.Jobs;
using NomadNodes.State;

namespace NomadNodes.Allocations;

/// <summary>The API document of the endpoints of allocations.</summary>
internal static class AllocationDocs
{
    public static readonly EndpointDoc List = new("List allocations")
    {
        Description = "The stubs in the order of their creation or, with a prefix, ordered by ID. "
            + "The token of a page has the form CreateIndex.ID or, with a prefix, ID.",
        Parameters =
        [
            ParameterDoc.Text(
                "prefix",
                "The beginning of the allocation ID. The number of hexadecimal digits must be even. Hyphens are ignored.",
                JobExamples.AllocationId[..8]),
            ParameterDoc.Switch("resources", "Include AllocatedResources.", "true"),
            ParameterDoc.Switch("task_states", "Include TaskStates. The default is true.", "false"),
            .. CommonDocs.Page, CommonDocs.Namespaces,
        ],
        Responses =
        [
            ResponseDoc.Read("The allocations.", JobExamples.AllocationList, HeaderDoc.NextToken),
            CommonDocs.Error(
                "resources or task_states is not a boolean",
                ListErrors.BadBool("Failed to parse value of \"resources\" (x) as a bool: …")),
            CommonDocs.Error("The prefix is not valid", AllocationErrors.LookupFailed("Input (without hyphens) must be even length")),
            .. CommonDocs.PageErrors,
        ],
    };

    public static readonly EndpointDoc Stop = new("Stop an allocation")
    {
        Description = "Stops the allocation. The scheduler replaces it; in a system job, only at the next evaluation.",
        Parameters =
        [
            // Another allocation of the demo cluster, so that the other examples still work afterwards.
            ParameterDoc.Path("id", "The allocation's ID, in full.", "fefe81d0-08b2-4eca-fae6-6560cde46d31"),
            ParameterDoc.Switch("no_shutdown_delay", "Stop the tasks without their shutdown delay.", "true"),
            ParameterDoc.Switch("reschedule", "Replace a batch allocation only as the reschedule block of its group allows.", "true"),
        ],
        Responses =
        [
            ResponseDoc.Written("The evaluation of the job.", """{"EvalID": "922090be-3274-caf8-7245-d4595436a570", "Index": 14}"""),
            CommonDocs.Error("The allocation does not exist", AllocationErrors.NotFoundOnStop),
            CommonDocs.Error("The ID is not a UUID", AllocationErrors.LookupFailed("UUID must be 36 characters")),
        ],
    };

    public static readonly EndpointDoc Find = new("Read an allocation")
    {
        Description = "The whole allocation with the job version that was scheduled. Empty fields are left out.",
        Parameters = [ParameterDoc.Path("id", "The full ID of the allocation.", JobExamples.AllocationId)],
        Responses =
        [
            ResponseDoc.Read("The allocation.", JobExamples.Allocation),
            CommonDocs.Error("The allocation does not exist", AllocationErrors.NotFound) with { Headers = HeaderDoc.ReadMeta },
            CommonDocs.Error("The ID is not valid", AllocationErrors.LookupFailed("UUID must be 36 characters")),
            CommonDocs.Error("The path contains more text after the ID", AllocationErrors.NoSuchAction),
        ],
    };
}
