using System.Threading.Channels;
using Microsoft.Extensions.Time.Testing;

namespace NomadNodes.Testing.Tests.Support;

/// <summary>Real time for a fixture, of which a test can skip a part. The test also ends each step of a host's start.</summary>
internal sealed class SkippingTime : TimeProvider
{
    public static readonly TimeSpan Step = TimeSpan.FromSeconds(5);

    private readonly Channel<FakeTimeProvider> _steps = Channel.CreateUnbounded<FakeTimeProvider>();
    private long _skipped;

    public override long GetTimestamp() => base.GetTimestamp() + Interlocked.Read(ref _skipped);

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        if (dueTime != Step)
        {
            return base.CreateTimer(callback, state, dueTime, period);
        }

        var step = new FakeTimeProvider();
        var timer = step.CreateTimer(callback, state, dueTime, period);
        _steps.Writer.TryWrite(step);
        return timer;
    }

    public void Skip(TimeSpan time) => Interlocked.Add(ref _skipped, (long)(time.TotalSeconds * TimestampFrequency));

    /// <summary>Completes when the fixture waits for the next step, so the previous one is over.</summary>
    public Task WaitForStepAsync() => _steps.Reader.WaitToReadAsync().AsTask().WaitAsync(Timeouts.TooLong);

    public async Task EndStepAsync()
    {
        var step = await _steps.Reader.ReadAsync().AsTask().WaitAsync(Timeouts.TooLong);
        Skip(Step);
        step.Advance(Step);
    }
}
