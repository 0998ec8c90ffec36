using System.Buffers;
using System.Text;
using NomadNodes.Filtering;
using NomadNodes.Model;

namespace NomadNodes.Http;

/// <summary>
/// The query of a request, parsed as Go does: names are case-sensitive, + is a space, and pairs with a semicolon or a malformed escape are
/// ignored. The default value is the empty query. Values are decoded on demand, so parsing allocates at most one array.
/// </summary>
internal readonly struct GoQuery
{
    /// <summary>Go: a query with more pairs than this is treated as empty.</summary>
    private const int PairLimit = 10_000;

    private readonly string _text;
    private readonly QueryPair[]? _pairs;

    private GoQuery(string text, QueryPair[] pairs)
    {
        _text = text;
        _pairs = pairs;
    }

    internal bool IsEmpty => _pairs is null;

    /// <summary>Gets the decoded names and values in their order.</summary>
    internal IEnumerable<(string Name, string Value)> Pairs
    {
        get
        {
            var text = _text;
            return (_pairs ?? []).Select(pair => (pair.Name(text), pair.Value(text)));
        }
    }

    /// <summary>Parses the query of a request.</summary>
    /// <param name="target">The raw request target. The query starts after the first question mark.</param>
    internal static GoQuery Parse(string target)
    {
        var start = target.IndexOf('?') + 1;
        if (start == 0 || start == target.Length)
        {
            return default;
        }

        var limit = target.AsSpan(start).Count('&') + 1;
        if (limit > PairLimit)
        {
            return default;
        }

        var pairs = new QueryPair[limit];
        var count = 0;
        foreach (var range in target.AsSpan(start).Split('&'))
        {
            if (QueryPair.TryParse(target, start + range.Start.Value, start + range.End.Value, out var pair))
            {
                pairs[count++] = pair;
            }
        }
        return count == 0 ? default : new GoQuery(target, count == limit ? pairs : pairs[..count]);
    }

    internal bool Has(string name) => Find(name) >= 0;

    /// <summary>Gets the first value with the name, or an empty string.</summary>
    internal string Get(string name)
    {
        var at = Find(name);
        return at < 0 ? "" : _pairs![at].Value(_text);
    }

    /// <summary>Gets all values with the name, in their order.</summary>
    internal List<string> All(string name)
    {
        var values = new List<string>();
        foreach (var pair in _pairs ?? [])
        {
            if (pair.IsNamed(_text, name))
            {
                values.Add(pair.Value(_text));
            }
        }
        return values;
    }

    /// <summary>Reads a boolean in one of Go's spellings. A missing or empty value is false.</summary>
    /// <returns>Null, or the error text of a real server.</returns>
    internal string? ReadBool(string name, out bool value)
    {
        value = false;
        var text = Get(name);
        return text.Length == 0 || GoBool.TryParse(text, out value, out var error) ? null : Failure(name, text, "bool", error);
    }

    /// <summary>Reads a signed integer in one of Go's spellings. A missing or empty value is 0.</summary>
    /// <returns>Null, or the error text of a real server.</returns>
    internal string? ReadInt(string name, out long value)
    {
        value = 0;
        var text = Get(name);
        return text.Length == 0 || GoInt.TryAtoi(text, out value, out var error) ? null : Failure(name, text, "int", error);
    }

    /// <summary>An unsigned integer in Go's spelling; absent or empty is null.</summary>
    /// <returns>Null, or the text that a real server says about the value.</returns>
    internal string? ReadUint(string name, out ulong? value)
    {
        value = null;
        var text = Get(name);
        if (text.Length == 0)
        {
            return null;
        }

        if (!GoInt.TryParseUint(text, out var number, out var error))
        {
            return Failure(name, text, "uint64", error);
        }

        value = number;
        return null;
    }

    private static string Failure(string name, string text, string type, string error) =>
        $"Failed to parse value of {GoText.Quote(name)} ({text}) as a {type}: {error}";

    private int Find(string name)
    {
        for (var i = 0; i < (_pairs?.Length ?? 0); i++)
        {
            if (_pairs![i].IsNamed(_text, name))
            {
                return i;
            }
        }
        return -1;
    }
}

/// <summary>The positions of a name and its value in the raw request target.</summary>
internal readonly struct QueryPair
{
    private readonly int _start;
    private readonly int _equals;
    private readonly int _end;

    /// <summary>Null if the raw name needs no decoding.</summary>
    private readonly string? _decodedName;

    private QueryPair(string text, int start, int equals, int end)
    {
        _start = start;
        _equals = equals;
        _end = end;
        var name = text.AsSpan(start, equals - start);
        _decodedName = name.ContainsAny('%', '+') ? PercentText.Decode(name, plusIsSpace: true) : null;
    }

    internal static bool TryParse(string text, int start, int end, out QueryPair pair)
    {
        var span = text.AsSpan(start, end - start);
        if (span.IsEmpty || span.Contains(';') || !PercentText.IsValid(span))
        {
            pair = default;
            return false;
        }
        var equals = span.IndexOf('=');
        pair = new QueryPair(text, start, equals < 0 ? end : start + equals, end);
        return true;
    }

    internal bool IsNamed(string text, string name) =>
        _decodedName is null ? text.AsSpan(_start, _equals - _start).SequenceEqual(name) : _decodedName == name;

    internal string Name(string text) => _decodedName ?? text[_start.._equals];

    internal string Value(string text) =>
        _equals == _end ? "" : PercentText.Decode(text.AsSpan((_equals + 1).._end), plusIsSpace: true);
}

/// <summary>
/// Decodes percent-encoded text by Go's rules. Each byte that is not valid UTF-8 becomes a character from U+DC80 to U+DCFF.
/// </summary>
internal static class PercentText
{
    private const int StackLimit = 512;

    /// <summary>Gets whether each percent sign is followed by two hexadecimal digits.</summary>
    internal static bool IsValid(ReadOnlySpan<char> text)
    {
        for (var at = text.IndexOf('%'); at >= 0; at = text.IndexOf('%'))
        {
            if (at + 2 >= text.Length || !char.IsAsciiHexDigit(text[at + 1]) || !char.IsAsciiHexDigit(text[at + 2]))
            {
                return false;
            }

            text = text[(at + 3)..];
        }
        return true;
    }

    /// <summary>Decodes a text.</summary>
    /// <param name="text">The text, which must be valid.</param>
    /// <param name="plusIsSpace">True in queries, false in paths.</param>
    internal static string Decode(ReadOnlySpan<char> text, bool plusIsSpace)
    {
        if (!text.Contains('%') && !(plusIsSpace && text.Contains('+')))
        {
            return text.ToString();
        }

        var size = Encoding.UTF8.GetMaxByteCount(text.Length);
        var rented = size > StackLimit ? ArrayPool<byte>.Shared.Rent(size) : null;
        var bytes = rented is null ? stackalloc byte[StackLimit] : rented.AsSpan();
        var decoded = GoText.Decode(bytes[..DecodeBytes(text, plusIsSpace, bytes)]);
        if (rented is not null)
        {
            ArrayPool<byte>.Shared.Return(rented);
        }

        return decoded;
    }

    private static int DecodeBytes(ReadOnlySpan<char> text, bool plusIsSpace, Span<byte> bytes)
    {
        var length = Encoding.UTF8.GetBytes(text, bytes);
        var written = 0;
        for (var i = 0; i < length; i++)
        {
            var value = bytes[i];
            if (value == '%')
            {
                value = (byte)((Hex(bytes[i + 1]) << 4) | Hex(bytes[i + 2]));
                i += 2;
            }
            else if (value == '+' && plusIsSpace)
            {
                value = (byte)' ';
            }

            bytes[written++] = value;
        }
        return written;
    }

    private static int Hex(byte digit) => digit <= '9' ? digit - '0' : (digit | 0x20) - 'a' + 10;
}
