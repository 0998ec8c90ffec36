using NomadNodes.Emulator.Clock;
using NomadNodes.Emulator.Clutter;
using NomadNodes.Emulator.Conditions;
using NomadNodes.Emulator.Faults;
using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Nodes;
using NomadNodes.Emulator.Requests;
using NomadNodes.Emulator.Warnings;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Explanations;

/// <summary>Collects what can keep a test waiting.</summary>
internal sealed class Explainer(
    StateStore store,
    SimulatedClock clock,
    CurrentMode mode,
    ConditionChanges condition,
    RequestJournal journal,
    OpenRequests open,
    ClusterWarnings warnings,
    Disturbances disturbances,
    NodeAgentStates agents,
    SimulationLoop simulation,
    UnreadPageHints pages,
    FailedParts failed)
{
    /// <param name="about">The ID of a job or a node that is listed first, or null.</param>
    public Explanation Explain(string? about, string? plannedFailure)
    {
        var (state, now) = (store.Current, clock.GetUtcNow());
        var requests = new RequestFindings(journal, now, open.Begun - open.Ended);
        var waits = new JobWaits(state);
        var jobs =
            from job in state.Jobs.Rows.Records()
            where ClutterMarks.KindOf(job) is null
            let reasons = waits.Of(job)
            where reasons.Count > 0
            let isBlocked = reasons.Any(wait => wait.IsBlocked)
            orderby job.ID == about descending, isBlocked descending, job.JobModifyIndex descending
            select new WaitingJob(
                job.Namespace,
                job.ID,
                isBlocked,
                [.. reasons.Select(wait => wait.Text)],
                requests.ListsThatMiss(job.Namespace));
        var drains = DrainView.AllOf(state)
            .OrderByDescending(IsAsked)
            .ThenBy(IsOfClutter)
            .ThenByDescending(drain => drain.Stuck);
        var drained = LeftNode.AllOf(state, agents)
            .OrderByDescending(node => (node.ID.Equals(about, StringComparison.OrdinalIgnoreCase), node.Time));
        var explanation = new Explanation(
            Text: "",
            now,
            ClockView.ModeOf(clock),
            mode.Value.Simulation.ToString().ToLowerInvariant(),
            condition.View,
            [.. simulation.Failures, .. failed.Reasons],
            plannedFailure,
            disturbances.Read(),
            journal.Capacity == 0 ? null : requests.ToView(),
            [.. jobs],
            [.. drains],
            [.. drained],
            warnings.Warnings.Read(),
            warnings.Hints.Read());
        var text = ExplanationText.Of(explanation, mode.Value.Version, state.Index, pages.FindReadsWithoutHint(), IsOfClutter);
        return explanation with { Text = text };

        bool IsAsked(DrainView drain) => drain.ID.Equals(about, StringComparison.OrdinalIgnoreCase);

        // The service can drain a node of clutter, and a test can wait for a drain of clutter. Both are causes.
        bool IsOfClutter(DrainView drain) => !IsAsked(drain) && ClutterMarks.HasOwnDrain(state.Nodes.Find(UuidKey.Of(drain.ID))!.Record);
    }
}

/// <summary>What can keep a test waiting.</summary>
/// <param name="Text">The other members as lines for a person. It shows only the first elements of long lists.</param>
/// <param name="Now">The cluster's time.</param>
/// <param name="ClockMode">real, scaled or manual.</param>
/// <param name="Simulation">auto or manual.</param>
/// <param name="Condition">The condition of the server.</param>
/// <param name="Errors">The parts of the server that have failed.</param>
/// <param name="PlannedFailure">The run of a sweep that is planned; otherwise null.</param>
/// <param name="Disturbances">The newest faults and conditions that the test has applied, oldest first.</param>
/// <param name="Requests">What the journal shows of the service; null if the journal is off.</param>
/// <param name="Jobs">The jobs that do not run as they should, blocked ones first.</param>
/// <param name="Drains">The drains that have not ended, stuck ones first, and those of clutter last.</param>
/// <param name="Drained">The drained nodes that are still ineligible, newest first.</param>
/// <param name="Warnings">The mistakes of clients.</param>
/// <param name="Hints">Their likely mistakes.</param>
internal sealed record Explanation(
    string Text,
    DateTimeOffset Now,
    string ClockMode,
    string Simulation,
    ConditionView Condition,
    IReadOnlyList<string> Errors,
    string? PlannedFailure,
    IReadOnlyList<Disturbance> Disturbances,
    ServiceRequests? Requests,
    IReadOnlyList<WaitingJob> Jobs,
    IReadOnlyList<DrainView> Drains,
    IReadOnlyList<LeftNode> Drained,
    IReadOnlyList<Warning> Warnings,
    IReadOnlyList<Warning> Hints);

/// <summary>A job that does not run as it should.</summary>
/// <param name="Namespace">The job's namespace.</param>
/// <param name="ID">The job's ID.</param>
/// <param name="Blocked">Whether the scheduler has found no node, and waits for room.</param>
/// <param name="WaitsFor">One reason for each task group, or one for the deployment.</param>
/// <param name="MissedBy">The paths of the lists that the service has read only for other namespaces.</param>
internal sealed record WaitingJob(
    string Namespace, string ID, bool Blocked, IReadOnlyList<string> WaitsFor, IReadOnlyList<string> MissedBy);
