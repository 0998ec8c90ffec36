using System.Text.Json;
using NomadNodes.Model;

namespace NomadNodes.Emulator;

/// <summary>
/// Reads the jobs of a seed. Each is a job or the body of a registration (<c>{"Job": {…}}</c>), and can contain a list of allocations.
/// Missing members have the defaults of a registration.
/// </summary>
/// <param name="namespaces">The namespaces of the seed, which can have a default node pool.</param>
internal sealed class SeedJobs(IReadOnlyList<Namespace> namespaces)
{
    public const string Job = "Job";

    // The region of jobs without one.
    private const string Region = "global";

    /// <param name="root">The seed.</param>
    /// <param name="allocs">The allocations of the seed. Jobs that only they contain are also read.</param>
    /// <param name="errors">Receives the validation errors.</param>
    public (IReadOnlyList<Job> Jobs, IReadOnlyList<Allocation> Allocs) Read(
        JsonElement root, IReadOnlyList<Allocation> allocs, DocumentErrors errors)
    {
        List<Job> jobs = [];
        List<Allocation> all = [.. allocs];
        if (IsPresent(root, Job, out var single))
        {
            AddIfRead(ReadJob(single, Job, errors), jobs);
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
            AddJobsOfAllocations(root, jobs, errors);
        }

        return (jobs, all);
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
        if (IsPresent(element, nameof(StateDocument.Allocs), out var list) && list.ValueKind == JsonValueKind.Array)
        {
            allocs.AddRange(CheckedJson.ReadList(list, ModelJson.Default.Allocation, $"{place}.{nameof(StateDocument.Allocs)}", errors)
                .Select(alloc => alloc with { JobID = job.ID, Namespace = job.Namespace }));
        }
    }

    // Allocations as /v1/node/:id/allocations shows them: each has its job.
    private void AddJobsOfAllocations(JsonElement root, List<Job> jobs, DocumentErrors errors)
    {
        var known = jobs.Select(job => (job.Namespace, job.ID)).ToHashSet();
        var at = 0;
        foreach (var element in CheckedJson.FindMember(root, nameof(StateDocument.Allocs))!.Value.EnumerateArray())
        {
            var place = $"{nameof(StateDocument.Allocs)}[{at++}].{Job}";
            if (IsPresent(element, Job, out var sent) && ReadJob(sent, place, errors) is { } job && known.Add((job.Namespace, job.ID)))
            {
                jobs.Add(job);
            }
        }
    }

    private Job? ReadJob(JsonElement element, string place, DocumentErrors errors)
    {
        var job = DocumentJob.Read(element, TextOf(element, nameof(Model.Job.Region)) ?? Region, place, errors);
        return job is not null
            && TextOf(element, nameof(job.NodePool)) is null
            && namespaces.LastOrDefault(ns => ns.Name == job.Namespace)?.NodePoolConfiguration is { } pools
            ? job with { NodePool = pools.Default }
            : job;
    }

    private static string? TextOf(JsonElement element, string name) =>
        IsPresent(element, name, out var value) && value.ValueKind == JsonValueKind.String && !value.ValueEquals(""u8)
            ? value.GetString()
            : null;

    private static void AddIfRead(Job? job, List<Job> jobs)
    {
        if (job is not null)
        {
            jobs.Add(job);
        }
    }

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
