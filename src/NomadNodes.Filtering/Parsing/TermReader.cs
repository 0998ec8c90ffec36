using System.Collections.Immutable;
using System.Text;
using NomadNodes.Filtering.Tree;

namespace NomadNodes.Filtering.Parsing;

/// <summary>Reads names, selectors and values. A method that returns null leaves the scanner where it was.</summary>
internal sealed class TermReader(Scanner scanner)
{
    public string? ReadName()
    {
        var start = scanner.Offset;
        if (!scanner.Take(Characters.Letter))
        {
            return null;
        }

        scanner.TakeAll(Characters.InName);
        return TextSince(start);
    }

    public Selector? ReadSelector() => ReadPath() ?? ReadPointer();

    /// <summary>Nomad: whatever can be a selector is read as one, so <c>"/var/lib"</c> is the value <c>var/lib</c>.</summary>
    public string? ReadValue() => ReadSelector()?.Text ?? ReadLiteral();

    public string? ReadLiteral() => ReadNumber() ?? ReadString();

    private Selector? ReadPath()
    {
        if (ReadName() is not { } name)
        {
            return null;
        }

        var parts = ImmutableArray.CreateBuilder<string>();
        parts.Add(name);
        var end = scanner.Offset;
        while (ReadStep() is { } part)
        {
            parts.Add(part);
            end = scanner.Offset;
        }

        scanner.Offset = end;
        return new Selector(parts.DrainToImmutable(), IsPointer: false);
    }

    /// <summary>Reads <c>.name</c>, <c>.0</c> or <c>["key"]</c>. After a failure, the caller moves the scanner back.</summary>
    private string? ReadStep()
    {
        if (scanner.Take("."))
        {
            var start = scanner.Offset;
            return scanner.TakeAll(Characters.Digit) ? TextSince(start) : ReadName();
        }

        if (!scanner.Take("["))
        {
            return null;
        }

        scanner.TakeBlanks();
        if (ReadString() is not { } key)
        {
            scanner.Errors.Add(scanner.Offset, "rule \"index\": Invalid index");
            return null;
        }

        scanner.TakeBlanks();
        if (!scanner.Take("]"))
        {
            scanner.Errors.Add(scanner.Offset, "rule \"index\": Unclosed index expression");
            return null;
        }

        return key;
    }

    private Selector? ReadPointer()
    {
        var start = scanner.Offset;
        if (!TakePointer())
        {
            scanner.Offset = start;
            return null;
        }

        // Nomad: the empty pointer refers to a member with an empty name, and not to the whole object.
        var pointer = TextSince(start)[1..^1];
        var segments = pointer.Length == 0 ? [""] : pointer[1..].Split('/');
        return new Selector([.. segments.Select(Unescape)], IsPointer: true);
    }

    private bool TakePointer()
    {
        if (!scanner.Take("\""))
        {
            return false;
        }

        while (scanner.Take("/"))
        {
            if (!scanner.TakeAll(Characters.InPointer))
            {
                return false;
            }
        }

        return scanner.Take("\"");
    }

    private string? ReadNumber()
    {
        var start = scanner.Offset;
        scanner.Take("-");
        if (scanner.Take(Characters.NonZeroDigit))
        {
            scanner.TakeAll(Characters.Digit);
        }
        else if (!scanner.Take("0"))
        {
            scanner.Offset = start;
            return null;
        }

        var point = scanner.Offset;
        if (scanner.Take(".") && !scanner.TakeAll(Characters.Digit))
        {
            scanner.Offset = point;
        }

        // Nomad: a brace does not end a number, so `{ a == 1}` is an error.
        var end = scanner.Offset;
        if (!scanner.Take(Characters.Blank) && !scanner.IsAtEnd() && !scanner.Take(")"))
        {
            scanner.Errors.Add(end, "rule \"number\": Invalid number literal");
            scanner.Offset = start;
            return null;
        }

        scanner.Offset = end;
        return TextSince(start);
    }

    /// <summary>Nomad: a string ends at the next quote, even after a backslash. The parser goes on after a wrong escape.</summary>
    private string? ReadString()
    {
        var start = scanner.Offset;
        if (!scanner.Take("\"") && !scanner.Take("`"))
        {
            return null;
        }

        var length = scanner.Rest.IndexOf(scanner.Since(start));
        if (length < 0)
        {
            scanner.Errors.Add(scanner.Offset + scanner.Rest.Length, "rule \"string\": Unterminated string literal");
            scanner.Offset = start;
            return null;
        }

        scanner.Offset += length + 1;
        if (!StringLiteral.TryUnquote(scanner.Since(start), out var value))
        {
            scanner.Errors.Add(start, "rule \"string\": invalid syntax");
        }

        return value;
    }

    private string TextSince(int start) => Encoding.UTF8.GetString(scanner.Since(start));

    private static string Unescape(string segment) =>
        segment.Replace("~1", "/", StringComparison.Ordinal).Replace("~0", "~", StringComparison.Ordinal);
}
