namespace NomadNodes.Tests.Support;

/// <summary>
/// A test that needs programs which are not part of the .NET SDK. It is skipped where one of them is missing; .ci/run installs them and
/// fails if a test is skipped.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class ToolsFactAttribute : FactAttribute
{
    /// <param name="tools">The names of the programs on the PATH.</param>
    public ToolsFactAttribute(params string[] tools) => Skip = MissingTools.Describe(tools);

    /// <param name="need">What the system must have, too.</param>
    /// <param name="tools">The names of the programs on the PATH.</param>
    public ToolsFactAttribute(Needs need, params string[] tools) => Skip = MissingFeatures.Describe(need) ?? MissingTools.Describe(tools);
}

/// <inheritdoc cref="ToolsFactAttribute"/>
[AttributeUsage(AttributeTargets.Method)]
public sealed class ToolsTheoryAttribute : TheoryAttribute
{
    /// <param name="tools">The names of the programs on the PATH.</param>
    public ToolsTheoryAttribute(params string[] tools) => Skip = MissingTools.Describe(tools);
}

internal static class MissingTools
{
    public static string? Describe(string[] tools)
    {
        // The bash of Git or WSL runs the tools of Windows with other paths and line ends, or those of another machine.
        if (OperatingSystem.IsWindows() && tools.Any(tool => tool is "sh" or "bash"))
        {
            return "Windows has no POSIX shell.";
        }

        var folders = Environment.GetEnvironmentVariable("PATH")?.Split(Path.PathSeparator) ?? [];
        var missing = tools.Where(tool => !folders.Any(folder => IsProgram(Path.Combine(folder, Executable.FileName(tool))))).ToList();
        return missing.Count > 0 ? $"Not installed: {string.Join(", ", missing)}." : null;
    }

    // Without Python, Windows has an empty python3.exe that opens its store.
    private static bool IsProgram(string path) => new FileInfo(path) is { Exists: true, Length: > 0 };
}
