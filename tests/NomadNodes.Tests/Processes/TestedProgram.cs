using System.Runtime.CompilerServices;

namespace NomadNodes.Tests.Processes;

/// <summary>
/// The program that tests start as a process: the one that was built with them, or a published one in the folder PUBLISHED_SERVER. That
/// one is compiled ahead, so it starts faster.
/// </summary>
internal static class TestedProgram
{
    private static readonly string PublishedFolder = Environment.GetEnvironmentVariable("PUBLISHED_SERVER") ?? "";

    public static string Dotnet => Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet";

    public static bool IsPublished => PublishedFolder.Length > 0;

    public static string Folder => IsPublished ? PublishedFolder : Path.TrimEndingDirectorySeparator(AppContext.BaseDirectory);

    /// <summary>Gets the variable with which the executable finds the runtime of the tests outside of its default folder.</summary>
    public static IReadOnlyDictionary<string, string> RuntimeEnvironment { get; } =
        Path.GetDirectoryName(Dotnet) is { Length: > 0 } root ? new Dictionary<string, string> { ["DOTNET_ROOT"] = root } : [];
}

/// <summary>A test of what only a published program has. .ci/run provides one, and fails if a test is skipped.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class PublishedTheoryAttribute : TheoryAttribute
{
    public PublishedTheoryAttribute([CallerFilePath] string? file = null, [CallerLineNumber] int line = -1)
        : base(file, line) =>
        Skip = TestedProgram.IsPublished ? null : "It needs PUBLISHED_SERVER.";
}
