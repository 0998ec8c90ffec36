using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;

namespace NomadNodes.Cli.Exec;

/// <summary>
/// Ends the processes that a command leaves behind, such as the sleep of a script that a signal has ended. Only Linux can make them
/// children of this process. On other systems, this type only starts the commands. It is thread-safe.
/// </summary>
internal sealed class Orphans : IDisposable
{
    private const int SetChildSubreaper = 36;
    private const int NoHang = 1;
    private const string Threads = "/proc/self/task";
    private const string MarkName = "STARTED_BY_NOMADNODES";

    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(10);

    // The environment of a process is empty while it loads another program. After env -i, it stays empty.
    private static readonly TimeSpan LongestLoad = TimeSpan.FromMilliseconds(250);

    private readonly Lock _lock = new();
    private readonly bool _isAdopting = OperatingSystem.IsLinux()
        && File.Exists($"{Threads}/{Environment.ProcessId}/children")
        && Control(SetChildSubreaper, 1, 0, 0, 0) == 0;

    // The commands that run, by their process ID, each with the variable that its processes inherit.
    private readonly Dictionary<int, string> _marks = [];
    private PosixSignalRegistration? _childEnded;
    private bool _hasForeignChildren;
    private int _starts;

    /// <summary>Starts a command. Call <see cref="EndAsync"/> after its exit.</summary>
    public Process Start(ProcessStartInfo command)
    {
        if (!_isAdopting || !OperatingSystem.IsLinux())
        {
            return Process.Start(command)!;
        }

        // Without the lock, a command that ends at once could be collected as an orphan, and lose its exit code.
        lock (_lock)
        {
            if (_childEnded is null)
            {
                // A shell can leave this process some children, such as the reader of 2> >(tee log).
                _hasForeignChildren = Collect().Count > 0;
                // A command that waits for the end of an orphan would wait forever if nothing collected it.
                _childEnded = PosixSignalRegistration.Create(PosixSignal.SIGCHLD, _ => Collect());
            }

            var mark = command.Environment[MarkName] = $"{Environment.ProcessId}-{++_starts}";
            var process = Process.Start(command)!;
            _marks[process.Id] = $"{MarkName}={mark}";
            return process;
        }
    }

    /// <summary>Sends SIGTERM to each orphan of a command, and SIGKILL if it has not ended after some time.</summary>
    /// <param name="command">The command, which has ended.</param>
    /// <param name="kill">A token that ends this time, so that the orphans of a killed command run no trap.</param>
    public async Task EndAsync(Process command, CancellationToken kill)
    {
        string? mark;
        lock (_lock)
        {
            if (!_marks.Remove(command.Id, out mark))
            {
                return;
            }
        }

        var waited = Stopwatch.StartNew();
        HashSet<int> asked = [];
        // The end of an orphan makes its children orphans. One of another user cannot be ended.
        while (waited.Elapsed < 2 * Grace)
        {
            var mayStillLoad = waited.Elapsed < LongestLoad;
            var (running, hasUnknown) = FindOrphans(mark);
            if (running.Count == 0 && !(hasUnknown && mayStillLoad))
            {
                return;
            }

            var signal = waited.Elapsed < Grace && !kill.IsCancellationRequested ? UnixSignals.Terminate : UnixSignals.Kill;
            foreach (var orphan in running.Where(orphan => asked.Add(orphan) || signal == UnixSignals.Kill))
            {
                UnixSignals.Send(orphan, signal);
            }

            await Task.Delay(LookInterval, CancellationToken.None);
        }
    }

    public void Dispose() => _childEnded?.Dispose();

    private static string[]? EnvironmentOf(int child)
    {
        try
        {
            return File.ReadAllText($"/proc/{child}/environ").Split('\0', StringSplitOptions.RemoveEmptyEntries);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The process has ended, or belongs to another user.
            return null;
        }
    }

    /// <summary>A process can drop its mark. It is ended as soon as it cannot belong to anything else.</summary>
    /// <returns>The orphans of the command, and whether a child without an environment can be a further one.</returns>
    private (List<int> Orphans, bool HasUnknown) FindOrphans(string mark)
    {
        lock (_lock)
        {
            var children = Collect();
            var ownsAll = _marks.Count == 0 && !_hasForeignChildren;
            if (ownsAll)
            {
                return (children, HasUnknown: false);
            }

            List<int> orphans = [];
            var hasUnknown = false;
            foreach (var child in children)
            {
                var variables = EnvironmentOf(child);
                hasUnknown |= variables is [];
                if (variables?.Contains(mark) is true)
                {
                    orphans.Add(child);
                }
            }

            return (orphans, hasUnknown);
        }
    }

    /// <summary>Removes the children that have ended, and returns the others. .NET collects the commands.</summary>
    private List<int> Collect()
    {
        lock (_lock)
        {
            var children = Directory.GetDirectories(Threads).SelectMany(ChildrenOf);
            return [.. children.Where(child => !_marks.ContainsKey(child) && Wait(child, 0, NoHang) == 0)];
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
