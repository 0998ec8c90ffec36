using System.Text.RegularExpressions;

namespace NomadNodes.Tests.Documents.Commands;

/// <param name="Text">Shell commands, a line each.</param>
/// <param name="IsBackground">For another terminal, because it waits for something or does not end: marked <c>bash background</c>.</param>
/// <param name="Output">The output, in which <c>…</c> matches any text, or null if the page does not show it.</param>
internal sealed partial record CommandBlock(string Text, bool IsBackground, string? Output = null)
{
    /// <summary>Whether the page shows this output. White space is ignored. So are indexes, which depend on the simulation.</summary>
    internal bool Shows(string actual)
    {
        var parts = Output!.Split('…').Select(part => Regex.Escape(Simplify(part)));
        return Regex.IsMatch(Simplify(actual), $"^{string.Join(".*", parts)}$", RegexOptions.Singleline);
    }

    private static string Simplify(string text) => Index().Replace(Space().Replace(text, ""), "$1");

    [GeneratedRegex(@"(Index""?:)\d+")]
    private static partial Regex Index();

    [GeneratedRegex(@"\s+")]
    private static partial Regex Space();
}
