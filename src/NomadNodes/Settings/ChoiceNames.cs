using NomadNodes.Model;

namespace NomadNodes.Settings;

/// <summary>
/// Converts the names of enum values in settings and in the control API. They are written in lower case, and letter case is ignored when
/// they are read.
/// </summary>
internal static class ChoiceNames
{
    public static string[] Of(Type type) => [.. Enum.GetNames(type).Select(name => name.ToLowerInvariant())];

    /// <summary>Returns null if the text is not the name of a value.</summary>
    public static object? Parse(Type type, string text) =>
        Array.Find(Enum.GetNames(type), name => name.Equals(text, StringComparison.OrdinalIgnoreCase)) is { } name
            ? Enum.Parse(type, name)
            : null;

    /// <summary>Gets the validation error for a text that is not the name of a value.</summary>
    public static string ErrorFor(Type type, string place, string text) => Suggestion.NotOneOf(place, text, Of(type));
}
