using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace NomadNodes.Model;

/// <summary>Paths of values in the form of System.Text.Json.</summary>
internal static partial class JsonPath
{
    /// <summary>The names and positions on the way from the root, as in <c>$[0].Checks['a b']</c>.</summary>
    public static IEnumerable<string> Steps(string path) => Pattern().Matches(path).Select(step => step.Groups["name"].Value);

    /// <summary>Gets the path of the value or name that begins at a position.</summary>
    /// <exception cref="JsonException">The document is not valid JSON.</exception>
    public static string At(ReadOnlySpan<byte> document, int position)
    {
        // For each open object or list: the path of the container, and the number of elements so far, or null in an object.
        var open = new Stack<(string Path, int? Count)>();
        var (path, found) = ("$", "$");
        var json = new Utf8JsonReader(document);
        while (json.Read())
        {
            if (json.TokenType is JsonTokenType.EndObject or JsonTokenType.EndArray)
            {
                open.Pop();
                continue;
            }

            if (json.TokenType is JsonTokenType.PropertyName)
            {
                path = $"{open.Peek().Path}.{Encoding.UTF8.GetString(json.ValueSpan)}";
            }
            else if (open.TryPeek(out var list) && list.Count is { } count)
            {
                path = $"{open.Pop().Path}[{count}]";
                open.Push((list.Path, count + 1));
            }

            found = json.TokenStartIndex <= position ? path : found;
            if (json.TokenType is JsonTokenType.StartObject or JsonTokenType.StartArray)
            {
                open.Push((path, json.TokenType is JsonTokenType.StartArray ? 0 : null));
            }
        }

        return found;
    }

    [GeneratedRegex(@"\['(?<name>.*?)'\]|\[(?<name>\d+)\]|\.(?<name>[^.\[]+)", RegexOptions.ExplicitCapture)]
    private static partial Regex Pattern();
}
