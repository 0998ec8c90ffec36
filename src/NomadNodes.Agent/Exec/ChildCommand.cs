using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text;

namespace NomadNodes.Cli.Exec;

/// <summary>
/// Runs a command as a shell does: with the streams of this process, with its signals, and with a shell's exit codes. The command can run
/// several times at once. This type is thread-safe.
/// </summary>
internal sealed class ChildCommand : IDisposable
{
    private const int CannotRun = 126;
    private const int NotFound = 127;
    private const int Signalled = 128;

    private static readonly TimeSpan InterruptTimeout = TimeSpan.FromSeconds(5);

    private static readonly (PosixSignal Signal, int Number)[] Forwarded =
    [
        (PosixSignal.SIGHUP, UnixSignals.HangUp), (PosixSignal.SIGINT, UnixSignals.Interrupt),
        (PosixSignal.SIGQUIT, UnixSignals.Quit), (PosixSignal.SIGTERM, UnixSignals.Terminate),
    ];

    private readonly Lock _lock = new();
    private readonly string[] _words;
    private readonly TextWriter _errors;
    private readonly List<PosixSignalRegistration> _registrations;
    private readonly List<Process> _running = [];
    private readonly Orphans _orphans = new();
    private bool _hasStarted;
    private int? _firstSignal;
    private bool _isInterrupted;

    /// <summary>Begins to receive signals. After one, the command does not start.</summary>
    /// <param name="words">The program and its arguments.</param>
    /// <param name="errors">Receives the reason if the command cannot start.</param>
    public ChildCommand(string[] words, TextWriter errors)
    {
        (_words, _errors) = (words, errors);
        UnixSignals.HandleBrokenPipes();
        _registrations = [.. Forwarded.Select(one => PosixSignalRegistration.Create(one.Signal, context => Forward(context, one.Number)))];
    }

    /// <summary>Gets whether the command has started, and this process has received no signal.</summary>
    public bool HasRunUndisturbed => _hasStarted && _firstSignal is null;

    /// <summary>Gets the exit code for the first signal that this process has received, or null.</summary>
    public int? SignalledCode => Signalled + _firstSignal;

    /// <summary>Gets the first signal that this process has received, or null.</summary>
    public PosixSignal? FirstSignal => _firstSignal is { } number ? Forwarded.First(one => one.Number == number).Signal : null;

    /// <summary>Returns the exit code, which is 128 plus the number of the signal if a signal has ended the command.</summary>
    /// <param name="variables">Changes of the environment. Null removes a variable.</param>
    /// <param name="output">Receives the output of a command that gets no input, or null to share the streams of this process.</param>
    /// <param name="exited">Is called at the exit of the command, before the processes that it has left are ended.</param>
    /// <param name="kill">A token that ends the command with all of its processes.</param>
    public async Task<int> RunAsync(
        IReadOnlyDictionary<string, string?> variables,
        CommandOutput? output = null,
        Action? exited = null,
        CancellationToken kill = default)
    {
        var errors = output ?? _errors;
        if (ProgramPath.Find(_words[0], variables.GetValueOrDefault("PATH")) is not { } program)
        {
            await errors.WriteEscapedLineAsync($"The command '{Credentials.HideIn(_words[0])}' was not found. Check its name and PATH.");
            return NotFound;
        }

        var start = new ProcessStartInfo(program, _words[1..]);
        start.RedirectStandardInput = start.RedirectStandardOutput = start.RedirectStandardError = output is not null;
        if (output is not null)
        {
            // On Windows, the default is the console's code page, but Node.js and Go write UTF-8 to a pipe.
            start.StandardOutputEncoding = Encoding.UTF8;
            start.StandardErrorEncoding = Encoding.UTF8;
        }

        foreach (var (name, value) in variables)
        {
            start.Environment.Remove(name);
            if (value is not null)
            {
                start.Environment[name] = value;
            }
        }

        try
        {
            using var process = Start(start);
            return process is null ? Signalled + _firstSignal!.Value : await WaitAsync(process, output, exited, kill);
        }
        catch (Win32Exception error)
        {
            var advice = OperatingSystem.IsWindows()
                ? "Write the interpreter before a script, as in python test.py."
                : "A script must be executable, and its first line must name an interpreter that exists, as in #!/bin/sh.";
            await errors.WriteEscapedLineAsync(
                $"The command '{_words[0]}' cannot run: {Marshal.GetPInvokeErrorMessage(error.NativeErrorCode).TrimEnd('.')}. {advice}");
            return CannotRun;
        }
    }

    /// <summary>
    /// Ends this process by SIGINT if that signal has ended the command. A shell stops its script only after such an end, and goes on
    /// after the exit code 130.
    /// </summary>
    /// <param name="code">The result of <see cref="RunAsync"/>.</param>
    public async Task RepeatInterruptAsync(int code)
    {
        if (!_isInterrupted || code != Signalled + UnixSignals.Interrupt || OperatingSystem.IsWindows())
        {
            return;
        }

        _registrations.ForEach(registration => registration.Dispose());
        UnixSignals.Send(Environment.ProcessId, UnixSignals.Interrupt);
        // .NET ends the process on another thread. The first process of a container is not ended, and uses the exit code.
        await Task.Delay(InterruptTimeout);
    }

    public void Dispose()
    {
        _registrations.ForEach(registration => registration.Dispose());
        _orphans.Dispose();
    }

    private static void Kill(Process process)
    {
        try
        {
            process.Kill(entireProcessTree: true);
        }
        catch (Exception error) when (error is AggregateException or Win32Exception)
        {
            // A process of another user cannot be ended.
        }
    }

    private Process? Start(ProcessStartInfo start)
    {
        lock (_lock)
        {
            if (_firstSignal is not null)
            {
                return null;
            }

            var process = _orphans.Start(start);
            _running.Add(process);
            _hasStarted = true;
            return process;
        }
    }

    private async Task<int> WaitAsync(Process process, CommandOutput? output, Action? exited, CancellationToken kill)
    {
        try
        {
            output?.ReadFrom(process);
            await using var killing = kill.Register(() => Kill(process));
            await process.WaitForExitAsync(CancellationToken.None);
            exited?.Invoke();
            return process.ExitCode;
        }
        finally
        {
            lock (_lock)
            {
                _running.Remove(process);
            }

            await _orphans.EndAsync(process, kill);
        }
    }

    // The server goes on until the command has ended, because the command may need it to clean up.
    private void Forward(PosixSignalContext context, int number)
    {
        context.Cancel = true;
        lock (_lock)
        {
            var isFirst = _firstSignal is null;
            _firstSignal ??= number;
            _isInterrupted |= number == UnixSignals.Interrupt;
            // Windows sends the events of a console to all of its processes.
            if (OperatingSystem.IsWindows())
            {
                return;
            }

            // A terminal has sent Ctrl+C to the command, too, and many programs skip their cleanup after a second one.
            if (isFirst && number is UnixSignals.Interrupt or UnixSignals.Quit && UnixSignals.IsInForeground)
            {
                return;
            }

            // Any other signal to the whole process group reaches the command twice. The command stays in the group anyway, so that a
            // SIGKILL to the group terminates it.
            foreach (var process in _running.Where(process => !process.HasExited))
            {
                UnixSignals.Send(process.Id, number);
            }
        }
    }
}
