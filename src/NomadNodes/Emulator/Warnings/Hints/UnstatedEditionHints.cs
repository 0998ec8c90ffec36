using NomadNodes.Emulator.Journal;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Emulator.Warnings;

/// <summary>Finds writes of clients that only Nomad Enterprise accepts, if the test has not stated its edition.</summary>
internal sealed class UnstatedEditionHints(ClusterWarnings warnings, CurrentMode mode) : IDetector
{
    public void OnWritten(WriteRecord write)
    {
        if (write is { EnterpriseFeature: { } feature, Request: { IsOfClient: true } request } && !mode.Value.IsEditionStated)
        {
            warnings.Report(HintKind.UnstatedSetting, subject: "edition", (feature, request), static seen => new Mistake(
                $"The service has written {seen.feature}, and the test does not state the edition. "
                    + "Nomad Enterprise accepts this write, but the community edition rejects it.",
                RequestText.Of(seen.request),
                "Set Edition to that of your production cluster: community or enterprise. "
                    + "Set it in the options of your fixture or cluster, or pass --Edition to nomadnodes."));
        }
    }
}
