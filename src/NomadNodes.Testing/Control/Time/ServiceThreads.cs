using System.Collections.Concurrent;
using System.Diagnostics;

namespace NomadNodes.Testing.Control;

/// <summary>
/// Knows whether a thread runs code of the service. Compiling, or a busy machine, can stretch a few statements beyond any pause. The code
/// of the service is each asynchronous flow that has used the clock or belongs to a host on that clock, and what that flow has started on
/// the thread pool. This type is thread-safe.
/// </summary>
/// <param name="isOtherServer">Returns whether a request of this code to an address is one of its <see cref="Calls"/>.</param>
internal sealed class ServiceThreads(Func<Endpoint, bool> isOtherServer)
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

    public ServiceCalls Calls { get; } = new();

    /// <summary>Gets whether another thread runs code of the service.</summary>
    public bool IsAnyRunning => _entered.Any(static entry =>
        entry.Key != Thread.CurrentThread
        && (entry.Key.ThreadState & (System.Threading.ThreadState.WaitSleepJoin | System.Threading.ThreadState.Stopped)) == 0
        && Stopwatch.GetElapsedTime(entry.Value) < LongestRun);

    /// <summary>Gets whether the calling code belongs to a service for which this address is that of another server.</summary>
    public static bool IsOtherServerOfThisFlow(Endpoint endpoint) => Flow.Value?.IsOtherServer(endpoint) is true;

    /// <summary>Stops counting the rest of the calling asynchronous method as code of a service.</summary>
    public static void Unmark() => Flow.Value = null;

    /// <summary>Counts the rest of the calling asynchronous method as code of the service.</summary>
    public void Mark()
    {
        CallListeners.Start();
        Flow.Value = this;
        Enter();
    }

    private bool IsOtherServer(Endpoint endpoint) => isOtherServer(endpoint);

    private void Enter() => _entered.TryAdd(Thread.CurrentThread, Stopwatch.GetTimestamp());
}
