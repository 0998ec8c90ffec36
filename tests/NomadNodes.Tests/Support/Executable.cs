namespace NomadNodes.Tests.Support;

internal static class Executable
{
    public static string FileName(string program) => OperatingSystem.IsWindows() ? program + ".exe" : program;
}
