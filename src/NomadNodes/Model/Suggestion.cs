namespace NomadNodes.Model;

/// <summary>Finds the allowed name that is most similar to a misspelled one.</summary>
internal static class Suggestion
{
    /// <summary>The words with which a suggestion begins.</summary>
    public const string Question = "Did you mean";

    // All allowed names are shorter. The limit is necessary because the time of a comparison is quadratic.
    private const int MaxLength = 64;

    /// <summary>Gets the most similar name, or null if none is similar. Letter case is ignored.</summary>
    public static string? Nearest(string name, IEnumerable<string> allowed)
    {
        if (name.Length is 0 or > MaxLength)
        {
            return null;
        }

        // A name with one or two characters would be similar to every other.
        var limit = name.Length < 3 ? 0 : Math.Max(1, (name.Length + 1) / 3);
        return allowed
            .Select(one => (Name: one, Distance: Distance(name, one)))
            .Where(pair => pair.Distance <= limit)
            .DefaultIfEmpty()
            .MinBy(pair => pair.Distance).Name;
    }

    /// <summary>
    /// Gets a sentence for the end of an error message, which begins with a space. It is empty if no allowed name is similar.
    /// </summary>
    public static string Sentence(string name, IEnumerable<string> allowed) =>
        Nearest(name, allowed) is { } nearest ? $" {Question} {nearest}?" : "";

    /// <summary>Gets the error message for a value that is not allowed, with the allowed values and a suggestion.</summary>
    /// <param name="place">The name of the member or setting.</param>
    /// <param name="value">The value, or null if it is missing.</param>
    /// <param name="allowed">All allowed values.</param>
    public static string NotOneOf(string place, string? value, IReadOnlyCollection<string> allowed)
    {
        var list = string.Join(", ", allowed);
        return value is null
            ? $"{place}: is missing. Use one of {list}."
            : $"{place}: '{value}' is not one of {list}.{Sentence(value, allowed)}";
    }

    /// <summary>Gets the error message for an object that does not exist, with the names of the existing ones.</summary>
    /// <param name="kind">The type of the object in the singular.</param>
    /// <param name="name">The name that was requested.</param>
    /// <param name="names">The names of all that exist.</param>
    public static string NotFound(string kind, string name, IReadOnlyCollection<string> names)
    {
        var advice = names.Count == 0 ? $"There are no {kind}s."
            : Nearest(name, names) is { } nearest ? $"{Question} {nearest}?" : $"The {kind}s are {string.Join(", ", names)}.";
        return $"The {kind} '{name}' does not exist. {advice}";
    }

    // Each inserted, removed or replaced character counts as one, and so do two swapped neighbours.
    private static int Distance(string left, string right)
    {
        var beforeLast = new int[right.Length + 1];
        var last = Enumerable.Range(0, right.Length + 1).ToArray();
        for (var i = 1; i <= left.Length; i++)
        {
            var row = new int[right.Length + 1];
            row[0] = i;
            for (var j = 1; j <= right.Length; j++)
            {
                row[j] = Math.Min(Math.Min(last[j], row[j - 1]) + 1, last[j - 1] + (AreEqual(left[i - 1], right[j - 1]) ? 0 : 1));
                if (i > 1 && j > 1 && AreEqual(left[i - 1], right[j - 2]) && AreEqual(left[i - 2], right[j - 1]))
                {
                    row[j] = Math.Min(row[j], beforeLast[j - 2] + 1);
                }
            }

            (beforeLast, last) = (last, row);
        }

        return last[right.Length];
    }

    private static bool AreEqual(char left, char right) => char.ToUpperInvariant(left) == char.ToUpperInvariant(right);
}
