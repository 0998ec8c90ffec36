using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>The shell of a reader who has installed the program. It begins in an empty folder, and its servers get free ports.</summary>
internal sealed class Terminal : IDisposable
{
    public Terminal()
    {
        foreach (var (name, value) in UserEnvironment.WithProgram())
        {
            Directory.Environment[name] = value;
        }
    }

    public AgentDirectory Directory { get; } = new();

    public Task SaveAsync(string name, string content) => File.WriteAllTextAsync(Path.Combine(Directory.Path, name), content);

    /// <summary>Runs commands that must succeed, and returns their output.</summary>
    public async Task<string> RunAsync(string commands)
    {
        var (code, output) = await Command.RunAsync(
            Command.TestRunnerLimit, Directory.Path, Directory.Environment, "sh", "-ec", commands);
        Assert.True(code == 0, $"{commands} exited with code {code}:\n{output}");
        return output;
    }

    /// <summary>Runs commands whose last line starts a server, and waits until it is ready.</summary>
    /// <param name="commands">The commands.</param>
    /// <param name="readyLine">The line to wait for, if the server does not print the usual banner.</param>
    public Task<AgentProcess> StartAsync(string commands, string? readyLine = null)
    {
        // The server replaces the shell, so that it gets the signals of the test.
        var lines = commands.TrimEnd().Split('\n');
        Directory.Program = ["sh", "-ec", string.Join('\n', [.. lines[..^1], $"exec {lines[^1]}"])];
        return readyLine is null ? AgentProcess.StartAsync(Directory) : AgentProcess.StartUntilAsync(Directory, readyLine);
    }

    public void Dispose() => Directory.Dispose();
}
