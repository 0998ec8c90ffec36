using System.Collections.Concurrent;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.Storage;
using NomadNodes.Tests.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Simulation;

public sealed class SimulationLoopTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Fact]
    public async Task Parts_HaveTurns_UntilNoneHasAnythingToDo()
    {
        var order = new List<string>();
        ScriptedComponent Part(string name, int acts) => new(_ =>
        {
            order.Add(name);
            return ValueTask.FromResult(acts-- > 0 ? StepResult.Acted : StepResult.Idle);
        });
        await using var bench = await StartAsync(Part("a", 1), Part("b", 2));

        await bench.SettleAsync();

        Assert.Equal(["a", "b", "a", "b", "a", "b"], order.Take(6));
        Assert.Equal(["a", "b"], order.TakeLast(2));
    }

    [Fact]
    public async Task Components_SeeEveryCommit_InOrder_BeforeTheyDecide()
    {
        var part = new ScriptedComponent(_ => ValueTask.FromResult(StepResult.Idle));
        await using var bench = await StartAsync(part);
        await bench.Store.PutAsync(1);
        await bench.Store.PutAsync(2);
        await bench.ResetAsync();

        await bench.SettleAsync();

        Assert.Equal(["replaced 7", "committed 8", "committed 9", "replaced 7"], part.Notes);
    }

    [Fact]
    public async Task Components_DoNotDecideDuringAWriteFromOutside_IfTheClockStandsStill()
    {
        var inside = new TaskCompletionSource();
        var goOn = new TaskCompletionSource();
        var seen = new List<int>();
        var first = new ScriptedComponent(async _ =>
        {
            inside.TrySetResult();
            await goOn.Task;
            return StepResult.Idle;
        });
        await using var bench = await StartAsync(first, new ScriptedComponent(context =>
        {
            seen.Add(context.Snapshot.Nodes.Count);
            return ValueTask.FromResult(StepResult.Idle);
        }));
        await inside.Task.WaitAsync(Timeouts.Long);
        var held = bench.Storage.HoldAsync();
        var write = bench.Store.PutAsync(1);
        await held;

        goOn.SetResult();
        bench.Storage.Release();

        await write;
        await bench.SettleAsync();
        Assert.Equal([1], seen.Distinct());
    }

    [Fact]
    public async Task Settling_WaitsForWhatAPartWrote_AndForWhatThatLeadsTo()
    {
        NodeRegistrar? registrar = null;
        await using var bench = await StartAsync(new ScriptedComponent(async context =>
        {
            if (context.Snapshot.Nodes.Count is 0 or >= 5)
            {
                return StepResult.Idle;
            }

            await registrar!.RegisterAsync([StateWrites.Node(context.Snapshot.Nodes.Count)]);
            return StepResult.Acted;
        }));
        registrar = bench.Get<NodeRegistrar>();

        await bench.Store.PutAsync(0);
        await bench.SettleAsync();

        Assert.Equal(5, bench.Store.Current.Nodes.Count);
    }

    [Fact]
    public async Task Advance_DoesEachThingAtItsTime_AlsoWhatOneLeadsToOnTheWay()
    {
        var due = default(DateTimeOffset?);
        var seen = new List<TimeSpan>();
        var start = default(DateTimeOffset);
        await using var bench = await StartAsync(new ScriptedComponent(context =>
        {
            if (start == default)
            {
                (start, due) = (context.Now, context.Now + Second);
            }

            if (context.Now < due)
            {
                return ValueTask.FromResult(StepResult.Until(due));
            }

            seen.Add(context.Now - start);
            due = context.Now + (seen.Count * Second);
            return ValueTask.FromResult(StepResult.Acted);
        }));

        await bench.AdvanceAsync(10 * Second);

        Assert.Equal([1d, 2, 4, 7], seen.Select(time => time.TotalSeconds));
        Assert.Equal(start + (10 * Second), bench.Clock.GetUtcNow());
        Assert.Equal(start + (11 * Second), due);
    }

    [Fact]
    public async Task Components_SeeTheSameTimeInARound_IfTheClockRuns()
    {
        var times = new ConcurrentQueue<DateTimeOffset>();
        SimulationBench? running = null;
        var first = new ScriptedComponent(context =>
        {
            times.Enqueue(context.Now);
            running?.RealTime.Advance(Second);
            return ValueTask.FromResult(StepResult.Idle);
        });
        await using var bench = new SimulationBench(first, new ScriptedComponent(context =>
        {
            times.Enqueue(context.Now);
            return ValueTask.FromResult(StepResult.Idle);
        }));
        bench.Clock.Change(ClockMode.Real, 1);
        running = bench;

        await bench.InitializeAsync();
        await bench.SettleAsync();
        await bench.SettleAsync();

        Assert.All(times.Chunk(2), round => Assert.Equal(round[0], round[^1]));
        Assert.True(times.Distinct().Count() > 1, "The clock did not run.");
    }

    [Fact]
    public async Task Round_BeginsAgain_IfAnAdvanceAndAWriteOvertakeIt()
    {
        var goOn = new TaskCompletionSource();
        var inside = new TaskCompletionSource();
        var steps = new ConcurrentQueue<(string Name, DateTimeOffset Now, int Nodes)>();
        ScriptedComponent Part(string name) => new(async context =>
        {
            steps.Enqueue((name, context.Now, context.Snapshot.Nodes.Count));
            inside.TrySetResult();
            await goOn.Task;
            return StepResult.Idle;
        });
        await using var bench = await StartAsync(Part("a"), Part("b"));
        var start = bench.Clock.GetUtcNow();
        await inside.Task.WaitAsync(Timeouts.Long);

        bench.Clock.RunNext(bench.Clock.GetTimestamp() + Second.Ticks, bench.Clock.Epoch);
        await bench.Store.PutAsync(1);
        goOn.SetResult();
        await bench.SettleAsync();

        Assert.Equal([("a", start, 0), ("a", start + Second, 1), ("b", start + Second, 1)], steps.Take(3));
    }

    [Fact]
    public async Task Advance_RunsTimersAndParts_InOneOrder()
    {
        var order = new List<string>();
        var due = new ClockSettings().Start + (2 * Second);
        await using var bench = await StartAsync(new ScriptedComponent(context =>
        {
            if (context.Now < due)
            {
                return ValueTask.FromResult(StepResult.Until(due));
            }

            if (!order.Contains("part"))
            {
                order.Add("part");
            }

            return ValueTask.FromResult(StepResult.Idle);
        }));
        await using var first = bench.Clock.CreateTimer(_ => order.Add("first"), null, Second, Timeout.InfiniteTimeSpan);
        await using var last = bench.Clock.CreateTimer(_ => order.Add("last"), null, 3 * Second, Timeout.InfiniteTimeSpan);

        await bench.AdvanceAsync(3 * Second);

        Assert.Equal(["first", "part", "last"], order);
    }

    [Fact]
    public async Task Advances_ComeOneAfterTheOther()
    {
        await using var bench = await StartAsync();
        var start = bench.Clock.GetUtcNow();

        await Task.WhenAll(Enumerable.Range(1, 20).Select(seconds => bench.AdvanceAsync(seconds * Second)));

        Assert.Equal(start + (210 * Second), bench.Clock.GetUtcNow());
    }

    [Fact]
    public async Task Advance_LeavesTheClockWhereItGot_IfItIsCancelled_AndTheNextOneGoesOn()
    {
        using var cancellation = new CancellationTokenSource();
        await using var bench = await StartAsync();
        var start = bench.Clock.GetUtcNow();
        bench.Clock.Schedule(Second, cancellation.Cancel);

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => bench.Driver.AdvanceAsync(10 * Second, cancellation.Token));
        Assert.Equal(start + Second, bench.Clock.GetUtcNow());
        await bench.AdvanceAsync(Second);
        Assert.Equal(start + (2 * Second), bench.Clock.GetUtcNow());
    }

    [Fact]
    public async Task Advance_NoticesACancellation_HoweverSoonTheWorkOfItsTimeEnds()
    {
        await using var bench = await StartAsync();
        for (var i = 0; i < 200; i++)
        {
            using var cancellation = new CancellationTokenSource();
            bench.Clock.Schedule(Second, cancellation.Cancel);

            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => bench.Driver.AdvanceAsync(10 * Second, cancellation.Token));
        }
    }

    [Fact]
    public async Task Advance_PassesThousandsOfThingsDue()
    {
        var ran = 0;
        await using var bench = await StartAsync();
        for (var i = 0; i < 5_000; i++)
        {
            bench.Clock.Schedule(TimeSpan.FromSeconds(i % 2_000), () => ran++);
        }

        await bench.AdvanceAsync(TimeSpan.FromHours(3));

        Assert.Equal(5_000, ran);
    }

    [Fact]
    public async Task Advance_EndsAtOnce_IfTheClockIsResetMeanwhile()
    {
        await using var bench = await StartAsync();
        var start = bench.Clock.GetUtcNow();
        bench.Clock.Schedule(Second, bench.Clock.Reset);

        await bench.AdvanceAsync(10 * Second);

        Assert.Equal(start, bench.Clock.GetUtcNow());
    }

    [Fact]
    public async Task Step_IsTakenAgainAfterAWhile_IfItFails_AndOthersGoOn()
    {
        var failure = new StorageException("The disk is full.");
        var failing = new ScriptedComponent(_ => failure is { } error ? throw error : ValueTask.FromResult(StepResult.Idle));
        var other = new ScriptedComponent(_ => ValueTask.FromResult(StepResult.Idle));
        await using var bench = await StartAsync(failing, other);

        Assert.Same(failure, await Assert.ThrowsAsync<StorageException>(bench.SettleAsync));
        var (failed, went) = (failing.Steps, other.Steps);
        await bench.Store.PutAsync(1);
        await Assert.ThrowsAsync<StorageException>(bench.SettleAsync);
        Assert.Equal(failed, failing.Steps);
        Assert.True(other.Steps > went);

        failure = null;
        bench.RealTime.Advance(Second);
        await bench.SettleAsync();
        Assert.True(failing.Steps > failed);
    }

    [Fact]
    public async Task Stop_EndsAllWaits_AndNoStepFollows()
    {
        var part = new ScriptedComponent(_ => ValueTask.FromResult(StepResult.Idle));
        await using var bench = await StartAsync(part);
        await bench.SettleAsync();
        var steps = part.Steps;

        bench.Loop.Stop();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(bench.SettleAsync);
        Assert.Equal(503, (await bench.Driver.AdvanceAsync(Second, default)).Error?.Status);
        await bench.Store.PutAsync(1);
        Assert.Equal(steps, part.Steps);
    }

    [Fact]
    public async Task Step_IsNotAppliedToAnotherState_IfAResetComesBetween()
    {
        var inside = new TaskCompletionSource();
        var goOn = new TaskCompletionSource();
        var part = new ScriptedComponent(async _ =>
        {
            inside.TrySetResult();
            await goOn.Task;
            return StepResult.Idle;
        });
        await using var bench = await StartAsync(part);
        await inside.Task.WaitAsync(Timeouts.Long);

        var reset = bench.ResetAsync();
        await bench.Store.PutAsync(1);
        Assert.False(reset.IsCompleted);
        goOn.SetResult();

        Assert.Equal(StateWrites.Fresh, await reset.WaitAsync(Timeouts.Long));
    }

    [Fact]
    public async Task LongStep_IsCancelled_IfAResetWaits_AndTakenAgainAfterIt()
    {
        var inside = new TaskCompletionSource();
        var seen = new List<int>();
        await using var bench = await StartAsync(new ScriptedComponent(async context =>
        {
            seen.Add(context.Snapshot.Nodes.Count);
            if (context.Snapshot.Nodes.Count > 0)
            {
                inside.TrySetResult();
                await Task.Delay(Timeout.Infinite, context.Cancellation);
            }

            return StepResult.Idle;
        }));
        await bench.Store.PutAsync(1);
        await inside.Task.WaitAsync(Timeouts.Long);

        await bench.ResetAsync().WaitAsync(Timeouts.Long);
        await bench.SettleAsync();

        Assert.Equal([1, 0], seen.SkipWhile(count => count == 0).Distinct());
    }

    [Fact]
    public async Task LongStep_IsCancelled_IfTheServerStops()
    {
        var inside = new TaskCompletionSource();
        var bench = await StartAsync(new ScriptedComponent(async context =>
        {
            inside.TrySetResult();
            await Task.Delay(Timeout.Infinite, context.Cancellation);
            return StepResult.Idle;
        }));
        await inside.Task.WaitAsync(Timeouts.Long);

        await bench.DisposeAsync().AsTask().WaitAsync(Timeouts.Long);
    }

    private static async Task<SimulationBench> StartAsync(params ISimulationComponent[] parts)
    {
        var bench = new SimulationBench(parts);
        await bench.InitializeAsync();
        return bench;
    }
}
