using System.Globalization;
using NomadNodes.Errors;
using NomadNodes.Filtering;

namespace NomadNodes.Agent;

/// <summary>The errors of searches.</summary>
internal static class SearchErrors
{
    /// <param name="known">The contexts in Nomad's order.</param>
    /// <param name="context">The context in the request.</param>
    public static ApiError BadContext(IEnumerable<string> known, string context) =>
        new(500, $"context must be one of [{string.Join(' ', known)}] or 'all' for all contexts; got {GoText.Quote(context)}");

    /// <param name="least">The minimum length in bytes.</param>
    /// <param name="length">The length of the text in bytes.</param>
    public static ApiError ShortText(int least, int length) =>
        new(500, string.Create(CultureInfo.InvariantCulture, $"fuzzy search query must be at least {least} characters, got {length}"));
}
