using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Binding;
using NomadNodes.Model;

namespace NomadNodes.Emulator.History;

/// <summary>The parts of the path of a history check, which ends with the name of a rule.</summary>
internal static class HistoryCheckPath
{
    public const string Prefix = "/history/check";

    public const string DrainedAtMost = "drained-at-most";
    public const string UnavailableAtMost = "unavailable-at-most";
    public const string AvailableAtLeast = "available-at-least";
    public const string RunAtLeast = "run-at-least";
    public const string BelowAtMost = "below-at-most";
    public const string DrainedBeforeRemoval = "drained-before-removal";
    public const string DrainedWithoutForce = "drained-without-force";
    public const string InOrder = "in-order";

    private static readonly string[] Rules =
    [
        DrainedAtMost, UnavailableAtMost, AvailableAtLeast, RunAtLeast, BelowAtMost,
        DrainedBeforeRemoval, DrainedWithoutForce, InOrder,
    ];

    /// <summary>Gets the suggestion for a path with a misspelled rule. It is empty for every other path.</summary>
    public static string SuggestRule(PathString path) =>
        path.StartsWithSegments(ControlApi.Prefix + Prefix, out var rest) ? Suggestion.Sentence(rest.ToString().Trim('/'), Rules) : "";
}
