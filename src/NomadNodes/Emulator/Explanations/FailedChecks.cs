using NomadNodes.Settings;
using NomadNodes.Simulation;

namespace NomadNodes.Emulator;

/// <summary>Creates the responses to checks that have failed, with what has gone wrong in the run before.</summary>
internal sealed class FailedChecks(
    Disturbances disturbances, RequestJournal journal, OpenRequests open, ClusterWarnings warnings, SimulatedClock clock, CurrentMode mode)
{
    /// <param name="lines">Why the check has failed.</param>
    public ControlError Respond(IReadOnlyList<string> lines)
    {
        var requests = new RequestFindings(journal, clock.GetUtcNow(), open.Begun - open.Ended).ToView();
        var explanation =
            ExplanationText.OfRun(disturbances.Read(), requests, NotShown(warnings.Warnings), NotShown(warnings.Hints), mode.Value.Version);
        return ControlError.Unmet(lines, explanation);

        List<Warning> NotShown(WarningList list) =>
            [.. list.Read().Where(warning => !lines.Any(line => line.EndsWith(warning.Text, StringComparison.Ordinal)))];
    }
}
