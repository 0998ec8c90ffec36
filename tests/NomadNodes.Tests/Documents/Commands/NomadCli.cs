using System.Text.RegularExpressions;

namespace NomadNodes.Tests.Documents.Commands;

/// <summary>
/// HashiCorp's <c>nomad</c> command. Its licence does not fit ours, so no test requires it. The examples that use it run only if the
/// variable NOMAD_BIN has its full path.
/// </summary>
internal static partial class NomadCli
{
    private static readonly bool IsGiven = !string.IsNullOrEmpty(Environment.GetEnvironmentVariable("NOMAD_BIN"));

    internal static bool CanRun(CommandBlock block) => IsGiven && Call().IsMatch(block.Text);

    /// <summary>Defines the command for a shell. It gets no variable that could lead it to the developer's own cluster.</summary>
    internal static string ShellFunction(int port) =>
        $$"""nomad() { env -i NOMAD_ADDR=http://127.0.0.1:{{port}} "$NOMAD_BIN" "$@"; }""";

    [GeneratedRegex("^nomad ", RegexOptions.Multiline)]
    private static partial Regex Call();
}
