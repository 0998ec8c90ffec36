using NomadNodes.Model;

namespace NomadNodes.Emulator.Rehearsals;

/// <summary>Decides whether the runs of a rehearsal pass, and says it in words.</summary>
internal static class RehearsalVerdict
{
    /// <summary>Returns the worst run with the verdict on all: an unfinished one, or else the first that loses most.</summary>
    /// <param name="ignoreSystemOption">The caller's name for the option that leaves system jobs running.</param>
    public static RehearsalReport Summarize(IReadOnlyList<RehearsalRun> runs, string ignoreSystemOption)
    {
        var reports = runs.Select(run => run.Report).ToList();
        var (worst, order) = runs.OrderBy(run => run.Report.Finished)
            .ThenByDescending(run => LossOf(run.Report))
            .ThenByDescending(run => HasUnjudgedWork(run.Report))
            .First();
        var losing = reports.Count(report => LossOf(report) > 0);
        var unfinished = reports.Count(report => !report.Finished);
        var unjudged = reports.Count(HasUnjudgedWork);
        var passed = losing + unfinished + unjudged == 0;
        var varies = reports.Exists(report => report.Finished != worst.Finished || LossOf(report) != LossOf(worst));
        var cause = runs.All(run => run.Order.IsTogether) ? "chance" : "chance or on the order of the drains";
        var losses = reports.SelectMany(report => report.Jobs).Where(job => job.Lost > 0);
        var losesOnlySystemJobs = losing > 0 && losses.All(job => job.IsStoppedSystemJob);
        var all = CountText.Of(runs.Count, "run");
        string?[] sentences =
        [
            passed ? $"The rehearsal passed in {all}." : null,
            unfinished > 0 ? $"{unfinished} of {all} did not finish." : null,
            losing > 0 ? $"{losing} of {all} lost work." : null,
            unjudged > 0 ? $"{unjudged} of {all} had work that was not judged. Check yourself that its volumes let it move." : null,
            varies ? $"The result depends on {cause}, and the report shows the worst run." : null,
            LossOf(worst) > 0 || !worst.Finished ? order.Describe() : null,
            losesOnlySystemJobs
                ? $"Only system jobs of the selected nodes were lost. To leave them running, use {ignoreSystemOption}."
                : null,
        ];
        var verdict = string.Join(' ', sentences.OfType<string>());
        return worst with { Passed = passed, Runs = runs.Count, RunsWithLoss = losing, Verdict = verdict };
    }

    private static int LossOf(RehearsalReport report) => report.Jobs.Sum(job => job.Lost);

    private static bool HasUnjudgedWork(RehearsalReport report) => report.Jobs.Any(job => !job.Judged);
}

/// <summary>The report of one run, and how that run started its drains.</summary>
internal sealed record RehearsalRun(RehearsalReport Report, DrainOrder Order);
