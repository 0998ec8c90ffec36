using System.Runtime.InteropServices;

namespace NomadNodes.Errors;

/// <summary>Names the user of this process in messages. In a container, that user can have no name, and there is no shell to ask.</summary>
internal static class ServerUser
{
    public static string Text => $"the server's user ({(OperatingSystem.IsWindows() ? Environment.UserName : $"ID {GetUserId()}")})";

    /// <summary>Gets the message of a file's error, with the remedy if access was denied.</summary>
    public static string Explain(Exception error, string neededRight) => error is UnauthorizedAccessException
        ? $"{error.Message} Give {Text} the right to {neededRight}, or run the server as its owner."
        : error.Message;

    [DllImport("libc", EntryPoint = "geteuid")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern uint GetUserId();
}
