using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Runtime.Versioning;

namespace NomadNodes.Cli.Exec;

/// <summary>
/// The <c>sleep</c> on the PATH of a script. Each call of sleep.sh appends a line to a file, and waits on a named pipe. So it starts as
/// fast as a shell, and needs no HTTP client, certificate or token.
/// </summary>
internal sealed class SleepProgram : IDisposable
{
    private const string Name = "sleep";
    private const string FolderPrefix = "nomadnodes-sleep-";

    private static readonly Lazy<string?> FolderProblem = new(FindFolderProblem);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory(FolderPrefix);
    private readonly List<Call> _open = [];
    private readonly Func<TimeSpan, CancellationToken, Task> _sleep;
    private readonly StreamReader _calls;
    private string _incompleteLine = "";

    [UnsupportedOSPlatform("windows")]
    private SleepProgram(string usual, Func<TimeSpan, CancellationToken, Task> sleep)
    {
        var programs = _folder.CreateSubdirectory("bin").FullName;
        var program = Path.Combine(programs, Name);
        WriteProgram(program, ScriptFor(usual));
        SearchPath = programs + Path.PathSeparator + Environment.GetEnvironmentVariable("PATH");
        _calls = new StreamReader(Open("calls", FileMode.CreateNew, FileAccess.ReadWrite));
        _sleep = sleep;
    }

    /// <summary>Gets a note for the user if the temporary folder cannot hold this program, or null.</summary>
    public static string? Problem => FolderProblem.Value is { } problem
        ? $"sleep takes real time, because the temporary folder {Path.GetTempPath()} {problem}. Set TMPDIR to another folder."
        : null;

    /// <summary>Gets the value of PATH with which a command finds this program.</summary>
    public string SearchPath { get; }

    /// <summary>Returns null on a system without a <c>sleep</c> to replace, and if there is a <see cref="Problem"/>.</summary>
    /// <param name="sleep">Waits on the cluster's clock.</param>
    public static SleepProgram? Create(Func<TimeSpan, CancellationToken, Task> sleep) =>
        !OperatingSystem.IsWindows() && Problem is null && ProgramPath.Find(Name) is { } usual ? new SleepProgram(usual, sleep) : null;

    /// <summary>Begins the new sleeps, and ends those that are over or whose process has ended.</summary>
    public void Serve()
    {
        var lines = (_incompleteLine + _calls.ReadToEnd()).Split('\n');
        _incompleteLine = lines[^1];
        foreach (var words in lines[..^1].Select(line => line.Split(' ')))
        {
            Begin(words[0], SleepArguments.Parse(words[1..]));
        }

        foreach (var ended in _open.FindAll(call => !call.Continue()))
        {
            _open.Remove(ended);
            ended.Dispose();
        }
    }

    /// <summary>Leaves the open sleeps to the system's <c>sleep</c>.</summary>
    public void Dispose()
    {
        Serve();
        _open.ForEach(call => call.Dispose());
        _calls.Dispose();
        try
        {
            _folder.Delete(recursive: true);
        }
        catch (IOException)
        {
            // The script has removed the folder, or a process that it has left behind still writes to it.
        }
    }

    /// <summary>Tries what sleep.sh needs. A shell skips a program that cannot run, and says nothing.</summary>
    private static string? FindFolderProblem()
    {
        if (OperatingSystem.IsWindows())
        {
            return null;
        }

        DirectoryInfo? folder = null;
        try
        {
            folder = Directory.CreateTempSubdirectory(FolderPrefix);
            var program = Path.Combine(folder.FullName, "probe");
            WriteProgram(program, "#!/bin/sh\ncommand -p mkfifo \"$0.pipe\" 2>/dev/null\n");
            using var probe = Process.Start(program);
            probe.WaitForExit();
            return probe.ExitCode == 0 ? null : "gets no named pipe from mkfifo";
        }
        catch (Win32Exception)
        {
            return "lets no program run, as with the mount option noexec";
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return "is missing or cannot be written";
        }
        finally
        {
            folder?.Delete(recursive: true);
        }
    }

    [UnsupportedOSPlatform("windows")]
    private static void WriteProgram(string path, string text)
    {
        File.WriteAllText(path, text);
        File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserExecute);
    }

    private string ScriptFor(string usual)
    {
        static string InQuotes(string path) => path.Replace("'", @"'\''", StringComparison.Ordinal);

        using var template = new StreamReader(typeof(SleepProgram).Assembly.GetManifestResourceStream("sleep.sh")!);
        return template.ReadToEnd().ReplaceLineEndings("\n")
            .Replace("@SERVER@", Environment.ProcessId.ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal)
            .Replace("@FOLDER@", InQuotes(_folder.FullName), StringComparison.Ordinal)
            .Replace("@USUAL@", InQuotes(usual), StringComparison.Ordinal);
    }

    private void Begin(string pipe, TimeSpan? span)
    {
        // Without a reader, opening the pipe for writing would block. The process can have ended already.
        using var reader = Open(pipe, FileMode.Open, FileAccess.ReadWrite);
        _open.Add(new Call(Open(pipe, FileMode.Open, FileAccess.Write), ended => span is null ? null : _sleep(span.Value, ended)));
        File.Delete(reader.Name);
    }

    private FileStream Open(string name, FileMode mode, FileAccess access) =>
        new(Path.Combine(_folder.FullName, name), mode, access, FileShare.ReadWrite, bufferSize: 0);

    private sealed class Call : IDisposable
    {
        private readonly CancellationTokenSource _ended = new();
        private readonly FileStream _pipe;
        private readonly Task? _sleep;

        /// <param name="begin">Begins the sleep, or returns null to leave it to the system's <c>sleep</c>.</param>
        public Call(FileStream pipe, Func<CancellationToken, Task?> begin) => (_pipe, _sleep) = (pipe, begin(_ended.Token));

        /// <summary>Sends a line to the process. Returns whether it still sleeps on the cluster's clock.</summary>
        public bool Continue()
        {
            var goesOn = _sleep is { IsCompleted: false };
            try
            {
                _pipe.Write(_sleep is { IsCompletedSuccessfully: true } ? "over\n"u8 : "\n"u8);
                return goesOn;
            }
            catch (IOException)
            {
                // A signal has ended the process, so the pipe has no reader.
                return false;
            }
        }

        public void Dispose()
        {
            _ended.Cancel();
            _ended.Dispose();
            _pipe.Dispose();
        }
    }
}
