using NomadNodes.Errors;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Faults;

/// <summary>The errors of fault rules.</summary>
internal static class FaultErrors
{
    public static ApiError NameTaken(string name) => new(400, $"Name: '{name}' is the name of another rule.");

    public static ApiError NotFound(string name, IReadOnlyCollection<string> names) => new(404, Suggestion.NotFound("rule", name, names));

    public static ApiError TooMany(int most) => new(400, $"There are too many rules. The limit is {most}.");
}
