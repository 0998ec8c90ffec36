using System.Text.RegularExpressions;

namespace NomadNodes.Tests.Documents.Commands;

/// <param name="Text">Shell commands, a line each.</param>
/// <param name="IsBackground">For another terminal, because it waits for something or does not end: marked <c>bash background</c>.</param>
/// <param name="Output">The output, in which <c>…</c> matches any text, or null if the page does not show it.</param>
internal sealed partial record CommandBlock(string Text, bool IsBackground, string? Output = null)
{
    /// <summary>Whether the page shows this output. White space is ignored.</summary>
    internal bool Shows(string actual)
    {
        var parts = Output!.Split('…').Select(part => Regex.Escape(Simplify(part)));
        return Regex.IsMatch(Simplify(actual), $"^{string.Join(".*", parts)}$", RegexOptions.Singleline);
    }

    private static string Simplify(string text) => Space().Replace(text, "");

    [GeneratedRegex(@"\s+")]
    private static partial Regex Space();
}
