using System.Collections.Concurrent;

namespace NomadNodes.Testing.Control;

/// <summary>The hosts for whose start or workers the runs of a clock may still have to wait. This type is thread-safe.</summary>
internal sealed class NewHosts(ServerLink link)
{
    private readonly ConcurrentDictionary<NewHost, bool> _followed = [];

    /// <summary>Begins to follow a host, unless it is known. So a run waits for each host only once.</summary>
    public NewHost Add(KnownHost host)
    {
        var added = host.GetOrAddStart(link);
        _followed.TryAdd(added, true);
        RemoveEnded();
        return added;
    }

    /// <summary>Reads the phase of each host that has one.</summary>
    public async Task<Dictionary<NewHost, StartPhase>> ReadPhasesAsync()
    {
        RemoveEnded();
        Dictionary<NewHost, StartPhase> phases = [];
        foreach (var host in _followed.Keys)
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

    private void RemoveEnded()
    {
        foreach (var host in _followed.Keys.Where(host => host.IsOver))
        {
            _followed.TryRemove(host, out _);
        }
    }
}
