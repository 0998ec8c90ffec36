using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.History;
using NomadNodes.Emulator.Nodes;
using NomadNodes.Evaluations;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Rehearsals;

/// <summary>The worst run of a rehearsal, and the verdict on all runs.</summary>
/// <param name="Nodes">The number of selected nodes.</param>
/// <param name="Finished">Whether their drains ended within the time limit.</param>
/// <param name="Duration">The time that their drains took on the cluster's clock.</param>
/// <param name="Jobs">The task groups that had allocations on draining nodes, or were evicted. Those with a loss come first.</param>
/// <param name="Timeline">Each change of a group's number of running allocations.</param>
/// <param name="Drains">The drains that have not ended, and what they wait for.</param>
internal sealed record RehearsalReport(
    int Nodes,
    bool Finished,
    string Duration,
    IReadOnlyList<RehearsalJob> Jobs,
    IReadOnlyList<RehearsalStep> Timeline,
    IReadOnlyList<DrainView> Drains)
{
    /// <summary>Whether each run has finished without a loss, and has judged all work.</summary>
    public bool Passed { get; init; }

    /// <summary>The number of runs.</summary>
    public int Runs { get; init; }

    /// <summary>The number of runs that lost work.</summary>
    public int RunsWithLoss { get; init; }

    /// <summary>The result of all runs in words.</summary>
    public string Verdict { get; init; } = "";

    /// <summary>The jobs that were already waiting, and what was assumed about batch work of unknown length; empty without both.</summary>
    public string Note { get; init; } = "";
}

/// <summary>A task group during the rehearsal.</summary>
/// <param name="Namespace">The job's namespace.</param>
/// <param name="JobID">The job's ID.</param>
/// <param name="TaskGroup">The group's name.</param>
/// <param name="Before">The number of allocations that ran before the drain.</param>
/// <param name="Lowest">The lowest number that ran at any time.</param>
/// <param name="After">The number that ran at the end.</param>
/// <param name="TimeBelow">For how long fewer allocations ran than before.</param>
/// <param name="Unplaced">Why allocations found no node; empty if all did.</param>
internal sealed record RehearsalJob(
    string Namespace, string JobID, string TaskGroup, int Before, int Lowest, int After, string TimeBelow, string Unplaced)
{
    /// <summary>The number of allocations whose work is lost.</summary>
    public int Lost { get; init; }

    /// <summary>Why work is lost or not judged, or why a change of the counts is no loss; empty if there is nothing to explain.</summary>
    public string Reason { get; init; } = Unplaced;

    /// <summary>False if work needs another node, and the copy cannot tell which nodes its volumes allow.</summary>
    public bool Judged { get; init; } = true;

    /// <summary>Whether fewer allocations ran at the end than before. The time below then counts only until the end of the run.</summary>
    public bool StaysBelow => After < Before;

    /// <summary>Gets whether the group would lose nothing if the selected drains ignored system jobs.</summary>
    internal bool IsStoppedSystemJob { get; init; }

    public static RehearsalJob Of(GroupView group, Snapshot state) => new(
        group.Namespace,
        group.JobID,
        group.TaskGroup,
        group.Course.Before,
        group.Course.Lowest,
        After: group.Course.Running,
        DurationText.Of(group.Course.TimeBelow),
        JobWaits.FailureOf(state, new JobKey(group.Namespace, group.JobID), group.TaskGroup) is { } failure
            ? PlacementFailure.Describe(failure)
            : "");
}

/// <summary>A change of the number of running allocations.</summary>
/// <param name="After">The time since the start of the drain.</param>
/// <param name="Namespace">The job's namespace.</param>
/// <param name="JobID">The job's ID.</param>
/// <param name="TaskGroup">The group's name.</param>
/// <param name="Running">The number of running allocations.</param>
internal sealed record RehearsalStep(string After, string Namespace, string JobID, string TaskGroup, int Running);
