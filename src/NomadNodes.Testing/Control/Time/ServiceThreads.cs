using System.Collections.Concurrent;
using System.Diagnostics;

namespace NomadNodes.Testing.Control;

/// <summary>
/// Knows whether a thread runs code of the service. Compiling, or a busy machine, can stretch a few statements beyond any pause. The code
/// of the service is each asynchronous flow that has used the clock or belongs to a host on that clock, and what that flow has started on
/// the thread pool. This type is thread-safe.
/// </summary>
/// <param name="calls">Receives the calls that this code makes.</param>
internal sealed class ServiceThreads(ServiceCalls calls)
{
    // A thread that waits in a call of the operating system looks like one that runs.
    private static readonly TimeSpan LongestRun = TimeSpan.FromSeconds(5);

    private static readonly AsyncLocal<ServiceThreads?> Flow = new(static change =>
    {
        change.PreviousValue?._entered.TryRemove(Thread.CurrentThread, out _);
        // Other threads inherit the flow that starts them, and may only wait in the operating system, like the file watcher of a host.
        if (Thread.CurrentThread.IsThreadPoolThread)
        {
            change.CurrentValue?.Enter();
        }
    });

    private readonly ConcurrentDictionary<Thread, long> _entered = new();

    /// <summary>Gets the calls of the service to which the calling code belongs, or null if it belongs to none.</summary>
    public static ServiceCalls? CallsOfThisFlow => Flow.Value?.Calls;

    public ServiceCalls Calls => calls;

    /// <summary>Gets whether another thread runs code of the service.</summary>
    public bool IsAnyRunning => _entered.Any(static entry =>
        entry.Key != Thread.CurrentThread
        && (entry.Key.ThreadState & (System.Threading.ThreadState.WaitSleepJoin | System.Threading.ThreadState.Stopped)) == 0
        && Stopwatch.GetElapsedTime(entry.Value) < LongestRun);

    /// <summary>Stops counting the rest of the calling asynchronous method as code of a service.</summary>
    public static void Unmark() => Flow.Value = null;

    /// <summary>Counts the rest of the calling asynchronous method as code of the service.</summary>
    public void Mark()
    {
        CallListeners.Start();
        Flow.Value = this;
        Enter();
    }

    private void Enter() => _entered.TryAdd(Thread.CurrentThread, Stopwatch.GetTimestamp());
}
