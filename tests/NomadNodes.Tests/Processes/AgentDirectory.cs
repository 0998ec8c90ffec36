namespace NomadNodes.Tests.Processes;

/// <summary>The working directory and the environment of a process, with a free port and a data directory.</summary>
internal sealed class AgentDirectory : IDisposable
{
    internal string Path { get; } = Directory.CreateTempSubdirectory("nomadnodes-test-").FullName;

    /// <summary>The data directory that the settings' default leads to.</summary>
    internal string Data => System.IO.Path.Combine(Path, "data");

    /// <summary>Gets or sets the command that starts the program. By default, it starts the <see cref="TestedProgram"/>.</summary>
    internal IReadOnlyList<string> Program
    {
        get => field ?? [TestedProgram.Dotnet, "exec", System.IO.Path.Combine(TestedProgram.Folder, "nomadnodes.dll")];
        set;
    }

    internal Dictionary<string, string> Environment { get; } = new()
    {
        ["NOMADNODES_Http__Port"] = "0",
        // Must mean nothing to the server.
        ["ASPNETCORE_URLS"] = "http://127.0.0.1:1",
    };

    public void Dispose() => Directory.Delete(Path, recursive: true);
}
