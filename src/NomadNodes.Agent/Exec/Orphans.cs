using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;

namespace NomadNodes.Cli.Exec;

/// <summary>
/// Ends the processes that a command leaves behind, such as the sleep of a script that a signal has ended. Only Linux can make them
/// children of this process. On other systems, this type does nothing.
/// </summary>
internal sealed class Orphans : IAsyncDisposable
{
    private const int SetChildSubreaper = 36;
    private const int NoHang = 1;
    private const string Threads = "/proc/self/task";
    private const string MarkName = "STARTED_BY_NOMADNODES";

    private static readonly string MarkValue = Environment.ProcessId.ToString(CultureInfo.InvariantCulture);
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(10);

    private readonly Lock _lock = new();
    private readonly bool _isAdopting = OperatingSystem.IsLinux()
        && File.Exists($"{Threads}/{Environment.ProcessId}/children")
        && Control(SetChildSubreaper, 1, 0, 0, 0) == 0;

    private PosixSignalRegistration? _childEnded;
    private bool _needsMark;

    /// <summary>
    /// Marks the command if this process already has children. A shell leaves it some, such as the reader of <c>2> >(tee log)</c>. They
    /// and their orphans do not belong to the command, and lack the variable.
    /// </summary>
    public void Mark(ProcessStartInfo command)
    {
        _needsMark = _isAdopting && Collect(except: 0).Count > 0;
        if (_needsMark)
        {
            command.Environment[MarkName] = MarkValue;
        }
    }

    /// <summary>Collects orphans as they end. Otherwise, a command that waits for the end of one would wait forever.</summary>
    /// <param name="command">The process of the command, whose exit code .NET collects.</param>
    public void CollectBeside(int command)
    {
        if (_isAdopting && OperatingSystem.IsLinux())
        {
            _childEnded = PosixSignalRegistration.Create(PosixSignal.SIGCHLD, _ => Collect(except: command));
            Collect(except: command);
        }
    }

    /// <summary>Sends SIGTERM to each orphan, and SIGKILL if it has not ended after some time.</summary>
    public async ValueTask DisposeAsync()
    {
        _childEnded?.Dispose();
        var waited = Stopwatch.StartNew();
        HashSet<int> asked = [];
        // The end of an orphan makes its children orphans. One of another user cannot be ended.
        while (_isAdopting && Collect(except: 0).FindAll(IsOfCommand) is { Count: > 0 } running && waited.Elapsed < 2 * Grace)
        {
            var signal = waited.Elapsed < Grace ? UnixSignals.Terminate : UnixSignals.Kill;
            foreach (var orphan in running.Where(orphan => asked.Add(orphan) || signal == UnixSignals.Kill))
            {
                UnixSignals.Send(orphan, signal);
            }

            await Task.Delay(LookInterval);
        }
    }

    private bool IsOfCommand(int child)
    {
        try
        {
            return !_needsMark || File.ReadAllText($"/proc/{child}/environ").Split('\0').Contains($"{MarkName}={MarkValue}");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The process has ended, or belongs to another user.
            return false;
        }
    }

    /// <summary>Removes the children that have ended, and returns the others.</summary>
    private List<int> Collect(int except)
    {
        lock (_lock)
        {
            var children = Directory.GetDirectories(Threads).SelectMany(ChildrenOf);
            return [.. children.Where(child => child != except && Wait(child, 0, NoHang) == 0)];
        }
    }

    private static IEnumerable<int> ChildrenOf(string thread)
    {
        try
        {
            return File.ReadAllText($"{thread}/children")
                .Split(' ', StringSplitOptions.RemoveEmptyEntries)
                .Select(id => int.Parse(id, CultureInfo.InvariantCulture));
        }
        catch (IOException)
        {
            // The thread has ended, and another one has its children.
            return [];
        }
    }

    [DllImport("libc", EntryPoint = "prctl")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern int Control(int option, nuint second, nuint third, nuint fourth, nuint fifth);

    [DllImport("libc", EntryPoint = "waitpid")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern int Wait(int process, nint status, int options);
}
