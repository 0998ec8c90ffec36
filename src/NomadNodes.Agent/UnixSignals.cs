using System.Runtime.InteropServices;

namespace NomadNodes.Cli;

/// <summary>What the program does with signals, and .NET has no API for. The numbers are the same on Linux and macOS.</summary>
internal static class UnixSignals
{
    public const int HangUp = 1;
    public const int Interrupt = 2;
    public const int Quit = 3;
    public const int Kill = 9;
    public const int Terminate = 15;

    private const int BrokenPipe = 13;
    private const nint Default = 0;
    private const nint Ignored = 1;

    // The registration lasts as long as the process, because the signal would end it afterwards.
    private static PosixSignalRegistration? _brokenPipes;

    /// <summary>Gets whether a terminal sends its signals to this process, and so to its children.</summary>
    public static bool IsInForeground => Enumerable.Range(0, 3).Any(stream => GetForegroundGroup(stream) == GetGroup());

    /// <summary>
    /// Restores the default effect of SIGINT. Shells start background commands of a script with this signal ignored, and .NET does not
    /// change that. Scripts use the signal to stop an agent, so it must work as for a Nomad agent. This must run before any other code uses
    /// signals or the console.
    /// </summary>
    public static void RestoreInterrupt()
    {
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        var former = SetHandler(Interrupt, Default);
        if (former != Ignored)
        {
            SetHandler(Interrupt, former);
        }
    }

    /// <summary>
    /// Gives children the default effect of SIGPIPE. .NET ignores the signal, and a child would inherit that, but not a handler that does
    /// nothing. Call this before the process writes to a socket or a pipe.
    /// </summary>
    public static void HandleBrokenPipes()
    {
        if (!OperatingSystem.IsWindows() && _brokenPipes is null)
        {
            // .NET installs no handler for a signal that is ignored.
            SetHandler(BrokenPipe, Default);
            _brokenPipes = PosixSignalRegistration.Create((PosixSignal)BrokenPipe, static context => context.Cancel = true);
        }
    }

    /// <summary>Sends a signal. A process that has ended is no error.</summary>
    public static void Send(int process, int signal) => _ = SendSignal(process, signal);

    [DllImport("libc", EntryPoint = "signal")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern nint SetHandler(int signal, nint handler);

    [DllImport("libc", EntryPoint = "kill")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern int SendSignal(int process, int signal);

    [DllImport("libc", EntryPoint = "tcgetpgrp")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern int GetForegroundGroup(int stream);

    [DllImport("libc", EntryPoint = "getpgrp")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern int GetGroup();
}
