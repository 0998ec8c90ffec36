using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Logging;
using NomadNodes.Agent;

namespace NomadNodes.Hosting;

/// <summary>
/// Formats a log entry as a line of JSON. The members are the same as in Serilog's JsonFormatter, so programs that read the log of the
/// executable can read these lines, too.
/// </summary>
internal static partial class JsonLogLine
{
    // .NET uses this name for the message template.
    private const string TemplateName = "{OriginalFormat}";

    private static readonly JsonSerializerOptions Readable = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Formats an entry.</summary>
    /// <param name="entry">The log entry.</param>
    /// <param name="eventId">The event ID of the entry.</param>
    /// <param name="scopes">The scopes with additional properties, such as the connection ID, or null.</param>
    public static string Of(LogEntry entry, EventId eventId, IExternalScopeProvider? scopes)
    {
        var template = entry.Values.FirstOrDefault(value => value.Key == TemplateName).Value as string ?? entry.Message;
        var renderings = new JsonObject();
        var line = new JsonObject
        {
            ["Timestamp"] = entry.At.ToString("o", CultureInfo.InvariantCulture),
            ["Level"] = NameOf(entry.Level),
            ["MessageTemplate"] = template,
            ["RenderedMessage"] = Render(template, entry.Values, renderings),
        };
        if (entry.Error is not null)
        {
            line["Exception"] = entry.Error.ToString();
        }

        line["Properties"] = PropertiesOf(entry, eventId, scopes);
        if (renderings.Count > 0)
        {
            line["Renderings"] = renderings;
        }

        return line.ToJsonString(Readable);
    }

    private static JsonObject PropertiesOf(LogEntry entry, EventId eventId, IExternalScopeProvider? scopes)
    {
        var properties = new JsonObject();
        AddTo(properties, entry.Values);
        if (eventId != default)
        {
            properties["EventId"] = eventId.Name is null
                ? new JsonObject { ["Id"] = eventId.Id }
                : new JsonObject { ["Id"] = eventId.Id, ["Name"] = eventId.Name };
        }

        properties["SourceContext"] = entry.Category;
        scopes?.ForEachScope(
            static (scope, properties) => AddTo(properties, scope as IEnumerable<KeyValuePair<string, object?>> ?? []),
            properties);
        return properties;
    }

    private static void AddTo(JsonObject properties, IEnumerable<KeyValuePair<string, object?>> values)
    {
        foreach (var (name, value) in values)
        {
            if (name != TemplateName)
            {
                properties[name] = ToNode(value);
            }
        }
    }

    private static string Render(string template, IReadOnlyList<KeyValuePair<string, object?>> values, JsonObject renderings) =>
        Hole.Replace(template, hole =>
        {
            var (name, format) = (hole.Groups["name"].Value, hole.Groups["format"].Value);
            var text = ToText(values.FirstOrDefault(value => value.Key == name).Value, format);
            if (format.Length > 0)
            {
                var ofThisName = renderings[name] ??= new JsonArray();
                ofThisName.AsArray().Add(new JsonObject { ["Format"] = format, ["Rendering"] = text });
            }

            return text;
        });

    private static string ToText(object? value, string format) => value switch
    {
        null => "null",
        string text => $"\"{text.Replace("\"", "\\\"", StringComparison.Ordinal)}\"",
        IFormattable number => number.ToString(format, CultureInfo.InvariantCulture),
        _ => value.ToString() ?? "",
    };

    private static JsonNode? ToNode(object? value) => value switch
    {
        null => null,
        bool flag => flag,
        double number when double.IsFinite(number) => number,
        byte or short or ushort or int or uint or long or ulong or decimal => Convert.ToDecimal(value, CultureInfo.InvariantCulture),
        IFormattable text => text.ToString(null, CultureInfo.InvariantCulture),
        _ => value.ToString(),
    };

    private static string NameOf(LogLevel level) => level switch
    {
        LogLevel.Trace => "Verbose",
        LogLevel.Critical => "Fatal",
        _ => level.ToString(),
    };

    [GeneratedRegex(@"\{(?<name>\w+)(:(?<format>[^}]*))?\}")]
    private static partial Regex Hole { get; }
}
