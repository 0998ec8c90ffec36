using System.Globalization;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using NomadNodes.Model;

namespace NomadNodes.Emulator;

/// <summary>Reads the parameters of a control call. If there are errors, the values must not be used.</summary>
/// <param name="errors">Receives the validation errors.</param>
/// <param name="emptiable">The parameters for which an empty text is valid.</param>
internal sealed class ControlQuery(IQueryCollection query, List<string> errors, params string[] emptiable)
{
    public List<string> Errors => errors;

    /// <summary>Gets the names without "region", which the nomad command adds to each request under exec.</summary>
    public static IEnumerable<string> NamesFromCaller(IQueryCollection query) => query.Keys.Where(name => name != "region");

    public static string DescribeUnknown(string name, IReadOnlyList<string> known)
    {
        var advice = Suggestion.Nearest(name, known) is { } nearest
            ? $"Did you mean {nearest}?"
            : $"The parameters are {string.Join(", ", known)}.";
        return $"{name}: is not a known parameter. {advice}";
    }

    /// <summary>Gets a value, or null if it is missing. <see cref="RejectOthers"/> reports an empty one.</summary>
    public string? Text(string name) =>
        query.TryGetValue(name, out var values) && (values[0] is { Length: > 0 } || emptiable.Contains(name)) ? values[0] ?? "" : null;

    public long? Number(string name, long least, long most)
    {
        if (Text(name) is not { } text)
        {
            return null;
        }

        if (long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number >= least && number <= most)
        {
            return number;
        }

        errors.Add($"{name}: '{text}' is not a whole number between {least} and {most}.");
        return null;
    }

    /// <param name="longest">A whole number of hours.</param>
    public TimeSpan? Duration(string name, TimeSpan longest)
    {
        if (Text(name) is not { } text)
        {
            return null;
        }

        if (DurationText.Parse(text) is { } span && span <= longest)
        {
            return span;
        }

        errors.Add($"{name}: '{text}' is not a valid duration. Use 0s to {longest.TotalHours}h, such as 500ms or 30s.");
        return null;
    }

    /// <summary>Reports the parameters that are not known, empty or repeated.</summary>
    public void RejectOthers(params string[] known)
    {
        foreach (var name in NamesFromCaller(query))
        {
            var values = query[name];
            if (!known.Contains(name, StringComparer.OrdinalIgnoreCase))
            {
                errors.Add(DescribeUnknown(name, known));
            }
            else if (StringValues.IsNullOrEmpty(values) && !emptiable.Contains(name, StringComparer.OrdinalIgnoreCase))
            {
                errors.Add($"{name}: is empty. Give it a value or leave it out.");
            }
            else if (values.Count > 1)
            {
                errors.Add($"{name}: occurs {values.Count} times. Send it once.");
            }
        }
    }

    /// <summary>Reports a parameter that is missing.</summary>
    public void Require(string name, string example)
    {
        if (!query.ContainsKey(name))
        {
            errors.Add($"{name}: is missing. Add it, as in {name}={example}.");
        }
    }
}
