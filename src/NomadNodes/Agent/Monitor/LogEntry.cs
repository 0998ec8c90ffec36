using System.Text;
using Microsoft.Extensions.Logging;
using NomadNodes.Model;

namespace NomadNodes.Agent;

/// <summary>An entry of the server's log.</summary>
/// <param name="At">The real time of the entry.</param>
/// <param name="Level">The log level.</param>
/// <param name="Category">The log category.</param>
/// <param name="Message">The formatted message.</param>
/// <param name="Values">The values of the message by name.</param>
/// <param name="Error">The exception, or null.</param>
internal sealed record LogEntry(
    DateTimeOffset At,
    LogLevel Level,
    string Category,
    string Message,
    IReadOnlyList<KeyValuePair<string, object?>> Values,
    Exception? Error)
{
    // .NET adds the message template to the values under this name.
    private const string Template = "{OriginalFormat}";

    /// <summary>Formats the entry as text with a newline. The exception follows on separate lines.</summary>
    public string ToText()
    {
        using var line = new StringWriter { NewLine = "\n" };
        NomadLogLine.WriteHead(line, At, Level, Category);
        line.WriteLine(PrintableText.Escape(Message));
        if (Error is not null)
        {
            line.WriteLine(PrintableText.Of(Error).ReplaceLineEndings("\n"));
        }

        return line.ToString();
    }

    /// <summary>Formats the entry as a line of JSON with a newline. Nomad: the standard members begin with an at sign.</summary>
    public byte[] ToJson()
    {
        // JSON allows some control characters in strings.
        var line = Encoding.UTF8.GetString(WireBytes.Of(this, static (w, entry) => entry.WriteTo(w)));
        return Encoding.UTF8.GetBytes(PrintableText.Escape(line) + "\n");
    }

    private void WriteTo(GoWriter w)
    {
        w.BeginObject();
        w.Member("@level"u8, NomadLogLine.NameOf(Level));
        w.Member("@message"u8, Message);
        w.Member("@module"u8, NomadLogLine.PartOf(Category));
        w.Member("@timestamp"u8, Timestamp.FromDateTimeOffset(At));
        if (Error is not null)
        {
            w.Member("error"u8, Error.ToString());
        }

        foreach (var (name, value) in Values)
        {
            if (name == Template)
            {
                continue;
            }

            w.Name(name.ToLowerInvariant());
            w.Text(FormattableString.Invariant($"{value}"));
        }

        w.EndObject();
    }
}
