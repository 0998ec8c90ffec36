namespace NomadNodes.Tests.Processes;

/// <summary>The working directory and the environment of a process, with a free port and a data directory.</summary>
internal sealed class AgentDirectory : IDisposable
{
    internal string Path { get; } = Directory.CreateTempSubdirectory("nomadnodes-test-").FullName;

    /// <summary>The data directory that the settings' default leads to.</summary>
    internal string Data => System.IO.Path.Combine(Path, "data");

    /// <summary>
    /// Gets the command that starts the program. By default, it is the build of the tests. PUBLISHED_SERVER can name the folder of a
    /// published program, which starts faster.
    /// </summary>
    internal IReadOnlyList<string> Program { get; set; } =
    [
        System.Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet",
        "exec",
        System.IO.Path.Combine(System.Environment.GetEnvironmentVariable("PUBLISHED_SERVER") ?? AppContext.BaseDirectory, "nomadnodes.dll"),
    ];

    internal Dictionary<string, string> Environment { get; } = new()
    {
        ["NOMADNODES_Http__Port"] = "0",
        // Must mean nothing to the server.
        ["ASPNETCORE_URLS"] = "http://127.0.0.1:1",
    };

    public void Dispose() => Directory.Delete(Path, recursive: true);
}
