using NomadNodes.Http;

namespace NomadNodes.Emulator.Journal;

/// <summary>A condition on a parameter or a header of a request.</summary>
/// <param name="Value">The value that it must have, <see cref="Present"/> for any value, or null if it must be absent.</param>
internal sealed record NamedCondition(string Name, string? Value)
{
    public const string Present = "*";

    private const int MaxConditions = 50;
    private const int LongestShown = 100;

    public static IReadOnlyList<NamedCondition> ListOf(IReadOnlyDictionary<string, string?>? conditions) =>
        [.. conditions?.Select(condition => new NamedCondition(condition.Key, condition.Value)) ?? []];

    /// <summary>Gets the validation errors of the conditions in a member or parameter.</summary>
    public static IEnumerable<string> ErrorsOf(IReadOnlyDictionary<string, string?>? conditions, string place) =>
        conditions?.Count > MaxConditions
            ? [$"{place}: has more than {MaxConditions} entries."]
            : ListOf(conditions).Select(condition => condition.ErrorIn(place)).OfType<string>();

    public static string Shorten(string value) => value.Length > LongestShown ? value[..LongestShown] + "…" : value;

    /// <param name="values">The values in the request, which can repeat a name.</param>
    public bool HoldsFor(List<string> values) => Value switch
    {
        null => values.Count == 0,
        Present => values.Count > 0,
        _ => values.Contains(Value),
    };

    /// <summary>Returns null if the result depends on a value that the journal has replaced.</summary>
    public bool? Judge(List<string> values) =>
        HoldsFor(values) ? true
        : Value is not null && values.Exists(value => value is SecretNames.Redacted or RequestHeaders.TooLong) ? null
        : false;

    /// <param name="kind">"parameter" or "header".</param>
    public string Describe(string kind) => Value switch
    {
        null => $"without the {kind} {Name}",
        Present => $"with the {kind} {Name}",
        _ => $"with the {kind} {Name} = '{Value}'",
    };

    /// <summary>Says what a request has instead, or returns null if the condition holds.</summary>
    public string? Mismatch(string kind, List<string> values)
    {
        if (HoldsFor(values))
        {
            return null;
        }

        var expected = Value is null ? "absent" : $"'{Value}'";
        return values.Count == 0 ? $"no {kind} {Name}" : $"the {kind} {Name} is '{Shorten(values[0])}', not {expected}";
    }

    // The journal does not have secrets, so an assertion that no request has one would always pass.
    private string? ErrorIn(string place) =>
        Name.Length == 0 ? $"{place}: has an empty name."
        : Value is not (null or Present) && SecretNames.Name(Name)
            ? $"{place}.{Name}: is a secret, which cannot be compared. Use \"*\" or null, or select the token by its accessor ID."
        : null;
}
