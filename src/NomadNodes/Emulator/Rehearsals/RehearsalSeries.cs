using NomadNodes.Allocations;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Replacements;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Rehearsals;

/// <summary>Rehearses a drain of this cluster with a fixed series of random seeds and orders, and reports the worst run.</summary>
internal sealed class RehearsalSeries(StateReplacer replacer, IRehearsalClusters clusters)
{
    /// <param name="request">A valid request.</param>
    public async Task<Outcome<RehearsalReport>> RunAsync(RehearseRequest request, RehearsalOptions options, CancellationToken cancellation)
    {
        // All runs use this state, because the cluster can change in the meantime.
        var saved = await replacer.CaptureAsync("rehearsal");
        if (!request.Select(saved.State, cancellation).Succeeded(out var nodes, out var error))
        {
            return error;
        }

        var drain = new DrainSpec(request.DeadlineNanoseconds, request.IgnoreSystemJobs);
        var batchJobs = JobsOfUnknownLength(saved.State);
        var settings = options.Simulation with { KeepsGarbage = true, EndlessJobs = batchJobs };
        var count = request.RunsFor(nodes.Count);
        List<RehearsalRun> runs = [];
        foreach (var number in Enumerable.Range(1, count))
        {
            options.Progress?.Report($"Playing run {number} of {count}");
            var order = DrainOrder.Of(nodes, number);
            var report = await clusters.RehearseAsync(
                saved.Parts.Time!.Value,
                settings with { Seed = number },
                rehearsal => rehearsal.RunAsync(saved, order, drain, request.ParsedLongest, cancellation));
            runs.Add(new RehearsalRun(report, order));
        }

        string?[] notes = [DescribeWaitingJobs(saved.State), batchJobs.Count == 0 ? null : DescribeBatchWork(batchJobs.Count, settings)];
        return RehearsalVerdict.Summarize(runs, options.IgnoreSystemOption) with { Note = string.Join(' ', notes.OfType<string>()) };
    }

    // Work without an allocation has no row, so a pass says nothing about it.
    private static string? DescribeWaitingJobs(Snapshot state)
    {
        var waits = new JobWaits(state);
        var names = Tables.RecordsOf(state.Jobs)
            .Where(job => job.Status != JobStatus.Dead && waits.Of(job).Count > 0)
            .Select(job => JobWaits.NameOf(new JobKey(job.Namespace, job.ID), job, group: null))
            .ToList();
        return names.Count == 0 ? null : $"These jobs were already waiting before the drain: {string.Join(", ", names)}.";
    }

    private static HashSet<(string Namespace, string ID)> JobsOfUnknownLength(Snapshot state) =>
    [
        .. Tables.RecordsOf(state.Allocs)
            .Where(alloc => alloc is { IsTerminal: false, Job.Type: JobType.Batch or JobType.Sysbatch })
            .Where(alloc => (alloc.Group?.Tasks ?? []).Any(task => task.IsMain && TaskConfig.RunFor(task) is null))
            .Select(alloc => (alloc.Namespace, alloc.JobID)),
    ];

    private static string DescribeBatchWork(int jobs, SimulationSettings settings) =>
        $"The length of {CountText.Of(jobs, "batch job")} is unknown. " + (settings.BatchDuration is { } stated
            ? $"Such work ends after {DurationText.Of(stated)}, the value of Simulation:BatchDuration."
            : "Such work keeps running, unless --Simulation:BatchDuration gives it a length.");
}

/// <summary>Provides the temporary clusters in which rehearsals run.</summary>
internal interface IRehearsalClusters
{
    /// <summary>Runs a rehearsal in a new cluster, which is empty, has a manual clock, and gets no requests.</summary>
    Task<RehearsalReport> RehearseAsync(DateTimeOffset start, SimulationSettings simulation, Func<Rehearsal, Task<RehearsalReport>> run);
}

/// <summary>What differs between the command and the endpoint.</summary>
/// <param name="Simulation">The settings of the copies.</param>
/// <param name="IgnoreSystemOption">The caller's name for the option that leaves system jobs running.</param>
/// <param name="Progress">Receives a line when a run begins.</param>
internal sealed record RehearsalOptions(SimulationSettings Simulation, string IgnoreSystemOption, IProgress<string>? Progress = null);
