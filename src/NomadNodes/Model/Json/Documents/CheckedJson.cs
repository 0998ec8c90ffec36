using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace NomadNodes.Model;

/// <summary>Parses documents that users write. All validation errors are reported with their positions, and none is an exception.</summary>
internal static class CheckedJson
{
    // If there are more, the document probably has another type, and the user needs only some of them.
    private const int MaxUnknownMembers = 20;

    /// <summary>Gets the options for parsing a part of a document again, which still has its comments and trailing commas.</summary>
    public static JsonDocumentOptions Tolerant => new() { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };

    /// <summary>Decodes and parses the body of a request, and passes its root to <paramref name="read"/>.</summary>
    /// <returns>The result, or null if there are errors.</returns>
    public static T? Parse<T>(ReadOnlyMemory<byte> body, DocumentErrors errors, Func<JsonElement, DocumentErrors, T?> read)
        where T : class => DocumentText.Decode(body, errors) is { } text ? ParseText(text, errors, read) : null;

    /// <summary>Parses a document and passes its root to <paramref name="read"/>, which adds its validation errors to the list.</summary>
    /// <param name="text">The text of the document (<see cref="DocumentText"/>).</param>
    /// <param name="errors">Gets the validation errors.</param>
    /// <param name="read">Reads the root.</param>
    /// <param name="source">The name of the document in error messages.</param>
    /// <param name="join">Makes one document of several that follow each other. Without it, they are an error.</param>
    /// <returns>The result, or null if there are errors.</returns>
    public static T? ParseText<T>(
        ReadOnlyMemory<byte> text,
        DocumentErrors errors,
        Func<JsonElement, DocumentErrors, T?> read,
        string source = DocumentSource.Body,
        Func<IReadOnlyList<JsonElement>, DocumentErrors, JsonDocument?>? join = null)
        where T : class
    {
        if (JsonRoots.Parse(text, allowsSeveral: join is not null, errors, source) is not { } roots)
        {
            return null;
        }

        try
        {
            using var joined = roots.Count > 1 ? join?.Invoke(roots, errors) : null;
            var value = roots.Count > 1 && joined is null ? null : read(joined?.RootElement ?? roots[0], errors);
            return errors.Count == 0 ? value : null;
        }
        catch (JsonException)
        {
            // The parser does not check escapes, and a document can become too deep when it is made a part of a seed.
            errors.Add($"{source} is not valid JSON: A \\u escape is half a surrogate pair, or objects and lists are nested too deeply.");
            return null;
        }
    }

    /// <summary>Reads a value.</summary>
    /// <param name="element">The JSON element.</param>
    /// <param name="type">The type of the value.</param>
    /// <param name="place">The position of the value, such as <c>Nodes[3]</c>, or an empty string for the root.</param>
    /// <param name="errors">Receives the validation errors. If there are any, the result is null.</param>
    /// <param name="source">The name of the document in error messages for the root.</param>
    public static T? Read<T>(
        JsonElement element, JsonTypeInfo<T> type, string place, DocumentErrors errors, string source = DocumentSource.Body)
        where T : class
    {
        var before = errors.Count;
        if (element.ValueKind == JsonValueKind.Null)
        {
            errors.Add($"{Named(place, source)}: is null. Give it a value or leave it out.");
        }
        else
        {
            MemberCheck.Find(element, type, place, errors);
        }

        return errors.Count > before ? null : Deserialize(element, type, place, errors, source);
    }

    /// <summary>Reads a value like <see cref="Read"/>, but reports only the first value with a wrong type.</summary>
    public static T? Deserialize<T>(
        JsonElement element, JsonTypeInfo<T> type, string place, List<string> errors, string source = DocumentSource.Body)
        where T : class
    {
        string? path;
        try
        {
            return element.Deserialize(type);
        }
        catch (JsonException error)
        {
            // Most documents need no conversion, which takes longer than reading them.
            path = error.Path;
        }

        try
        {
            return JsonSerializer.Deserialize(SavedValues.Convert(element, type), type);
        }
        catch (JsonException error)
        {
            // An error of the conversion has no path.
            path = error.Path ?? path;
            var advice = WantedType.Advice(type, path, element);
            errors.Add($"{Named(Join(place, path), source)}: has the wrong type or is out of range.{advice}");
            return null;
        }
    }

    /// <summary>Reads the elements of a list one by one, so that the validation errors of all elements are reported.</summary>
    public static List<T> ReadList<T>(JsonElement list, JsonTypeInfo<T> type, string place, DocumentErrors errors)
        where T : class
    {
        var values = new List<T>(list.GetArrayLength());
        var at = 0;
        foreach (var element in list.EnumerateArray())
        {
            if (Read(element, type, $"{place}[{at++}]", errors) is { } value)
            {
                values.Add(value);
            }
        }

        return values;
    }

    /// <summary>Gets the first member with the name. Letter case is ignored, as in the serializer.</summary>
    public static JsonElement? FindMember(JsonElement root, string name)
    {
        foreach (var member in root.EnumerateObject())
        {
            if (NameOf(member).Equals(name, StringComparison.OrdinalIgnoreCase))
            {
                return member.Value;
            }
        }

        return null;
    }

    /// <summary>Adds a validation error for each unknown member, because its name is probably misspelled.</summary>
    /// <param name="root">The object.</param>
    /// <param name="members">The names of the known members.</param>
    /// <param name="errors">Gets the validation errors.</param>
    /// <param name="silent">Further known members, which messages do not list.</param>
    public static void RejectOthers(
        JsonElement root, IReadOnlyCollection<string> members, List<string> errors, params IReadOnlyCollection<string> silent)
    {
        var count = 0;
        foreach (var name in root.EnumerateObject()
            .Select(NameOf)
            .Where(name => !silent.Contains(name) && !members.Contains(name, StringComparer.OrdinalIgnoreCase)))
        {
            if (++count <= MaxUnknownMembers)
            {
                errors.Add($"{name}: is not a known field. {Advice(name, members)}");
            }
        }

        if (count > MaxUnknownMembers)
        {
            errors.Add($"{count - MaxUnknownMembers} more fields are not known.");
        }
    }

    /// <exception cref="JsonException">The name is not valid text.</exception>
    public static string NameOf(JsonProperty member)
    {
        try
        {
            return member.Name;
        }
        catch (InvalidOperationException)
        {
            // JsonProperty throws this exception for an escaped unpaired surrogate.
            throw new JsonException("the name of a field is half a surrogate pair.");
        }
    }

    public static string Join(string place, string? path)
    {
        var rest = path is null ? "" : path.TrimStart('$');
        return place.Length == 0 ? rest.TrimStart('.') : place + rest;
    }

    private static string Advice(string name, IReadOnlyCollection<string> members)
    {
        if (members.Count == 0)
        {
            return "Send an empty object or no body.";
        }

        return Suggestion.Nearest(name, members) is { } nearest
            ? $"Did you mean {nearest}?"
            : $"The fields are {string.Join(", ", members)}.";
    }

    private static string Named(string place, string source) => place.Length == 0 ? source : place;
}
