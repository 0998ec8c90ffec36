using NomadNodes.Allocations;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>Rehearses a drain of this cluster with a fixed series of random seeds, and reports the worst run.</summary>
internal sealed class RehearsalSeries(StateReplacer replacer, IClusterDirectory clusters)
{
    /// <param name="request">A valid request.</param>
    /// <param name="simulation">The settings of the copies.</param>
    /// <param name="keepsBatchRunning">Whether batch work of unknown length that runs at the start never ends by itself.</param>
    public async Task<Outcome<RehearsalReport>> RunAsync(
        RehearseRequest request, SimulationSettings simulation, bool keepsBatchRunning, CancellationToken cancellation)
    {
        // All runs use this state, because the cluster can change in the meantime.
        var saved = await replacer.CaptureAsync("rehearsal");
        if (!request.Select(saved.State).Succeeded(out var nodes, out var error))
        {
            return error;
        }

        var drain = new DrainSpec(request.DeadlineNanoseconds, request.IgnoreSystemJobs);
        var batchJobs = JobsOfUnknownLength(saved.State);
        var settings = simulation with { KeepsGarbage = true, EndlessJobs = keepsBatchRunning ? batchJobs : null };
        List<RehearsalReport> runs = [];
        foreach (var seed in Enumerable.Range(1, request.RunsFor(nodes.Count)))
        {
            runs.Add(await clusters.RehearseAsync(
                saved.Parts.Time!.Value,
                settings with { Seed = seed },
                rehearsal => rehearsal.RunAsync(saved, nodes, drain, request.ParsedLongest, cancellation)));
        }

        return Summarize(runs) with { Note = batchJobs.Count == 0 ? "" : DescribeBatchWork(batchJobs.Count, settings) };
    }

    /// <summary>Returns the worst run with the verdict on all: an unfinished one, or else the first that loses most.</summary>
    public static RehearsalReport Summarize(IReadOnlyList<RehearsalReport> runs)
    {
        var worst = runs.OrderBy(run => run.Finished).ThenByDescending(LossOf).First();
        var losing = runs.Count(run => LossOf(run) > 0);
        var unfinished = runs.Count(run => !run.Finished);
        var passed = losing + unfinished == 0;
        var all = CountText.Of(runs.Count, "run");
        string?[] sentences =
        [
            passed ? $"The rehearsal passed in {all}." : null,
            unfinished > 0 ? $"{unfinished} of {all} did not finish." : null,
            losing > 0 ? $"{losing} of {all} lost work." : null,
            runs.Any(run => run.Finished != worst.Finished || LossOf(run) != LossOf(worst))
                ? "The result depends on chance, and the report shows the worst run."
                : null,
        ];
        var verdict = string.Join(' ', sentences.OfType<string>());
        return worst with { Passed = passed, Runs = runs.Count, RunsWithLoss = losing, Verdict = verdict };
    }

    private static int LossOf(RehearsalReport run) => run.Jobs.Sum(job => job.Lost);

    private static HashSet<(string Namespace, string ID)> JobsOfUnknownLength(Snapshot state) =>
    [
        .. Tables.RecordsOf(state.Allocs)
            .Where(alloc => alloc is { IsTerminal: false, Job.Type: JobType.Batch or JobType.Sysbatch })
            .Where(alloc => (alloc.Group?.Tasks ?? []).Any(task => task.IsMain && TaskConfig.RunFor(task) is null))
            .Select(alloc => (alloc.Namespace, alloc.JobID)),
    ];

    private static string DescribeBatchWork(int jobs, SimulationSettings settings) =>
        $"The length of {CountText.Of(jobs, "batch job")} is unknown. " + (settings.EndlessJobs is null
            ? $"Such work ends after {DurationText.Of(settings.BatchDuration)}, the value of Simulation:BatchDuration."
            : "Such work keeps running, unless --Simulation:BatchDuration gives it a length.");
}
