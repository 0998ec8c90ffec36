using System.Globalization;
using System.Net.Sockets;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace NomadNodes.Http;

/// <summary>
/// The threads on which .NET waits for sockets. They pass each event to the thread pool, which takes a large part of the time to read
/// one node. Each of them serves many connections, so no long work may run there.
/// </summary>
internal static class SocketThreads
{
    private const string CountVariable = "DOTNET_SYSTEM_NET_SOCKETS_THREAD_COUNT";

    // Each thread has an open file.
    private const int MaxCount = 8;

    // The property is not public. The public form, DOTNET_SYSTEM_NET_SOCKETS_INLINE_COMPLETIONS, applies to all sockets, and slows down
    // the requests that must move to the thread pool. If a version of .NET lacks the property, all requests use the thread pool.
    private static readonly Lazy<PropertyInfo?> PreferInline = new(static () =>
        typeof(Socket).GetProperty("PreferInlineCompletions", BindingFlags.Instance | BindingFlags.NonPublic));

    /// <summary>Gets whether requests may use the threads. In a user's process, they also serve the user's code.</summary>
    internal static bool AreReserved { get; private set; }

    /// <summary>
    /// Asks for one thread per core. Only a program can call this, before it uses a socket. The gain is measured on Linux only.
    /// </summary>
    internal static void Reserve()
    {
        AreReserved = OperatingSystem.IsLinux();
        if (AreReserved && Environment.GetEnvironmentVariable(CountVariable) is null)
        {
            var count = Math.Min(Environment.ProcessorCount, MaxCount);
            Environment.SetEnvironmentVariable(CountVariable, count.ToString(CultureInfo.InvariantCulture));
        }
    }

    /// <summary>Sets whether code that awaits the socket continues on the socket's thread.</summary>
    internal static void SetInline(Socket socket, bool isInline) => PreferInline.Value?.SetValue(socket, isInline);

    /// <summary>
    /// Continues on the thread pool, unless the caller is already there. Code that has read a request body calls this, because after a
    /// series of quick reads the end of the body can arrive on a socket thread.
    /// </summary>
    internal static ConfiguredTaskAwaitable LeaveAsync() => Task.CompletedTask.ConfigureAwait(
        Thread.CurrentThread.IsThreadPoolThread ? ConfigureAwaitOptions.None : ConfigureAwaitOptions.ForceYielding);
}
