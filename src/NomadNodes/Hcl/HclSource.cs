namespace NomadNodes.Hcl;

/// <summary>
/// Reads a text by character, with HCL's position for each one. HCL: a read after the end also increases the column, so the position of an
/// error at the end is after the text.
/// </summary>
/// <param name="text">The text, which can contain placeholders for bytes that are not valid UTF-8 (<see cref="HclBytes"/>).</param>
/// <param name="complain">Receives the errors for characters that are never valid.</param>
internal sealed class HclSource(string text, Action<string> complain)
{
    /// <summary>The result of a read after the end of the text.</summary>
    public const int Eof = -1;

    private int _at;
    private int _line = 1;
    private int _column;
    private int _lengthOfLastLine;
    private (int Line, int Column) _before;

    /// <summary>Gets the position of the last character. HCL: a line feed has the position of the end of its line.</summary>
    public HclPosition Position =>
        _column > 0 ? new(_line, _column) : _lengthOfLastLine > 0 ? new(_line - 1, _lengthOfLastLine) : new(1, 1);

    /// <summary>Gets the number of UTF-16 characters that were read.</summary>
    public int Offset => _at;

    /// <summary>Gets the number of UTF-16 characters of the next code point: two for a surrogate pair.</summary>
    private int Width => char.IsHighSurrogate(text[_at]) && _at + 1 < text.Length && char.IsLowSurrogate(text[_at + 1]) ? 2 : 1;

    public int Peek() => _at < text.Length ? Here() : Eof;

    /// <summary>HCL: a null character ends the current token, like the end of the text.</summary>
    public int Next()
    {
        if (_at >= text.Length)
        {
            _column++;
            return Eof;
        }

        _before = (_line, _column);
        var read = Here();
        _at += Width;
        _column++;
        if (read == '\n')
        {
            _line++;
            _lengthOfLastLine = _column;
            _column = 0;
        }

        if (read == '\0')
        {
            complain("unexpected null character (0x00)");
            return Eof;
        }

        if (HclBytes.IsPlaceholder(read))
        {
            complain("illegal UTF-8 encoding");
        }

        return read;
    }

    /// <summary>Returns to the position before the last character, which must not be the end of the text.</summary>
    public void Unread()
    {
        _at -= _at >= 2 && char.IsLowSurrogate(text[_at - 1]) && char.IsHighSurrogate(text[_at - 2]) ? 2 : 1;
        (_line, _column) = _before;
    }

    /// <summary>Gets the text between an offset and the current position.</summary>
    public string Since(int offset) => text[offset.._at];

    private int Here() => Width == 2 ? char.ConvertToUtf32(text[_at], text[_at + 1]) : text[_at];
}
