using System.Buffers;

namespace NomadNodes.Model;

/// <summary>Reads a JSON value that <see cref="GoSyntax"/> has validated, so it needs no further checks.</summary>
internal ref struct GoReader
{
    private static readonly SearchValues<byte> EndsLiteral = SearchValues.Create(" \t\r\n,]}"u8);

    private readonly ReadOnlySpan<byte> _value;
    private int _at;

    public GoReader(ReadOnlySpan<byte> value, GoErrorContext errors)
    {
        _value = value;
        Errors = errors;
    }

    public GoErrorContext Errors { get; }

    /// <summary>Gets the first byte of the next token.</summary>
    public byte Peek()
    {
        while (_value[_at] is (byte)' ' or (byte)'\t' or (byte)'\r' or (byte)'\n')
        {
            _at++;
        }

        return _value[_at];
    }

    public bool AtNumber() => Peek() is (byte)'-' or (>= (byte)'0' and <= (byte)'9');

    public bool TryTakeNull()
    {
        if (Peek() != 'n')
        {
            return false;
        }

        Literal();
        return true;
    }

    /// <summary>Enters the next object or array.</summary>
    public void Open() => _at++;

    /// <summary>Moves to the next member or element. Returns false and leaves the object or array if there is none.</summary>
    public bool Next()
    {
        if (Errors.Aborted)
        {
            return false;
        }

        if (Peek() == ',')
        {
            _at++;
        }

        if (Peek() is not ((byte)'}' or (byte)']'))
        {
            return true;
        }

        _at++;
        return false;
    }

    /// <summary>Reads the name of a member without its quotes and with its escapes. The value follows.</summary>
    public ReadOnlySpan<byte> Key()
    {
        var key = Text();
        Peek();
        _at++;
        return key;
    }

    /// <summary>Reads a string without its quotes and with its escapes, which <see cref="GoUnquote"/> decodes.</summary>
    public ReadOnlySpan<byte> Text()
    {
        Peek();
        var start = ++_at;
        while (_value[_at] != '"')
        {
            var step = _value[_at..].IndexOfAny((byte)'"', (byte)'\\');
            _at += _value[_at + step] == '\\' ? step + 2 : step;
        }

        return _value[start.._at++];
    }

    /// <summary>Reads the text of a number, true, false or null.</summary>
    public ReadOnlySpan<byte> Literal()
    {
        Peek();
        var length = _value[_at..].IndexOfAny(EndsLiteral);
        var literal = length < 0 ? _value[_at..] : _value.Slice(_at, length);
        _at += literal.Length;
        return literal;
    }

    /// <summary>Skips the next value and returns its text.</summary>
    public ReadOnlySpan<byte> Skip()
    {
        Peek();
        var start = _at;
        var depth = 0;
        do
        {
            depth += SkipToken();
        }
        while (depth > 0);

        return _value[start.._at];
    }

    /// <summary>Skips a value with a wrong type and stores the error. Go ignores null, which is not an error.</summary>
    /// <returns>False, because there is no value to store.</returns>
    public bool Mismatch(string type)
    {
        var first = Peek();
        if (first != 'n')
        {
            Errors.Mismatch(Kind(first), default, type);
        }

        Skip();
        return false;
    }

    /// <summary>Stores the error for a number that does not fit in <paramref name="type"/>.</summary>
    /// <returns>False, because there is no value to store.</returns>
    public readonly bool DoesNotFit(ReadOnlySpan<byte> number, string type)
    {
        Errors.Mismatch("number", number, type);
        return false;
    }

    private static string Kind(byte first) => first switch
    {
        (byte)'{' => "object",
        (byte)'[' => "array",
        (byte)'"' => "string",
        (byte)'t' or (byte)'f' => "bool",
        _ => "number",
    };

    private int SkipToken()
    {
        switch (Peek())
        {
            case (byte)'"':
                Text();
                return 0;
            case (byte)'{' or (byte)'[':
                _at++;
                return 1;
            case (byte)'}' or (byte)']':
                _at++;
                return -1;
            case (byte)',' or (byte)':':
                _at++;
                return 0;
            default:
                Literal();
                return 0;
        }
    }
}
