using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.History;
using NomadNodes.Emulator.Sweeps;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Scripts;

/// <summary>Gives the run of a script its result, from what the script has done. It reads no clock and keeps no state.</summary>
internal static class ScriptJudge
{
    private const int MaxShown = 3;

    private const string NotRepeatable = "A second start cannot show more, because it also changes the result of the clean run. "
        + "Check by hand what was left, or let the script skip the work that is done.";

    private const string NeedsAnotherStart = "That is safe only if something starts it again, as a timer does. "
        + "Test a hook together with the next step of its caller, as in sh -c './hook.sh && ./terminate-stand-in.sh'.";

    private const string CountsBothStarts = "That fails no run, because the check also sees the first start, and the script cannot "
        + "start twice in a clean run. Check by hand whether the second start has made a mistake.";

    private const string OtherNodes = "The count fails no run, because the script has worked on other nodes than in the clean run. "
        + "Check by hand whether it is right for those nodes.";

    private const string NoRequest = "fails, because no request has reached Nomad's API. Check that it uses NOMAD_ADDR. "
        + "Hidden requests and unknown paths do not count";

    // Whether a smaller group stops depends on which node the script chooses.
    private const int FewestThatCount = 2;

    private static readonly ScriptVerdict Passed = new(ScriptResult.Passed);

    /// <param name="first">The first start of the run.</param>
    /// <param name="clean">The start of the clean run, or null if this run has no planned failure.</param>
    /// <param name="second">The second start, or null before <see cref="ScriptResult.NeedsSecondStart"/>.</param>
    /// <param name="cleanSecond">That of a clean run, or null before <see cref="ScriptResult.NeedsCleanSecondStart"/>.</param>
    public static ScriptVerdict Judge(ScriptEnd first, ScriptEnd? clean, ScriptEnd? second = null, ScriptEnd? cleanSecond = null)
    {
        if (HarmOf(first) is { } harm)
        {
            return Fail(first.HungAfter is null ? $"{Exit(first)}, {(first.Code == 0 ? "but" : "and")} {harm}" : harm);
        }

        if (clean is null)
        {
            return first.Code == 0 ? PassUnlessStrict(first, first) : Fail(Exit(first));
        }

        if (Outages(first, clean) is [_, ..] outages)
        {
            return Fail($"{Exit(first)}, and stopped all allocations of {List(outages)}");
        }

        // A pipe can hide the exit code of a check, and a second start can do the work that the check has missed.
        if (UnmetOnlyIn(first, clean) is [var unmet, ..])
        {
            return Fail($"{Exit(first)}, and failed its check {unmet.Text}");
        }

        if (first.Code != 0 || (clean.HasChanged && !first.HasChanged))
        {
            return JudgeUnfinished(first, clean, second, cleanSecond);
        }

        if (Difference(first, clean) is { } left)
        {
            return Fail($"exited with 0, but {left}");
        }

        if (NodePicture.Surplus(first.OpenDrains, clean.OpenDrains) is [_, ..] drains)
        {
            return Fail($"exited with 0 during the drain of {List([.. drains.Select(node => node.Name)])}");
        }

        // Counts come last, so that they can fail a run, but never excuse one.
        var verdict = PassUnlessStrict(first, first);
        if (verdict != Passed || OtherCounts(first, clean) is not { } counts)
        {
            return verdict;
        }

        if (!first.HasChanged && !first.HasScaled)
        {
            return JudgeUnfinished(first, clean, second, cleanSecond);
        }

        var finding = $"exited with 0, but {counts}";
        return HasWorkedOnOtherNodes(first, clean) ? new(ScriptResult.Passed, PrintableText.Escape(finding), OtherNodes) : Fail(finding);
    }

    /// <summary>Fails a script that has done nothing. One that acts only through the stand-in for ssh has sent no request.</summary>
    public static ScriptVerdict JudgeIdleness(ScriptEnd end) => end.HasSentRequest || end.HasChanged ? Passed : Fail(NoRequest);

    /// <summary>Judges a run whose first start has given up, or has skipped its work.</summary>
    private static ScriptVerdict JudgeUnfinished(ScriptEnd first, ScriptEnd clean, ScriptEnd? second, ScriptEnd? cleanSecond)
    {
        if (second is null)
        {
            return new(ScriptResult.NeedsSecondStart);
        }

        var verdict = JudgeSecondStart(first, clean, second, cleanSecond);
        if (verdict == Passed && first.Code == 0)
        {
            // A timer's script can rightly skip a turn, and a hook cannot. The server sees the same in both.
            verdict = new(ScriptResult.Passed, EarlyExit(first), NeedsAnotherStart);
        }

        if (verdict.Result is not ScriptResult.Passed || OtherCounts(second, clean) is not { } counts)
        {
            return verdict;
        }

        var earlier = verdict == Passed ? Exit(first) : verdict.Finding;
        var finding = $"{earlier}, and after a second start, {PrintableText.Escape(counts)}";
        if (HasWorkedOnOtherNodes(second, clean))
        {
            return new(ScriptResult.Passed, finding, $"{OtherNodes} {verdict.Advice}".TrimEnd());
        }

        return cleanSecond is null ? new(ScriptResult.NeedsCleanSecondStart)
            : OtherCounts(cleanSecond, clean) is null ? new(ScriptResult.Failed, finding)
            : new(ScriptResult.NotTested, finding, NotRepeatable);
    }

    private static ScriptVerdict JudgeSecondStart(ScriptEnd first, ScriptEnd clean, ScriptEnd second, ScriptEnd? cleanSecond)
    {
        var trouble = TroubleOf(second, clean);
        var hasSucceeded = second.Code == 0 && UnmetOnlyIn(second, clean) is [];
        // The second start can withdraw a hint of the first one.
        if ((trouble is null && hasSucceeded) || second.Mistakes.Intersect(first.Mistakes).Any())
        {
            return PassUnlessStrict(first, second);
        }

        if (cleanSecond is null)
        {
            return new(ScriptResult.NeedsCleanSecondStart);
        }

        var exit = EarlyExit(first);
        if (trouble is not null && TroubleOf(cleanSecond, clean) is null)
        {
            return Fail($"{exit}, and {trouble}");
        }

        // A script that is not meant to run twice is excused only for what it also does after the clean run.
        if (HarmOf(second, excuse: cleanSecond) is { } harm)
        {
            return Fail($"{exit}, and a second start {harm}");
        }

        if (second.Mistakes.Except(cleanSecond.Mistakes).ToList() is [_, ..] mistakes)
        {
            return Fail($"{exit}, and a second start got {List(mistakes)}");
        }

        // A script can refuse work that is done. It then does so after the clean run, too.
        if (second.Code != 0 && second.HungAfter is null && cleanSecond.Code == 0)
        {
            return Fail($"{exit}, and a second start {Exit(second)}, although it exits with 0 after the clean run");
        }

        if (trouble is null && UnmetOnlyIn(second, cleanSecond).Find(check => !IsUnmetIn(first, check)) is { } late)
        {
            var finding = $"{exit}, and a second start failed its check {late.Text}";
            var canStartTwice = cleanSecond.Code == 0 && TroubleOf(cleanSecond, clean) is null;
            return canStartTwice ? Fail(finding) : new(ScriptResult.Passed, PrintableText.Escape(finding), CountsBothStarts);
        }

        if (trouble is null)
        {
            return Passed;
        }

        var left = Difference(first, clean) ?? "left the nodes and pools as the clean run does";
        return new(ScriptResult.NotTested, PrintableText.Escape($"{exit}, and {left}"), NotRepeatable);
    }

    private static List<UnmetCheck> UnmetOnlyIn(ScriptEnd end, ScriptEnd clean) =>
        [.. end.UnmetChecks.Where(check => !IsUnmetIn(clean, check))];

    private static bool IsUnmetIn(ScriptEnd end, UnmetCheck check) => end.UnmetChecks.Any(other => other.Id == check.Id);

    /// <summary>Returns what is wrong after a second start, apart from its exit code, or null.</summary>
    private static string? TroubleOf(ScriptEnd second, ScriptEnd clean) =>
        HarmOf(second) is { } harm ? $"a second start {harm}"
        : Difference(second, clean) is { } left ? $"after a second start, {left}"
        : second.Mistakes.Count > 0 ? $"a second start got {List(second.Mistakes)}"
        : null;

    /// <param name="excuse">Another start, whose kinds of harm do not count.</param>
    private static string? HarmOf(ScriptEnd end, ScriptEnd? excuse = null) =>
        end.LostWork is { } warning && excuse?.LostWork is null ? $"terminated a machine or purged a node that ran jobs: {warning}"
        : end.HungAfter is { } limit && excuse?.HungAfter is null ? $"hangs: it has not ended within {DurationText.Of(limit)} of real time"
        : null;

    private static List<string> Outages(ScriptEnd end, ScriptEnd clean) =>
    [
        .. from stopped in end.LowestRunning
           let kept = clean.LowestRunning.GetValueOrDefault(stopped.Key)
           where stopped.Value == 0 && kept >= FewestThatCount
           select $"{NameOf(stopped.Key)} (the clean run kept {kept})",
    ];

    private static string? Difference(ScriptEnd end, ScriptEnd clean) =>
        end.Cluster.DifferencesFrom(clean.Cluster) is [_, ..] differences ? List(differences) : null;

    private static string? OtherCounts(ScriptEnd end, ScriptEnd clean)
    {
        List<string> differences =
        [
            .. from expected in clean.Counts
               let count = end.Counts.GetValueOrDefault(expected.Key)
               where count != expected.Value
               select $"{NameOf(expected.Key)} has the count {count} (the clean run left {expected.Value})",
        ];
        return differences.Count > 0 ? List(differences) : null;
    }

    // A correct script can scale a job by what runs on the node that it has chosen.
    private static bool HasWorkedOnOtherNodes(ScriptEnd end, ScriptEnd clean) => end.NodesWorkedOn.Except(clean.NodesWorkedOn).Any();

    private static string NameOf(GroupKey key) =>
        $"the group {key.TaskGroup} of the job {(key.Namespace == "default" ? "" : $"{key.Namespace}/")}{key.JobID}";

    private static ScriptVerdict PassUnlessStrict(ScriptEnd first, ScriptEnd last) =>
        last.Mistakes.Count == 0 ? Passed : Fail($"{Exit(first)}, and got {List(last.Mistakes)}");

    private static ScriptVerdict Fail(string finding) => new(ScriptResult.Failed, PrintableText.Escape(finding));

    private static string Exit(ScriptEnd end) => end.HasCrashed ? "was killed" : $"exited with {end.Code}";

    private static string EarlyExit(ScriptEnd end) =>
        end.Code != 0 ? Exit(end)
        : end.HasScaled ? "exited with 0 without a change of a node or a pool"
        : "exited with 0 without a change";

    private static string List(IReadOnlyList<string> items) =>
        string.Join(", ", items.Take(MaxShown)) + (items.Count > MaxShown ? $", and {items.Count - MaxShown} more" : "");
}

/// <param name="Finding">One line that continues the words "The script"; empty if there is nothing to report.</param>
/// <param name="Advice">What the user can do about a finding that fails no run.</param>
internal sealed record ScriptVerdict(ScriptResult Result, string Finding = "", string Advice = "")
{
    public string Sentence => $"The script {Finding}.";
}

internal enum ScriptResult
{
    Passed,
    Failed,

    /// <summary>A second start has not mended the run, but it also changes the result of a clean run.</summary>
    NotTested,

    /// <summary>The command must start once more in the same cluster.</summary>
    NeedsSecondStart,

    /// <summary>The command must start twice in a cluster without a failure.</summary>
    NeedsCleanSecondStart,
}
