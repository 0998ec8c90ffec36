using System.Text.Json;
using NomadNodes.Allocations;
using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Emulator.Seeding;

/// <summary>
/// Reads the jobs of a seed. Each is a job or the body of a registration (<c>{"Job": {…}}</c>), and can contain a list of allocations.
/// Missing members have the defaults of a registration.
/// </summary>
/// <param name="seed">The seed as the serializer has read it.</param>
/// <param name="limits">The limits of a registration.</param>
internal sealed class SeedJobs(StateDocument seed, JobLimits limits)
{
    public const string Job = "Job";

    /// <summary>The member of a job that says whether the scheduler evaluates it. It is not a member of Nomad.</summary>
    public const string Evaluate = "Evaluate";

    // The region of jobs without one.
    private const string Region = "global";

    private readonly Dictionary<(string Namespace, string ID), bool> _evaluates = [];
    private readonly EmbeddedJobs _embedded = new();

    /// <summary>Returns the seed with its jobs, including those that only its allocations contain.</summary>
    /// <param name="root">The document of the seed.</param>
    /// <param name="errors">Receives the validation errors.</param>
    public StateDocument Read(JsonElement root, DocumentErrors errors)
    {
        List<Job> jobs = [];
        var allocs = seed.Allocs ?? [];
        List<Allocation> all = [.. allocs];
        if (IsPresent(root, Job, out var single))
        {
            // The check of the whole document sees only the jobs that are elements of Jobs.
            MemberCheck.FindWarnings(single, ModelJson.Default.Job, Job, errors);
            ReadOne(single, Job, jobs, all, errors);
        }

        if (IsPresent(root, nameof(StateDocument.Jobs), out var list))
        {
            var at = 0;
            foreach (var element in list.EnumerateArray())
            {
                ReadOne(element, $"{nameof(StateDocument.Jobs)}[{at++}]", jobs, all, errors);
            }
        }

        if (allocs.Any(alloc => alloc.Job is not null))
        {
            AddJobsOfAllocations(root, allocs, jobs, errors);
        }

        return seed with
        {
            Jobs = jobs,
            Allocs = all.ConvertAll(alloc => alloc with { Job = _embedded.FindWithGroupOf(new RequestedAllocation(alloc)) }),
            Evaluates = _evaluates,
        };
    }

    private void ReadOne(JsonElement element, string place, List<Job> jobs, List<Allocation> allocs, DocumentErrors errors)
    {
        var isWrapped = IsPresent(element, Job, out var inner);
        var job = isWrapped ? ReadJob(inner, $"{place}.{Job}", errors) : ReadJob(element, place, errors);
        if (job is null)
        {
            return;
        }

        jobs.Add(job);
        if (isWrapped)
        {
            MemberCheck.FindWarnings(inner, ModelJson.Default.Job, $"{place}.{Job}", errors);
            ReadEvaluate(element, job, place, errors);
        }

        if ((IsPresent(element, nameof(StateDocument.Allocs), out var list) || IsPresent(inner, nameof(StateDocument.Allocs), out list))
            && list.ValueKind == JsonValueKind.Array)
        {
            allocs.AddRange(CheckedJson.ReadList(list, ModelJson.Default.Allocation, $"{place}.{nameof(StateDocument.Allocs)}", errors)
                .Select(alloc => alloc with { JobID = job.ID, Namespace = job.Namespace }));
        }
    }

    // Allocations as /v1/node/:id/allocations shows them: each has its job.
    private void AddJobsOfAllocations(JsonElement root, IReadOnlyList<Allocation> allocs, List<Job> jobs, DocumentErrors errors)
    {
        foreach (var (at, element) in CheckedJson.FindMember(root, nameof(StateDocument.Allocs))!.Value.EnumerateArray().Index())
        {
            if (IsPresent(element, Job, out var sent) && ReadJob(sent, $"{nameof(StateDocument.Allocs)}[{at}].{Job}", errors) is { } job)
            {
                _embedded.Add(job, allocs.ElementAtOrDefault(at)?.Job ?? job);
            }
        }

        var pools = SeedValidation.PoolsOf(seed);
        foreach (var key in _embedded.Keys.Except(jobs.ConvertAll(job => new JobKey(job.Namespace, job.ID))))
        {
            // A seed of a few nodes can lack the pool to which a job has moved.
            var versions = _embedded.NewestFirst(key).ToList();
            jobs.Add(versions.Find(job => pools.Contains(job.NodePool)) ?? versions[0]);
        }
    }

    private void ReadEvaluate(JsonElement element, Job job, string place, DocumentErrors errors)
    {
        if (!IsPresent(element, Evaluate, out var value))
        {
            return;
        }

        if (value.ValueKind is JsonValueKind.True or JsonValueKind.False)
        {
            _evaluates[(job.Namespace, job.ID)] = value.GetBoolean();
        }
        else
        {
            errors.Warn(Evaluate, () => $"{place}.{Evaluate}: was ignored, because it is not true or false.");
        }
    }

    private Job? ReadJob(JsonElement element, string place, DocumentErrors errors)
    {
        if (DocumentJob.Read(element, TextOf(element, nameof(Model.Job.Region)) ?? Region, place, errors) is not { } job)
        {
            return null;
        }

        if (!WasStored(element))
        {
            ValidateCounts(job, place, errors);
        }

        ReadEvaluate(element, job, place, errors);
        return TextOf(element, nameof(job.NodePool)) is null
            && seed.Namespaces?.LastOrDefault(ns => ns.Name == job.Namespace)?.NodePoolConfiguration is { } pools
            ? job with { NodePool = pools.Default }
            : job;
    }

    private void ValidateCounts(Job job, string place, DocumentErrors errors)
    {
        errors.AddRange(JobValidation.TotalCountErrors(job, limits).Select(error => $"{place}: {error}."));
        foreach (var (at, _) in (job.TaskGroups ?? []).Index().Where(group => group.Item.Count < 0))
        {
            errors.Add($"{place}.{nameof(job.TaskGroups)}[{at}]: {TaskGroupValidation.NegativeCount}.");
        }
    }

    /// <summary>
    /// Gets whether a job was saved or exported from a server, which can have other limits. Nomad: each stored job has a value for these
    /// members, and <c>nomad job run -output</c> writes null.
    /// </summary>
    private static bool WasStored(JsonElement job) =>
        IsPresent(job, nameof(Model.Job.Stop), out _) && IsPresent(job, nameof(Model.Job.VaultNamespace), out _);

    private static string? TextOf(JsonElement element, string name) =>
        IsPresent(element, name, out var value) && value.ValueKind == JsonValueKind.String && !value.ValueEquals(""u8)
            ? value.GetString()
            : null;

    private static bool IsPresent(JsonElement element, string name, out JsonElement value)
    {
        value = default;
        if (element.ValueKind == JsonValueKind.Object
            && CheckedJson.FindMember(element, name) is { ValueKind: not JsonValueKind.Null } found)
        {
            value = found;
            return true;
        }

        return false;
    }
}
