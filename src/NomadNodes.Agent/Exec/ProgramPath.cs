namespace NomadNodes.Cli.Exec;

/// <summary>
/// Finds a program as a shell does. <c>Process.Start</c> would prefer a file in this program's folder or in the working directory, and
/// does not find npm.cmd for npm on Windows.
/// </summary>
internal static class ProgramPath
{
    private const UnixFileMode Executable = UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    /// <summary>Returns the full path, or null if there is no such file.</summary>
    /// <param name="searchPath">The value of PATH, or null for that of this process.</param>
    public static string? Find(string name, string? searchPath = null)
    {
        searchPath ??= Environment.GetEnvironmentVariable("PATH") ?? "";
        // An empty entry means the working directory on Unix. On Windows, where PATH often ends with a semicolon, it means nothing.
        var entries = OperatingSystem.IsWindows() ? StringSplitOptions.RemoveEmptyEntries : StringSplitOptions.None;
        var folders = Path.GetFileName(name) != name
            ? [""]
            : searchPath.Split(Path.PathSeparator, entries).Select(folder => folder.Trim('"'));
        var files = folders
            .SelectMany(folder => ExtensionsFor(name).Select(extension => Path.Combine(folder, name + extension)))
            .Where(File.Exists)
            .Select(Path.GetFullPath)
            .ToList();
        // A file that is not executable is still returned, so that the error says what is wrong with it.
        return files.Find(file => OperatingSystem.IsWindows() || (File.GetUnixFileMode(file) & Executable) != 0) ?? files.FirstOrDefault();
    }

    private static string[] ExtensionsFor(string name)
    {
        if (!OperatingSystem.IsWindows())
        {
            return [""];
        }

        // A file without an extension, such as the npm beside npm.cmd, is a script for other systems.
        var known = (Environment.GetEnvironmentVariable("PATHEXT") ?? ".COM;.EXE;.BAT;.CMD")
            .Split(';', StringSplitOptions.RemoveEmptyEntries);
        return Path.HasExtension(name) ? ["", .. known] : known;
    }
}
