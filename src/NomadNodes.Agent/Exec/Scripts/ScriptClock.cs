using System.Diagnostics;
using NomadNodes.Emulator.Scripts;
using NomadNodes.Simulation;
using NomadNodes.Storage;

namespace NomadNodes.Cli.Exec;

/// <summary>
/// Moves the clock of the default cluster while a script's process runs, also through restarts: never slower than real time, and ahead
/// while the script waits.
/// </summary>
internal sealed class ScriptClock(ServerApp server)
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(4);

    private TimeSpan _behind;
    private (ScriptTime Time, long Real, TimeSpan Elapsed)? _last;

    /// <summary>Moves the clock until the command has ended.</summary>
    public async Task RunAsync(Task command, SleepProgram? sleeps)
    {
        while (!command.IsCompleted)
        {
            sleeps?.Serve();
            if (!await TryMoveAsync())
            {
                await command.WaitAsync(LookInterval).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    /// <summary>Sleeps on the cluster's clock, also through a reset or a restart.</summary>
    public async Task SleepAsync(TimeSpan span, CancellationToken cancellation)
    {
        while (span > TimeSpan.Zero)
        {
            if (FindTime() is { } time)
            {
                span = await time.SleepAsync(span, cancellation);
                continue;
            }

            var start = Stopwatch.GetTimestamp();
            await Task.Delay(LookInterval, cancellation);
            span -= Stopwatch.GetElapsedTime(start);
        }
    }

    /// <summary>Returns when no restart is in progress.</summary>
    public async Task WaitForClusterAsync()
    {
        while (FindTime() is null)
        {
            await Task.Delay(LookInterval, server.Stopping);
        }
    }

    /// <summary>Returns whether the clock has jumped.</summary>
    private async Task<bool> TryMoveAsync()
    {
        if (FindTime() is not { } time)
        {
            return false;
        }

        try
        {
            await KeepUpAsync(time);
            return await time.TryJumpAsync();
        }
        catch (Exception error) when (error is StorageException or NoProgressException || FindTime() != time)
        {
            // The simulation logs its failures and tries again. After a restart, the next look finds the new cluster.
            return false;
        }
    }

    /// <summary>Adds the real time that the clock has missed. Every clock stands still during a look, and a manual one always.</summary>
    private async Task KeepUpAsync(ScriptTime time)
    {
        var (real, elapsed) = (Stopwatch.GetTimestamp(), time.Elapsed);
        if (_last is { } last && last.Time == time)
        {
            var behind = _behind + Stopwatch.GetElapsedTime(last.Real, real) - (elapsed - last.Elapsed);
            _behind = behind > TimeSpan.Zero ? behind : TimeSpan.Zero;
        }

        _last = (time, real, elapsed);
        if (_behind > LookInterval)
        {
            await time.CatchUpAsync(_behind);
        }
    }

    /// <summary>Returns null while the server restarts.</summary>
    private ScriptTime? FindTime()
    {
        try
        {
            return server.Cluster.Scripts.Time is { IsStopping: false } time ? time : null;
        }
        catch (ObjectDisposedException)
        {
            return null;
        }
    }
}
