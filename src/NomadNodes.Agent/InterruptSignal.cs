using System.Runtime.InteropServices;

namespace NomadNodes.Cli;

/// <summary>
/// Restores the default effect of SIGINT. Shells start background commands of a script with this signal ignored, and .NET does not change
/// that. Scripts use the signal to stop an agent, so it must work as for a Nomad agent.
/// </summary>
internal static class InterruptSignal
{
    private const int Number = 2;
    private const nint Default = 0;
    private const nint Ignored = 1;

    /// <summary>Restores the effect. This must run before any other code uses signals or the console.</summary>
    public static void Restore()
    {
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        var former = SetHandler(Number, Default);
        if (former != Ignored)
        {
            SetHandler(Number, former);
        }
    }

    [DllImport("libc", EntryPoint = "signal")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern nint SetHandler(int signal, nint handler);
}
