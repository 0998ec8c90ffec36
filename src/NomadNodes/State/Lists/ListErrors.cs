using NomadNodes.Errors;

namespace NomadNodes.State;

/// <summary>The errors of lists.</summary>
internal static class ListErrors
{
    public static ApiError FilterFailed(string text) => new(400, "failed to read result page: " + text);

    public static ApiError FilterUnreadable(string text) =>
        new(400, "failed to create result paginator: failed to read filter expression: " + text);

    /// <summary>
    /// A parameter of a list of jobs or allocations is not valid. Nomad: the error has no status code, which becomes 500. The lists of
    /// nodes return the same text with another status.
    /// </summary>
    public static ApiError BadBool(string reason) => new(500, reason);
}
