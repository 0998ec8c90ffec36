using System.Runtime.InteropServices;

namespace NomadNodes.Storage;

/// <summary>Names the user of this process in messages. In a container, that user can have no name, and there is no shell to ask.</summary>
internal static class ServerUser
{
    public static string Text => $"the server's user ({(OperatingSystem.IsWindows() ? Environment.UserName : $"ID {GetUserId()}")})";

    [DllImport("libc", EntryPoint = "geteuid")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern uint GetUserId();
}
