using System.Runtime.InteropServices;
using NomadNodes.Tests.Processes;

namespace NomadNodes.Tests.Support;

/// <summary>The variables of a user's shell, in which Python finds the pytest plugin.</summary>
internal static class UserEnvironment
{
    /// <summary>Creates a shell in which <c>nomadnodes</c> is the <see cref="TestedProgram"/>.</summary>
    public static Dictionary<string, string> WithProgram()
    {
        var variables = WithoutProgram();
        variables["PATH"] = TestedProgram.Folder + Path.PathSeparator + variables["PATH"];
        // The program finds .NET only in its default folder, or through this variable.
        variables["DOTNET_ROOT"] = Path.GetFullPath(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "..", "..", ".."));
        return variables;
    }

    public static Dictionary<string, string> WithoutProgram()
    {
        var folders = Environment.GetEnvironmentVariable("PATH")!.Split(Path.PathSeparator)
            .Where(folder => !File.Exists(Path.Combine(folder, Executable.FileName("nomadnodes"))));
        return new()
        {
            ["PATH"] = string.Join(Path.PathSeparator, folders),
            ["NOMAD_ADDR"] = "",
            ["PYTHONPATH"] = Repository.PathOf("fixtures", "python"),
        };
    }
}
