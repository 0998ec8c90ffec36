using System.Net;
using System.Runtime.CompilerServices;

namespace NomadNodes.Tests;

/// <summary>
/// Keeps a company's proxy from the tests and their child processes, which use only this machine. The tests of the samples do not have
/// this class, so they show that the library needs no such help.
/// </summary>
internal static class WithoutProxy
{
    private static readonly string[] Variables = ["HTTP_PROXY", "HTTPS_PROXY", "ALL_PROXY", "http_proxy", "https_proxy", "all_proxy"];

    [ModuleInitializer]
    internal static void Initialize()
    {
        HttpClient.DefaultProxy = new WebProxy();
        foreach (var name in Variables)
        {
            Environment.SetEnvironmentVariable(name, null);
        }
    }
}
