using System.Collections.Concurrent;
using System.Diagnostics;

namespace NomadNodes.Emulator.Sweeps;

/// <summary>
/// Makes the runs of a sweep. The fixture compiles this folder, too, so NomadSweep and <c>exec --sweep</c> have the same rules.
/// </summary>
/// <param name="setup">What the user has asked for.</param>
/// <param name="runOnce">Makes one run with a new server.</param>
internal sealed class SweepLoop(SweepSetup setup, Func<RunOrder, CancellationToken, Task<SweepOutcome>> runOnce)
{
    // The limit of a run stays near a day.
    private const int MostRounds = 500;

    private static readonly TimeSpan FirstLimit = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan ShortestLimit = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan LongerInRealTime = TimeSpan.FromMinutes(3);

    // A test can work for a while without steps. The clean run shows for how long, and this time is added.
    private static readonly TimeSpan ShortestStall = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<(Reaction, bool), Lazy<Task<SweepOutcome>>> _prolongedCleanRuns = [];

    /// <summary>Gets the results so far, or null before the first run with a failure.</summary>
    public SweepReport? Report { get; private set; }

    /// <summary>Gets the exception of a clean run that has failed, or null.</summary>
    public Exception? CleanException { get; private set; }

    private RunOrder FirstOrder => new(Name: null, setup.RunTimeout ?? FirstLimit) { LongestStall = 2 * ShortestStall };

    /// <summary>Returns why the sweep cannot begin, or null if <see cref="Report"/> is complete.</summary>
    public async Task<string?> RunAsync(CancellationToken cancellationToken)
    {
        if (setup.OnlyRun is { } only)
        {
            if (setup.ComparesWithCleanRun && await runOnce(FirstOrder, cancellationToken) is { Error: not null } failed)
            {
                return RefusalAfter(failed);
            }

            Report = SweepReport.ForOnly(only, setup);
            setup.Progress(Report.Add(only, await RunOnlyAsync(only, cancellationToken)));
            return null;
        }

        var start = Stopwatch.GetTimestamp();
        var clean = await runOnce(FirstOrder, cancellationToken);
        if (RefusalAfter(clean) is { } refusal)
        {
            CleanException = clean.Exception;
            return refusal;
        }

        var order = OrderAfter(clean, Stopwatch.GetElapsedTime(start));
        var report = Report = new SweepReport(PointsOf(clean), setup) { Clean = clean.Seen };
        var isParallel = setup.ParallelRuns > 1 && report.Runs.Count > 1;
        await Parallel.ForEachAsync(
            report.Runs,
            new ParallelOptions { MaxDegreeOfParallelism = setup.ParallelRuns, CancellationToken = cancellationToken },
            async (run, stop) => await JudgeAsync(clean, order with { Name = run, IsAlone = !isParallel }, stop));
        foreach (var run in report.WithoutResult)
        {
            cancellationToken.ThrowIfCancellationRequested();
            await JudgeAsync(clean, order with { Name = run }, cancellationToken);
        }

        return null;
    }

    /// <summary>
    /// Makes a run, and adds its result to the report. A run that was not reached gets a result only if it was alone, because another run
    /// can have kept it from its point, for example with a lock file.
    /// </summary>
    private async Task JudgeAsync(SweepOutcome clean, RunOrder order, CancellationToken stop)
    {
        var (run, report) = (order.Name!, Report!);
        var (call, error) = RunName.IsProlonged(run) ? await TryWaitingAsync(clean, order, stop) : default;
        var (own, outcome) = await RunWithReactionAsync(order with { ProlongedCall = call, Reaction = Reaction.Timers }, stop);
        outcome = outcome with { ErrorAfterWaiting = error };
        var result = RunVerdict.Of(run, outcome).Result;
        if (result is RunResult.NotReached && !order.IsAlone)
        {
            return;
        }

        // An interrupt during the repetition must not lose the finding.
        var progress = report.Add(run, outcome);
        var passesAgain = result is RunResult.Failed && !outcome.HasPassedAgain && await PassesAsync(own, stop);
        setup.Progress(passesAgain ? report.Add(run, outcome with { HasPassedAgain = true }) : progress);
    }

    /// <summary>Makes the clean runs only if they can change the result.</summary>
    private async Task<SweepOutcome> RunOnlyAsync(string run, CancellationToken stop)
    {
        var order = FirstOrder with { Name = run };
        var outcome = await runOnce(order, stop);
        if (!outcome.HasEndedEarly)
        {
            return outcome;
        }

        var (call, error) = await TryWaitingAsync(await runOnce(FirstOrder, stop), FirstOrder, stop);
        if (call is null)
        {
            return outcome with { ErrorAfterWaiting = error };
        }

        var prolonged = order with { ProlongedCall = call, Reaction = Reaction.Timers };
        var judged = outcome.Error is null ? RunWithReactionAsync(prolonged, stop) : ExcuseAsync(order, outcome, prolonged, stop);
        return (await judged).Outcome;
    }

    /// <summary>Makes a run with the order's time to react, or with the longest one that the test can bear.</summary>
    private async Task<(RunOrder Order, SweepOutcome Outcome)> RunWithReactionAsync(RunOrder order, CancellationToken stop)
    {
        var outcome = await runOnce(order, stop) with { IsShortened = order.Reaction is not Reaction.Timers };
        var isExcusable = outcome is { Error: not null, Reaction: not Reaction.TwoMinutes }
            && await IsFailedByItsEndAsync(order with { Reaction = outcome.Reaction }, stop);
        return isExcusable ? await ExcuseAsync(order, outcome, order with { Reaction = outcome.Reaction - 1 }, stop) : (order, outcome);
    }

    /// <summary>
    /// Replaces a failed run by one with another end. A failure that does not repeat depends on chance and not on the end, so it stays.
    /// </summary>
    private async Task<(RunOrder Order, SweepOutcome Outcome)> ExcuseAsync(
        RunOrder order, SweepOutcome failed, RunOrder otherEnd, CancellationToken stop)
    {
        if ((await runOnce(order, stop)).Error is not { } repeated)
        {
            return (order, failed with { HasPassedAgain = true });
        }

        var (own, outcome) = await RunWithReactionAsync(otherEnd, stop);
        return (own, outcome with { ExcusedErrors = [failed.Error!, repeated, .. outcome.ExcusedErrors] });
    }

    /// <summary>
    /// Decides whether a run has failed only because of the time at which it ended. Long runs are slow, so passing runs do not ask.
    /// </summary>
    private async Task<bool> IsFailedByItsEndAsync(RunOrder order, CancellationToken stop)
    {
        // A test that fails at this end even without a failure shows nothing about the service.
        if (await ErrorOfCleanRunAsync(order, stop) is not null)
        {
            return true;
        }

        if (order.Reaction is not Reaction.Timers)
        {
            return false;
        }

        var longest = order with { WaitsLongest = true };
        if (await ErrorOfCleanRunAsync(longest, stop) is not null)
        {
            return true;
        }

        // The last timer can begin a round that only a failure causes, such as the first one after a restart. A round ends, and the harm
        // of a wrong retry stays. This also excuses a bug whose effect is gone at the longest end, which only a check of the history or of
        // the requests finds.
        return await PassesAsync(order with { Reaction = Reaction.RealMinutes }, stop) && await PassesAsync(longest, stop);
    }

    private async Task<bool> PassesAsync(RunOrder order, CancellationToken stop) =>
        RunVerdict.Of(order.Name!, await runOnce(order, stop)).Result is RunResult.Passed;

    /// <summary>The first run that needs a prolonged clean run makes it, while other runs go on.</summary>
    private async Task<string?> ErrorOfCleanRunAsync(RunOrder order, CancellationToken stop)
    {
        var run = new Lazy<Task<SweepOutcome>>(() => runOnce(order with { Name = null }, stop));
        return (await _prolongedCleanRuns.GetOrAdd((order.Reaction, order.WaitsLongest), run).Value).Error;
    }

    /// <summary>
    /// Makes the second clean run, which shows whether the test still passes if its last RunUntilAsync goes on. If that run fails, the
    /// sweep prolongs no run.
    /// </summary>
    private async Task<Waiting> TryWaitingAsync(SweepOutcome clean, RunOrder order, CancellationToken stop)
    {
        if (clean.UntilCalls == 0)
        {
            return default;
        }

        var error = await ErrorOfCleanRunAsync(order with { ProlongedCall = clean.UntilCalls }, stop);
        return new Waiting(error is null ? clean.UntilCalls : null, error);
    }

    private string? RefusalAfter(SweepOutcome clean)
    {
        if (clean.Error is not null)
        {
            var text = clean.Explain(clean.Error);
            // The story has only the mistakes of the default cluster.
            var others = clean.Seen.Mistakes.Where(mistake => !text.Contains(mistake.Text, StringComparison.Ordinal));
            var mistakes = others.Select(one => $"{one.Level}: {one.Kind}: {one.Text}");
            return "The clean run has failed, without an injected failure. A sweep needs a test that passes.\n"
                + SweepReport.Indent(string.Join('\n', [text, .. mistakes]));
        }

        if (clean.Seen.Points.Count == 0)
        {
            return "The sweep has no point, because no request of a service has reached the server. Hidden requests are no points.";
        }

        if (PointsOf(clean).Count == 0)
        {
            var last = clean.Seen.Points.GroupBy(point => point.Name.Split('#')[0], (_, points) => points.Last().Name);
            return $"The clean run has no request at the point {setup.OnlyPoint}. It has reached these points:\n"
                + SweepReport.Indent(string.Join('\n', last));
        }

        var runs = PointsOf(clean).SelectMany(point => point.Runs).ToList();
        if (setup.NeedsCrash && !runs.Exists(RunName.IsCrash))
        {
            const string NoCrash = "The sweep has no run with a crash, which needs a write or a declared point.";
            return setup.HowToCrash is { } advice ? $"{NoCrash} To test a crash, {advice}." : NoCrash;
        }

        if (runs.Count == 0)
        {
            return "The sweep has no run, because none of its failures applies to a point. A lost response needs a write, "
                + "and a crash needs a write of a service that StartService has started. "
                + "The failures cut, closed and gap need an event stream.";
        }

        // Like a single run, the few runs of a point each show whether they need the clock.
        return setup.OnlyPoint is null && clean.Seen.HasStoppedClock && !clean.HasRunTheClock && runs.Exists(RunName.TakesTime)
            ? "The sweep cannot begin, because the clean run took no step of its manual clock, and most failures end only when time "
                + $"passes. {setup.Terms.HowToMoveTheClock}"
            : null;
    }

    private List<PointView> PointsOf(SweepOutcome clean) =>
        [.. clean.Seen.Points.Where(point => setup.OnlyPoint is null || point.Name == setup.OnlyPoint)];

    private RunOrder OrderAfter(SweepOutcome clean, TimeSpan duration)
    {
        var limit = ShortestLimit + TimeSpan.FromSeconds(10 * Math.Ceiling(duration.TotalSeconds));
        if (clean.Seen.HasRealClock || setup.RealTime)
        {
            limit += LongerInRealTime * Math.Min(clean.Seen.Rounds, MostRounds);
        }

        return new RunOrder(Name: null, setup.RunTimeout ?? limit) { LongestStall = ShortestStall + duration };
    }

    /// <param name="Call">The number of the call of RunUntilAsync that can go on, or null.</param>
    /// <param name="Error">The message of a test that cannot wait, or null.</param>
    private readonly record struct Waiting(int? Call, string? Error);
}

/// <summary>What the loop asks of one run.</summary>
/// <param name="Name">The name of the run, or null for a clean run.</param>
/// <param name="Limit">The real time after which the run hangs.</param>
internal sealed record RunOrder(string? Name, TimeSpan Limit)
{
    /// <summary>Gets the real time for which a failure can wait for a clock that nothing moves.</summary>
    public required TimeSpan LongestStall { get; init; }

    /// <summary>Gets whether no other run is in progress at the same time.</summary>
    public bool IsAlone { get; init; } = true;

    /// <summary>Gets the number, from 1, of the call of RunUntilAsync that goes on after its condition is met, or null.</summary>
    public int? ProlongedCall { get; init; }

    /// <summary>Gets how that call goes on.</summary>
    public Reaction Reaction { get; init; }

    /// <summary>Gets whether <see cref="Reaction.Timers"/> takes the longest time to react, and does not end at the last timer.</summary>
    public bool WaitsLongest { get; init; }
}
