using System.Net;
using System.Runtime.CompilerServices;

namespace NomadNodes.Tests;

/// <summary>
/// Keeps a company's proxy and the shell's settings of NomadNodes from the tests and their child processes. The tests of the samples do
/// not have this class, so they show that the library needs no such help.
/// </summary>
internal static class CleanEnvironment
{
    private static readonly string[] ProxyVariables = ["HTTP_PROXY", "HTTPS_PROXY", "ALL_PROXY"];

    [ModuleInitializer]
    internal static void Initialize()
    {
        HttpClient.DefaultProxy = new WebProxy();
        foreach (var name in Environment.GetEnvironmentVariables().Keys.Cast<string>().Where(IsRemoved))
        {
            Environment.SetEnvironmentVariable(name, null);
        }
    }

    private static bool IsRemoved(string name) => ProxyVariables.Contains(name, StringComparer.OrdinalIgnoreCase)
        || name.StartsWith("NOMADNODES_", StringComparison.OrdinalIgnoreCase);
}
