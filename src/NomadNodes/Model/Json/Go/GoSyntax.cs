using System.Buffers;
using System.Globalization;
using System.Text;

namespace NomadNodes.Model;

/// <summary>
/// Finds the end of the first JSON value, or the error that Go's scanner reports. It is not recursive, and allocates memory only for an
/// error.
/// </summary>
internal ref struct GoSyntax
{
    /// <summary>Go: a greater depth of objects and arrays is a syntax error.</summary>
    public const int MaxDepth = 10_000;

    private const string BeginningOfValue = "looking for beginning of value";
    private static readonly SearchValues<byte> EndsPlainText = SearchValues.Create(
        [(byte)'"', (byte)'\\', .. Enumerable.Range(0, 0x20).Select(c => (byte)c)]);

    private readonly ReadOnlySpan<byte> _body;
    private readonly Span<ulong> _objects;
    private int _at;
    private int _depth;
    private string? _error;

    private GoSyntax(ReadOnlySpan<byte> body, Span<ulong> objects)
    {
        _body = body;
        _objects = objects;
    }

    private enum State
    {
        Value,
        ValueOrEnd,
        Key,
        KeyOrEnd,
        Colon,
        AfterValue,
    }

    private bool InObject
    {
        readonly get => (_objects[(_depth - 1) >> 6] >> ((_depth - 1) & 63) & 1) != 0;
        set
        {
            var bit = 1UL << ((_depth - 1) & 63);
            ref var word = ref _objects[(_depth - 1) >> 6];
            word = value ? word | bit : word & ~bit;
        }
    }

    /// <summary>Checks the syntax.</summary>
    /// <param name="body">The body in UTF-8. Invalid sequences inside strings are not a syntax error.</param>
    /// <param name="value">The first value without surrounding white space.</param>
    /// <returns>Null, or the error text.</returns>
    public static string? Check(ReadOnlySpan<byte> body, out ReadOnlySpan<byte> value)
    {
        Span<ulong> objects = stackalloc ulong[(MaxDepth >> 6) + 1];
        var scan = new GoSyntax(body, objects);
        value = default;
        if (scan.AtEnd())
        {
            return "EOF";
        }

        var start = scan._at;
        if (!scan.Run())
        {
            return scan._error ?? "unexpected EOF";
        }

        value = body[start..scan._at];
        return null;
    }

    private bool Run()
    {
        var state = State.Value;
        while (_depth > 0 || state != State.AfterValue)
        {
            if (AtEnd() || !Step(ref state))
            {
                return false;
            }
        }

        return true;
    }

    private bool Step(ref State state) => state switch
    {
        State.AfterValue => AfterValue(ref state),
        State.Colon => Colon(ref state),
        State.KeyOrEnd when _body[_at] == '}' => Close(ref state),
        State.Key or State.KeyOrEnd => Key(ref state),
        State.ValueOrEnd when _body[_at] == ']' => Close(ref state),
        _ => Value(ref state),
    };

    private bool Value(ref State state)
    {
        var c = _body[_at];
        if (c is (byte)'{' or (byte)'[')
        {
            return Open(c, ref state);
        }

        state = State.AfterValue;
        return c switch
        {
            (byte)'"' => Text(),
            (byte)'t' => Word("true"u8),
            (byte)'f' => Word("false"u8),
            (byte)'n' => Word("null"u8),
            (byte)'-' or (>= (byte)'0' and <= (byte)'9') => Number(),
            _ => Wrong(BeginningOfValue),
        };
    }

    private bool Open(byte bracket, ref State state)
    {
        if (_depth == MaxDepth)
        {
            return Wrong("exceeded max depth");
        }

        _at++;
        _depth++;
        InObject = bracket == '{';
        state = InObject ? State.KeyOrEnd : State.ValueOrEnd;
        return true;
    }

    private bool Close(ref State state)
    {
        _at++;
        _depth--;
        state = State.AfterValue;
        return true;
    }

    private bool AfterValue(ref State state)
    {
        var c = _body[_at];
        if (c == (InObject ? '}' : ']'))
        {
            return Close(ref state);
        }

        if (c != ',')
        {
            return Wrong(InObject ? "after object key:value pair" : "after array element");
        }

        _at++;
        state = InObject ? State.Key : State.Value;
        return true;
    }

    private bool Key(ref State state)
    {
        state = State.Colon;
        return _body[_at] == '"' ? Text() : Wrong("looking for beginning of object key string");
    }

    private bool Colon(ref State state)
    {
        state = State.Value;
        return _body[_at] == ':' ? Take() : Wrong("after object key");
    }

    private bool Text()
    {
        _at++;
        while (true)
        {
            var plain = _body[_at..].IndexOfAny(EndsPlainText);
            if (plain < 0)
            {
                return false;
            }

            _at += plain;
            if (_body[_at] == '"')
            {
                return Take();
            }

            if (_body[_at] != '\\')
            {
                return Wrong("in string literal");
            }

            if (!Escape())
            {
                return false;
            }
        }
    }

    private bool Escape()
    {
        if (++_at == _body.Length)
        {
            return false;
        }

        if (_body[_at] == 'u')
        {
            return Take() && HexDigit() && HexDigit() && HexDigit() && HexDigit();
        }

        return "bfnrt\\/\""u8.Contains(_body[_at]) ? Take() : Wrong("in string escape code");
    }

    private bool HexDigit()
    {
        if (_at == _body.Length)
        {
            return false;
        }

        return char.IsAsciiHexDigit((char)_body[_at]) ? Take() : Wrong("in \\u hexadecimal character escape");
    }

    private bool Word(ReadOnlySpan<byte> word)
    {
        foreach (var expected in word)
        {
            if (_at == _body.Length)
            {
                return false;
            }

            if (_body[_at] != expected)
            {
                return Wrong(GoSyntaxError.InWord(word, expected));
            }

            _at++;
        }

        return true;
    }

    private bool Number()
    {
        if (_body[_at] == '-')
        {
            _at++;
        }

        if (!(At('0') ? Take() : Digits("in numeric literal")))
        {
            return false;
        }

        if (At('.') && !(Take() && Digits("after decimal point in numeric literal")))
        {
            return false;
        }

        if (!At('e') && !At('E'))
        {
            return true;
        }

        _at++;
        if (At('+') || At('-'))
        {
            _at++;
        }

        return Digits("in exponent of numeric literal");
    }

    private bool Digits(string where)
    {
        var start = _at;
        while (_at < _body.Length && char.IsAsciiDigit((char)_body[_at]))
        {
            _at++;
        }

        return _at > start || (_at < _body.Length && Wrong(where));
    }

    private readonly bool At(char c) => _at < _body.Length && _body[_at] == c;

    private bool Take()
    {
        _at++;
        return true;
    }

    private bool AtEnd()
    {
        while (_at < _body.Length && _body[_at] is (byte)' ' or (byte)'\t' or (byte)'\r' or (byte)'\n')
        {
            _at++;
        }

        return _at == _body.Length;
    }

    private bool Wrong(string where)
    {
        _error = GoSyntaxError.Text(_body[_at], where);
        return false;
    }
}

/// <summary>The texts of Go's json.SyntaxError.</summary>
internal static class GoSyntaxError
{
    public static string Text(byte wrong, string where) => $"invalid character {Quote(wrong)} {where}";

    public static string InWord(ReadOnlySpan<byte> word, byte expected) =>
        $"in literal {Encoding.ASCII.GetString(word)} (expecting '{(char)expected}')";

    /// <summary>Go prints the byte as the Latin-1 character with its number, quoted like strconv.Quote.</summary>
    private static string Quote(byte c) => c switch
    {
        (byte)'\'' => @"'\''",
        (byte)'\\' => @"'\\'",
        (byte)'\a' => @"'\a'",
        (byte)'\b' => @"'\b'",
        (byte)'\f' => @"'\f'",
        (byte)'\n' => @"'\n'",
        (byte)'\r' => @"'\r'",
        (byte)'\t' => @"'\t'",
        (byte)'\v' => @"'\v'",
        < 0x20 or 0x7f => "'\\x" + c.ToString("x2", CultureInfo.InvariantCulture) + "'",
        // These characters are not printable in Go: the C1 control characters, the no-break space and the soft hyphen.
        >= 0x80 and <= 0xa0 or 0xad => "'\\u00" + c.ToString("x2", CultureInfo.InvariantCulture) + "'",
        _ => "'" + (char)c + "'",
    };
}

/// <summary>The position of the decoder for error texts, and the error that it will report.</summary>
internal sealed class GoErrorContext
{
    private readonly List<string> _path = new(8);
    private string _struct = "";

    /// <summary>Gets the error text, or null.</summary>
    public string? Text { get; private set; }

    /// <summary>Gets whether the parsing must stop.</summary>
    public bool Aborted { get; private set; }

    /// <summary>Enters a member of a struct.</summary>
    /// <param name="structName">
    /// The name of the struct, or an empty string for an anonymous one. Go: this is the struct that is parsed, and not the embedded one
    /// that contains the member.
    /// </param>
    /// <param name="path">The names of the embedded structs, followed by the name of the member.</param>
    /// <returns>The value to pass to <see cref="Leave"/>.</returns>
    public (string Struct, int Depth) Enter(string structName, string[] path)
    {
        var before = (_struct, _path.Count);
        _struct = structName;
        _path.AddRange(path);
        return before;
    }

    public void Leave((string Struct, int Depth) before)
    {
        _struct = before.Struct;
        _path.RemoveRange(before.Depth, _path.Count - before.Depth);
    }

    /// <summary>Records a value with a wrong type. Only the first error is reported, so only its text is created.</summary>
    /// <param name="kind">The JSON type: string, number, bool, array or object.</param>
    /// <param name="number">The text of a number that does not fit, or an empty text.</param>
    /// <param name="type">The Go type.</param>
    public void Mismatch(string kind, ReadOnlySpan<byte> number, string type)
    {
        if (Text is not null)
        {
            return;
        }

        var place = _path.Count == 0 ? "value" : $"struct field {_struct}.{string.Join('.', _path)}";
        var value = number.IsEmpty ? kind : $"{kind} {Encoding.ASCII.GetString(number)}";
        Text = $"json: cannot unmarshal {value} into Go {place} of type {type}";
    }

    public void Save(string text) => Text ??= text;

    /// <summary>Go: an error of a type's UnmarshalJSON method ends the parsing and replaces an earlier error.</summary>
    public void Abort(string text)
    {
        Text = text;
        Aborted = true;
    }
}
