using System.Collections.Concurrent;
using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>
/// Runs the components of the simulation. After a commit or at a due time, it runs them in order, one step at a time, until none of them
/// has work. It uses no thread while it waits.
/// </summary>
internal sealed partial class SimulationLoop : ICommitObserver, IAsyncDisposable
{
    private readonly List<ComponentRunner> _runners = [];
    private readonly ConcurrentQueue<Action> _callbacks = new();
    private readonly Channel<bool> _signals =
        Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite, SingleReader = true });
    private readonly CancellationTokenSource _stopping = new();
    private readonly SettleRequests _settling = new();
    private readonly StateStore _store;
    private readonly StepGate _gate;
    private readonly CurrentMode _mode;
    private readonly SeededRandom _random;
    private readonly SimulatedClock _clock;
    private readonly NodeAgentStates _agents;
    private readonly ProgressWatch _progress;
    private readonly FailedParts _failed;
    private readonly ILogger _log;
    private Task _running = Task.CompletedTask;
    private int _isStopped;
    private bool _isLeaderless;
    private long _awaitedWrites;

    /// <param name="components">The components in the order in which they run.</param>
    public SimulationLoop(
        IEnumerable<ISimulationComponent> components,
        StateStore store,
        StepGate gate,
        CurrentMode mode,
        SeededRandom random,
        SimulatedClock clock,
        NodeAgentStates agents,
        ProgressWatch progress,
        FailedParts failed,
        ILogger<SimulationLoop> log)
    {
        _store = store;
        _gate = gate;
        _mode = mode;
        _random = random;
        _clock = clock;
        _agents = agents;
        _failed = failed;
        _log = log;
        _progress = progress;
        _runners.AddRange(
            components.Where(component => component.IsEnabled).Select(component => new ComponentRunner(component, clock, Signal)));
    }

    /// <summary>Gets why the simulation, or a component of it, does not run. A failed save is the storage's to report.</summary>
    public IEnumerable<string> Failures => _running.Exception is { } ended
        ? [$"The simulation has stopped: {ended.GetBaseException().Message} Start the server again."]
        : from runner in _runners
          let failure = runner.LastFailure
          where failure is not (null or Storage.StorageException)
          select failure is NoProgressException
              ? failure.Message
              : $"The simulation component {runner.Component.Name} fails: {failure.Message} The log has details.";

    /// <summary>Starts the loop. Before that, commits are only recorded. It can be called only once.</summary>
    public void Start() => _running = Task.Run(RunAsync);

    public void OnCommitted(Snapshot snapshot, IReadOnlyList<StateChange> changes) =>
        Post(() => NotifyAll(component => component.OnCommitted(snapshot, changes)));

    public void OnReplaced(Snapshot snapshot)
    {
        Post(() =>
        {
            _progress.Reset();
            _runners.ForEach(runner => runner.Restart());
            NotifyAll(component => component.OnReplaced(snapshot));
        });
        foreach (var node in _agents.Ids)
        {
            OnAgentChanged(node);
        }
    }

    public void OnAgentChanged(UuidKey node) => Post(() => NotifyAll(component => component.OnAgentChanged(node)));

    /// <summary>Pauses all components, because their work is that of the leader.</summary>
    public void OnLeaderLost() => Post(() => _isLeaderless = true);

    public void OnLeaderElected()
    {
        var now = _clock.GetUtcNow();
        Post(() =>
        {
            _isLeaderless = false;
            NotifyAll(component => component.OnLeaderElected(now));
        });
    }

    /// <summary>
    /// Runs a callback between two steps and then checks all components. It can be called from any thread, and the callbacks run in order.
    /// </summary>
    public void Post(Action callback)
    {
        _callbacks.Enqueue(callback);
        Signal();
    }

    /// <summary>Waits until all work is done that was caused by commits or due before the call.</summary>
    /// <exception cref="Storage.StorageException">A write could not be saved. The component tries again later.</exception>
    /// <exception cref="NoProgressException">The work does not end.</exception>
    /// <exception cref="OperationCanceledException">The caller has cancelled the wait, or the server is stopping.</exception>
    public async Task SettleAsync(CancellationToken cancellation)
    {
        var settled = _settling.Add();
        _signals.Writer.TryWrite(true);
        if (Volatile.Read(ref _isStopped) == 1)
        {
            _settling.CancelAll();
        }

        await settled.WaitAsync(cancellation);
    }

    /// <summary>Prevents further steps.</summary>
    public void Stop()
    {
        if (Interlocked.Exchange(ref _isStopped, 1) == 1)
        {
            return;
        }

        _stopping.Cancel();
        _gate.CancelStep();
        _signals.Writer.TryComplete();
        _settling.CancelAll();
    }

    public async ValueTask DisposeAsync()
    {
        Stop();
        await _running;
        _runners.ForEach(runner => runner.Dispose());
        _stopping.Dispose();
    }

    private void Signal()
    {
        _settling.Touch();
        _signals.Writer.TryWrite(true);
    }

    private async Task RunAsync()
    {
        _store.WriteContext.IsSimulated = true;
        while (await _signals.Reader.WaitToReadAsync())
        {
            _signals.Reader.TryRead(out _);
            while (await RoundAsync())
            {
            }
        }
    }

    /// <summary>Runs each component once. Returns true if another round is necessary.</summary>
    private async Task<bool> RoundAsync()
    {
        var seen = _settling.Latest;
        var hasActed = false;
        // Without a common time, components that are due at the same time could run in another order.
        var time = new RoundTime(_clock.Epoch, _clock.StandsStill, _clock.GetUtcNow());
        foreach (var runner in _runners)
        {
            if (_stopping.IsCancellationRequested)
            {
                return false;
            }

            runner.ResumeAfterWrite(_store.OutsideWrites);
            runner.WasSkipped = runner.Failure is not null;
            if (!runner.WasSkipped)
            {
                hasActed |= await StepAsync(runner, time);
            }
        }

        if (hasActed || _runners.Exists(static runner => runner is { WasSkipped: true, Failure: null }))
        {
            return true;
        }

        _progress.OnIdle(time.Now);
        _settling.Complete(seen, _runners.Select(runner => runner.Failure).FirstOrDefault(failure => failure is not null));
        return _settling.Latest != seen;
    }

    private async Task<bool> StepAsync(ComponentRunner runner, RoundTime time)
    {
        var cancellation = CancellationToken.None;
        try
        {
            if (time.StandsStill)
            {
                await WaitForOutsideWritesAsync();
            }

            (var step, cancellation) = await _gate.EnterStepAsync(_stopping.Token);
            using var entered = step;
            if (time.Epoch != _clock.Epoch)
            {
                // A reset or a restore has set the clock back.
                return true;
            }

            RunCallbacks();
            var snapshot = _store.Current;
            if (time.StandsStill && (!_clock.StandsStill || time.Now != _clock.GetUtcNow()))
            {
                // The clock was started or advanced. The snapshot can have later writes, whose delays must not count from the round's time.
                return true;
            }

            var context = new SimulationContext(snapshot, time.Now, time.StandsStill, _mode.Value.Simulation, _random)
            {
                UseJobTimes = _mode.UseJobTimes,
                Version = _mode.ApiVersion,
                Cancellation = cancellation,
            };
            var result = _isLeaderless ? StepResult.Idle : await runner.Component.StepAsync(context);
            if (result.HasActed || result.Next <= time.Now)
            {
                _progress.Count(runner.Component, result.Subject, time.Now);
            }

            runner.Recover();
            if (!result.HasActed)
            {
                runner.WakeAt(result.Next);
            }

            return result.HasActed;
        }
        catch (Exception error) when (_stopping.IsCancellationRequested && error is OperationCanceledException or ObjectDisposedException)
        {
            // The server is stopping. The remaining work is found again at the next start.
            return false;
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            // The state is being replaced. The step is repeated afterwards.
            return true;
        }
        catch (NoProgressException error)
        {
            LogStalled(_log, error.Message);
            runner.Stall(error, _store.OutsideWrites);
            // The other components still have to handle the last write of the stalled component.
            return true;
        }
        catch (Exception error)
        {
            // No caller waits for the step, so the exception is logged here. The step is repeated later.
            LogFailed(_log, error, runner.Component.Name);
            runner.Pause(error);
            return false;
        }
    }

    // A write that changes an agent wakes the loop before its commit. The first components would miss that commit, and later ones would
    // act before them, so the same calls would not give the same history.
    private async ValueTask WaitForOutsideWritesAsync()
    {
        var writes = _store.OutsideWrites;
        if (writes != _awaitedWrites)
        {
            _awaitedWrites = writes;
            // A write that fails is its caller's to report.
            await _store.WaitForWritesAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private void NotifyAll(Action<ISimulationComponent> notify) =>
        _runners.ForEach(runner => _failed.Notify(runner.Component, notify, static (component, notify) => notify(component)));

    private void RunCallbacks()
    {
        while (_callbacks.TryDequeue(out var callback))
        {
            callback();
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "The simulation component {Component} failed and will run again")]
    private static partial void LogFailed(ILogger logger, Exception error, string component);

    [LoggerMessage(Level = LogLevel.Error, Message = "{Reason}")]
    private static partial void LogStalled(ILogger logger, string reason);

    private readonly record struct RoundTime(int Epoch, bool StandsStill, DateTimeOffset Now);
}
