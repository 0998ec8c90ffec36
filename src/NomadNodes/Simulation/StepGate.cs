using System.Diagnostics.CodeAnalysis;

namespace NomadNodes.Simulation;

/// <summary>
/// A lock for steps of the simulation and for replacements of the whole state, so that a step that was decided on the old state is never
/// applied to the new one. A replacement cancels the current step, so that it does not wait for a large placement.
/// </summary>
[SuppressMessage(
    "Design",
    "CA1001:Types that own disposable fields should be disposable",
    Justification = "Neither a semaphore without a wait handle nor a source without a timer holds resources.")]
internal sealed class StepGate
{
    private readonly SemaphoreSlim _gate = new(1, 1);
    private readonly Lock _lock = new();
    private CancellationTokenSource _step = new();
    private int _waiting;

    /// <summary>Enters the gate to replace the state. Disposing the result leaves it.</summary>
    public async ValueTask<Releaser> EnterAsync(CancellationToken cancellation = default)
    {
        lock (_lock)
        {
            _waiting++;
            _step.Cancel();
        }

        try
        {
            await _gate.WaitAsync(cancellation);
            return new Releaser(_gate);
        }
        finally
        {
            lock (_lock)
            {
                _waiting--;
            }
        }
    }

    /// <summary>Enters the gate for a step. The token is cancelled when a replacement of the state waits.</summary>
    public async ValueTask<(Releaser Releaser, CancellationToken Cancellation)> EnterStepAsync(CancellationToken cancellation)
    {
        await _gate.WaitAsync(cancellation);
        lock (_lock)
        {
            if (_waiting == 0 && !_step.TryReset())
            {
                _step = new CancellationTokenSource();
            }

            return (new Releaser(_gate), _step.Token);
        }
    }

    /// <summary>Cancels the current step.</summary>
    public void CancelStep()
    {
        lock (_lock)
        {
            _step.Cancel();
        }
    }

    public readonly struct Releaser(SemaphoreSlim gate) : IDisposable
    {
        public void Dispose() => gate.Release();
    }
}
