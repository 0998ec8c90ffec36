using NomadNodes.Emulator.Nodes;

namespace NomadNodes.Emulator.Warnings;

/// <summary>Finds machines that a service ends after a forced or expired drain, while their tasks still stop.</summary>
internal sealed class StoppingTaskHints(ClusterWarnings warnings) : IDetector
{
    public void OnTurningOff(MachineEnd end)
    {
        if (end is { IsOfService: true, Stopping.Count: > 0 })
        {
            warnings.Report(HintKind.EndedWhileStopping, subject: "", end, static end => new Mistake(
                $"The machine of {NodeText.NameOf(end.Node)} was turned off after a forced or expired drain, "
                    + $"while {NodeText.Of(end.Stopping)} had not stopped yet.",
                Request: null,
                NodeText.AdviceFor(
                    end, $"Such a drain is complete before its tasks have stopped. Wait until {NodeText.AllocationsHaveEnded}")));
        }
    }
}
