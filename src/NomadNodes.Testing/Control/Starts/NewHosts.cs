using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace NomadNodes.Testing.Control;

/// <summary>The hosts for whose start or workers the runs of a clock may still have to wait. This type is thread-safe.</summary>
internal sealed class NewHosts(ServerLink link)
{
    // A WebApplication and the host inside it are two objects with one lifetime.
    private readonly ConditionalWeakTable<IHostApplicationLifetime, NewHost> _known = [];
    private readonly ConcurrentDictionary<NewHost, bool> _followed = [];

    /// <summary>Begins to follow a host, unless it is known. So a run waits for each host only once.</summary>
    public NewHost Add(IHost host)
    {
        var lifetime = host.Services.GetRequiredService<IHostApplicationLifetime>();
        var added = _known.GetOrAdd(lifetime, _ => new NewHost(link, host));
        _followed.TryAdd(added, true);
        RemoveEnded();
        return added;
    }

    /// <summary>Reads the phase of each host. Call it before the pause of a step, so that a host gets a whole pause in its new phase.</summary>
    public async Task<NewHostsLook> LookAsync()
    {
        RemoveEnded();
        Dictionary<NewHost, StartPhase> phases = [];
        foreach (var host in _followed.Keys)
        {
            phases[host] = await host.ReadPhaseAsync();
        }

        return new NewHostsLook(phases);
    }

    private void RemoveEnded()
    {
        foreach (var host in _followed.Keys.Where(host => host.IsOver))
        {
            _followed.TryRemove(host, out _);
        }
    }
}

/// <summary>The phases of the new hosts at the begin of a step.</summary>
internal sealed class NewHostsLook(IReadOnlyDictionary<NewHost, StartPhase> phases)
{
    /// <summary>Returns why the clock must not advance, or null if it can. In that case, the workers that were preparing have begun.</summary>
    /// <param name="isSilent">Whether the service has no timer, and neither watches nor polls.</param>
    public string? Judge(bool isSilent)
    {
        if (phases.Values.Select(phase => StartRule.Judge(phase, isSilent)).FirstOrDefault(one => one is not null) is { } reason)
        {
            return reason;
        }

        foreach (var (host, _) in phases.Where(entry => entry.Value is StartPhase.Prepares))
        {
            host.End();
        }

        return null;
    }
}
