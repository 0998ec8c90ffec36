using NomadNodes.Emulator.Sweeps;

namespace NomadNodes.Tests.Emulator;

/// <summary>The runs of these sweeps share a lock, and a run that does not get it sends no request.</summary>
public sealed class ParallelSweepTests
{
    private static readonly string[] Runs = ["GET /v1/nodes#1:error", "GET /v1/nodes#1:errors", "GET /v1/nodes#1:lag"];
    private static readonly SweepTerms Terms = new(run => run, "", "", "", "", "");

    private readonly TaskCompletionSource _allHaveBegun = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly List<string> _begun = [];
    private readonly List<string> _progress = [];
    private int _running;

    [Fact]
    public async Task RunThatWasNotReached_IsRepeatedAlone_AndFindsItsBug()
    {
        var loop = CreateLoop(parallelRuns: 3, run => Reached(run, fails: run == Runs[2]));

        await loop.RunAsync(CancellationToken.None);

        Assert.StartsWith("The sweep has failed. 3 runs at 1 point: 1 failed, 2 passed, 0 not", $"{loop.Report}", StringComparison.Ordinal);
        Assert.Equal([$"1/3 {Runs[0]}: passed", $"2/3 {Runs[1]}: passed", $"3/3 {Runs[2]}: failed"], _progress);
    }

    [Theory]
    [InlineData(1, 3)]
    [InlineData(3, 5)]
    public async Task RunThatCannotBeReached_IsRepeatedOnce_OnlyInAParallelSweep(int parallelRuns, int expectedRuns)
    {
        var loop = CreateLoop(parallelRuns, run => run == Runs[0] ? Reached(run) : Skipped(run));

        await loop.RunAsync(CancellationToken.None);

        Assert.Equal(expectedRuns, _begun.Count);
        Assert.Equal(Runs[1..], loop.Report!.NotReached);
    }

    [Fact]
    public async Task SweepThatIsStoppedDuringTheRepetitions_SaysSo()
    {
        using var interrupt = new CancellationTokenSource();
        var loop = CreateLoop(parallelRuns: 3, run =>
        {
            if (run == Runs[1])
            {
                interrupt.Cancel();
            }

            return Reached(run);
        });

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => loop.RunAsync(interrupt.Token));

        Assert.StartsWith("The sweep was stopped after 2 of 3 runs: 0 failed, 2 passed", $"{loop.Report}", StringComparison.Ordinal);
    }

    private static SweepOutcome Reached(string? run, bool fails = false) => new(
        fails ? "broken" : null, new SweepView([new("GET /v1/nodes#1", Runs)], run, [new("", default, "", "")], [], Steps: 1, Story: ""));

    private static SweepOutcome Skipped(string run) => new(null, new SweepView([], run, [], [], Steps: 1, Story: ""));

    /// <summary>In a parallel sweep, all runs overlap once, and the first has the lock. A later run has it if it is alone.</summary>
    private SweepLoop CreateLoop(int parallelRuns, Func<string, SweepOutcome> withLock)
    {
        return new SweepLoop(new SweepSetup(Terms) { ParallelRuns = parallelRuns, Progress = _progress.Add }, RunAsync);

        async Task<SweepOutcome> RunAsync(RunOrder order, CancellationToken stop)
        {
            if (order.Name is not { } run)
            {
                return Reached(null);
            }

            var overlaps = Begin(run) <= Runs.Length && parallelRuns > 1;
            await Task.Yield();
            if (overlaps)
            {
                await _allHaveBegun.Task;
            }

            var isAlone = Interlocked.Decrement(ref _running) == 0;
            return (overlaps ? run == Runs[0] : isAlone) ? withLock(run) : Skipped(run);
        }
    }

    private int Begin(string run)
    {
        Interlocked.Increment(ref _running);
        lock (_begun)
        {
            _begun.Add(run);
            if (_begun.Count == Runs.Length)
            {
                _allHaveBegun.SetResult();
            }

            return _begun.Count;
        }
    }
}
