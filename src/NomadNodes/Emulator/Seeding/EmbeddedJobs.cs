using NomadNodes.Allocations;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Emulator.Seeding;

/// <summary>The jobs inside saved allocations. Each allocation has the version that it ran, which can be outdated.</summary>
internal sealed class EmbeddedJobs
{
    private readonly OrderedDictionary<JobKey, List<(Job Canonical, Job Saved)>> _versions = [];

    public IEnumerable<JobKey> Keys => _versions.Keys;

    /// <param name="canonical">The job as a registration would store it.</param>
    /// <param name="saved">The same job with its saved version and indexes.</param>
    public void Add(Job canonical, Job saved)
    {
        var key = new JobKey(canonical.Namespace, canonical.ID);
        _versions.TryAdd(key, []);
        _versions[key].Add((canonical, saved));
    }

    /// <summary>Nomad: the versions begin again after a purge, and a job becomes stable without a new version.</summary>
    public IEnumerable<Job> NewestFirst(JobKey key) => _versions[key]
        .OrderByDescending(job => (job.Saved.CreateIndex, job.Saved.Version, job.Saved.ModifyIndex))
        .Select(job => job.Canonical);

    /// <summary>Finds a version that has the group of an allocation, for <see cref="RequestedAllocation.VersionOf"/>.</summary>
    public Job? FindWithGroupOf(RequestedAllocation request) => _versions.GetValueOrDefault(request.Key)
        ?.Where(job => request.GroupOf(job.Canonical) is not null)
        .Select(job => job.Canonical with { Version = job.Saved.Version })
        .FirstOrDefault();
}
