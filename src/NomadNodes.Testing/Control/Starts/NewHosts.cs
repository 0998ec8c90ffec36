namespace NomadNodes.Testing.Control;

/// <summary>Judges whether a clock run must still wait for the start or the workers of a host. This type is thread-safe.</summary>
internal sealed class NewHosts(LinkHosts hosts)
{
    /// <summary>Reads the phase of each host that has one.</summary>
    public async Task<Dictionary<NewHost, StartPhase>> ReadPhasesAsync()
    {
        Dictionary<NewHost, StartPhase> phases = [];
        foreach (var host in hosts.Starts)
        {
            var phase = await host.ReadPhaseAsync();
            if (phase is not StartPhase.None)
            {
                phases[host] = phase;
            }
        }

        return phases;
    }

    /// <summary>Returns why the clock must not advance after a pause, or null if it can.</summary>
    /// <param name="beforeThePause">The phases at the begin of the pause.</param>
    /// <param name="isSilent">Whether the service has no timer, and neither watches nor polls.</param>
    public async Task<string?> JudgeAsync(Dictionary<NewHost, StartPhase> beforeThePause, bool isSilent)
    {
        var phases = await ReadPhasesAsync();
        if (!phases.ToHashSet().SetEquals(beforeThePause))
        {
            // The host needs a whole pause in its new phase.
            return StartRule.Starting;
        }

        if (phases.Values.Select(phase => StartRule.Judge(phase, isSilent)).FirstOrDefault(one => one is not null) is { } reason)
        {
            return reason;
        }

        // The service is not silent, so these workers have begun.
        foreach (var (host, _) in phases.Where(entry => entry.Value is StartPhase.Prepares))
        {
            host.End();
        }

        return null;
    }
}
