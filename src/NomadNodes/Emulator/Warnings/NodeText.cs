using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Nodes;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Warnings;

/// <summary>Shows a node and its work in a warning.</summary>
internal static class NodeText
{
    /// <summary>The end of a sentence that says when a machine can end. A system job can stay on a drained node for ever.</summary>
    public const string AllocationsHaveEnded = "no allocation of a service or batch job on the node is running or pending.";

    /// <summary>The advice for a disconnected node that has the only copy of some work.</summary>
    public const string WaitForUnknown =
        "The allocations of a disconnected node are unknown, but can still run. Wait until each has ended or has a running replacement.";

    private const int MaxJobsShown = 3;

    public static string NameOf(Node node) => NamedCondition.Shorten(node.Name);

    /// <summary>Adds how a test marks its own failure, if the call that has ended the machine does not say who has ordered it.</summary>
    public static string AdviceFor(MachineEnd end, string advice) => end.ByService is null
        ? $"{advice} If the test itself turns the machine off to inject a failure, send ByService: false with that call."
        : advice;

    public static string Of(List<Allocation> allocs)
    {
        var jobs = allocs.Select(alloc => NamedCondition.Shorten(alloc.JobID)).Distinct().Order(StringComparer.Ordinal).ToList();
        return $"{allocs.Count} allocation(s) of {string.Join(", ", jobs.Take(MaxJobsShown))}{(jobs.Count > MaxJobsShown ? ", …" : "")}";
    }
}
