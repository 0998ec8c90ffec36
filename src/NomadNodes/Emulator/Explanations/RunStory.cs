using NomadNodes.Emulator.Faults;
using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Requests;
using NomadNodes.Emulator.Warnings;
using NomadNodes.Settings;
using NomadNodes.Simulation;

namespace NomadNodes.Emulator.Explanations;

/// <summary>Tells what has gone wrong in the run before a check or a test failed.</summary>
internal sealed class RunStory(
    Disturbances disturbances,
    RequestJournal journal,
    OpenRequests open,
    UnreadPageHints pages,
    ClusterWarnings warnings,
    SimulatedClock clock,
    CurrentMode mode)
{
    /// <summary>Writes what has gone wrong in the run. The text is empty if nothing has.</summary>
    public string Write() => Write(FindRequests(), shown: []);

    /// <summary>
    /// Also says if the service has sent nothing. A sweep's story does not, because it can be of a cluster that the test has not used.
    /// </summary>
    /// <param name="shown">Lines that the reader gets anyway. Their warnings and hints are not repeated.</param>
    public string WriteForCheck(IReadOnlyList<string> shown)
    {
        var requests = FindRequests();
        var story = Write(requests, shown);
        if (requests.Last is null && journal.Capacity > 0)
        {
            return $"{story}\n{ExplanationText.NoRequest}".TrimStart();
        }

        return story;
    }

    private ServiceRequests FindRequests() => new RequestFindings(journal, clock.GetUtcNow(), open.Begun - open.Ended).ToView();

    private string Write(ServiceRequests requests, IReadOnlyList<string> shown)
    {
        return ExplanationText.OfRun(
            disturbances.Read(),
            requests,
            pages.FindReadsWithoutHint(),
            NotShown(warnings.Warnings),
            NotShown(warnings.Hints),
            mode.Value.Version);

        List<Warning> NotShown(WarningList list) =>
            [.. list.Read().Where(warning => !shown.Any(line => line.EndsWith(warning.Text, StringComparison.Ordinal)))];
    }
}
