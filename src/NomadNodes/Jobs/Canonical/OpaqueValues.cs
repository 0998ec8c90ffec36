using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>
/// Converts values that a job stores without interpreting them. Nomad: an empty map counts as missing. Names are sorted, so that equal jobs
/// have the same JSON.
/// </summary>
internal static class OpaqueValues
{
    // A double cannot represent all whole numbers above this limit.
    private const double LargestWhole = 1L << 53;

    /// <summary>Converts a value for which Nomad has a type. None of its numbers is a float.</summary>
    public static AnyValue? OfTyped(Dictionary<string, object?>? map) =>
        map is { Count: > 0 } ? new AnyValue(Sorted(map, isTyped: true)) : null;

    /// <inheritdoc cref="OfTyped(Dictionary{string, object})"/>
    public static AnyValue? OfTyped(List<object?>? list) => list is { Count: > 0 } ? new AnyValue(Items(list, isTyped: true)) : null;

    /// <summary>Converts a value that only a driver interprets. All its numbers are floats.</summary>
    public static AnyValue? OfUntyped(Dictionary<string, object?>? map) =>
        map is { Count: > 0 } ? new AnyValue(Sorted(map, isTyped: false)) : null;

    public static IReadOnlyDictionary<string, string>? Texts(Dictionary<string, string>? map)
    {
        if (map is not { Count: > 0 })
        {
            return null;
        }

        var sorted = new Dictionary<string, string>(map.Count, StringComparer.Ordinal);
        foreach (var name in map.Keys.Order(StringComparer.Ordinal))
        {
            sorted.Add(name, map[name]);
        }

        return sorted;
    }

    public static IReadOnlyList<string>? Texts(List<string>? list) => list is { Count: > 0 } ? list : null;

    // The recursion is limited, because the reader rejects values that are nested too deeply.
    private static object? Value(object? value, bool isTyped) => value switch
    {
        Dictionary<string, object?> map => Sorted(map, isTyped),
        List<object?> list => Items(list, isTyped),
        double number when isTyped && Math.Abs(number) <= LargestWhole && Math.Truncate(number) == number => (long)number,
        _ => value,
    };

    private static List<object?> Items(List<object?> list, bool isTyped) => list.ConvertAll(item => Value(item, isTyped));

    private static Dictionary<string, object?> Sorted(Dictionary<string, object?> map, bool isTyped)
    {
        var sorted = new Dictionary<string, object?>(map.Count, StringComparer.Ordinal);
        foreach (var name in map.Keys.Order(StringComparer.Ordinal))
        {
            sorted.Add(name, Value(map[name], isTyped));
        }

        return sorted;
    }
}
