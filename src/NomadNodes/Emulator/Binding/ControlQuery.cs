using System.Globalization;
using Microsoft.AspNetCore.Http;

namespace NomadNodes.Emulator.Binding;

/// <summary>Reads the parameters of a control call. If there are errors, the values must not be used.</summary>
/// <param name="errors">Receives the validation errors.</param>
/// <param name="emptiable">The parameters for which an empty text is valid.</param>
internal sealed class ControlQuery(IQueryCollection query, List<string> errors, params string[] emptiable)
{
    public List<string> Errors => errors;

    /// <summary>Gets the names without "region", which the nomad command adds to each request under exec.</summary>
    public static IEnumerable<string> NamesFromCaller(IQueryCollection query) => query.Keys.Where(name => name != "region");

    /// <summary>Gets a value, or null if it is missing. Reports a parameter that is empty or repeated.</summary>
    public string? Text(string name)
    {
        if (!query.TryGetValue(name, out var values))
        {
            return null;
        }

        var text = values[0] is { Length: > 0 } || emptiable.Contains(name) ? values[0] ?? "" : null;
        var error = values.Count > 1 ? $"{name}: occurs {values.Count} times. Send it once."
            : text is null ? $"{name}: is empty. Give it a value or leave it out."
            : null;
        if (error is not null && !errors.Contains(error))
        {
            errors.Add(error);
        }

        return text;
    }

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

    /// <summary>Reports a parameter that is missing.</summary>
    public void Require(string name, string example)
    {
        if (!query.ContainsKey(name))
        {
            errors.Add($"{name}: is missing. Add it, as in {name}={example}.");
        }
    }
}
