using System.Globalization;
using System.Text.RegularExpressions;

namespace NomadNodes.Filtering.Patterns;

/// <summary>
/// Builds the tree of a pattern in RE2's syntax. Groups such as <c>(?:…)</c> can be nested without limit, so the open groups are kept in
/// a collection, and not on the stack of the thread. <see cref="SetParser"/> reads the parts that match one code point.
/// </summary>
internal sealed partial class PatternParser(string pattern, FilterDialect dialect)
{
    private const int MaxHeight = 1_000;
    private const int MaxCopies = 1_000;

    private static readonly CodePoints AllButLineFeed = CodePoints.Of('\n').Negate();

    private readonly SetParser _sets = new(pattern);
    private readonly Stack<OpenGroup> _outer = new();
    private OpenGroup _group = new(PatternFlags.None, captures: false);
    private int _offset;

    private ReadOnlySpan<char> Rest => pattern.AsSpan(_offset);

    /// <summary>Returns the tree, or null and the error text of a real server.</summary>
    public static Node? Parse(string text, out string? error, FilterDialect dialect = FilterDialect.None)
    {
        try
        {
            error = null;
            return new PatternParser(text, dialect).ReadPattern();
        }
        catch (PatternException exception)
        {
            error = exception.Message;
            return null;
        }
    }

    private Node ReadPattern()
    {
        if (GoText.HasEscapedBytes(pattern))
        {
            throw new PatternException("invalid UTF-8", pattern);
        }

        while (!Rest.IsEmpty)
        {
            ReadItem();
        }

        var tree = CheckHeight(_group.Finish());
        return _outer.Count == 0 ? tree : throw new PatternException("missing closing )", pattern);
    }

    private void ReadItem()
    {
        switch (Rest)
        {
            case ['(', ..]:
                ReadOpening();
                break;
            case [')', ..]:
                CloseGroup();
                break;
            case ['|', ..]:
                _offset++;
                _group.EndBranch();
                break;
            case ['\\', 'Q', ..]:
                ReadQuotation();
                break;
            case ['*' or '+' or '?' or '{', ..] when ReadRepeat() is { } repeat:
                Apply(repeat);
                break;
            default:
                _group.Items.Add(ReadAssertion() ?? (Node)new OneOf(ReadSet()));
                break;
        }
    }

    private Assertion? ReadAssertion()
    {
        var isMultiLine = _group.Flags.HasFlag(PatternFlags.MultiLine);
        AssertionKind? found = Rest switch
        {
            ['^', ..] => isMultiLine ? AssertionKind.LineStart : AssertionKind.TextStart,
            ['$', ..] => isMultiLine ? AssertionKind.LineEnd : AssertionKind.TextEnd,
            ['\\', 'A', ..] => AssertionKind.TextStart,
            ['\\', 'z', ..] => AssertionKind.TextEnd,
            ['\\', 'b', ..] => AssertionKind.WordBoundary,
            ['\\', 'B', ..] => AssertionKind.NoWordBoundary,
            _ => null,
        };
        if (found is not { } kind)
        {
            return null;
        }

        _offset += Rest[0] == '\\' ? 2 : 1;
        return new Assertion(kind);
    }

    private CodePoints ReadSet()
    {
        if (Rest[0] != '.')
        {
            return _sets.Read(ref _offset, _group.IgnoresCase);
        }

        _offset++;
        return _group.Flags.HasFlag(PatternFlags.DotMatchesNewline) ? CodePoints.All : AllButLineFeed;
    }

    /// <summary>Reads <c>\Q…\E</c>. Each code point is an item, so a repetition applies only to the last one.</summary>
    private void ReadQuotation()
    {
        var quoted = Rest[2..];
        var length = quoted.IndexOf(@"\E");
        foreach (var character in (length < 0 ? quoted : quoted[..length]).EnumerateRunes())
        {
            _group.Items.Add(new OneOf(SetParser.WithCase(CodePoints.Of(character.Value), _group.IgnoresCase)));
        }

        _offset = length < 0 ? pattern.Length : _offset + length + @"\Q\E".Length;
    }

    private void ReadOpening()
    {
        switch (Rest)
        {
            case ['(', '?', 'P', '<', ..]:
            case ['(', '?', '<', _, ..] when !dialect.HasFlag(FilterDialect.WithoutShortNamedGroups):
                SkipGroupName();
                Open(_group.Flags, captures: true);
                break;
            case ['(', '?', ..]:
                ReadFlags();
                break;
            default:
                _offset++;
                Open(_group.Flags, captures: true);
                break;
        }
    }

    private void SkipGroupName()
    {
        var end = Rest.IndexOf('>');
        var opening = end < 0 ? Rest : Rest[..(end + 1)];
        if (!NamedOpening().IsMatch(opening))
        {
            throw new PatternException("invalid named capture", opening.ToString());
        }

        _offset += opening.Length;
    }

    /// <summary>Reads <c>(?i-s)</c>, which applies to the rest of the current group, or <c>(?i-s:</c>, which opens a group.</summary>
    private void ReadFlags()
    {
        var match = FlagSyntax().Match(pattern, _offset);
        var (on, off, end) = (match.Groups["on"], match.Groups["off"], match.Groups["end"].Value);
        if (end is not (":" or ")") || off is { Success: true, Length: 0 })
        {
            throw new PatternException("invalid or unsupported Perl syntax", match.Value);
        }

        _offset += match.Length;
        var flags = (_group.Flags | FlagsOf(on.ValueSpan)) & ~FlagsOf(off.ValueSpan);
        if (end == ":")
        {
            Open(flags, captures: false);
        }
        else
        {
            _group.Flags = flags;
        }
    }

    private static PatternFlags FlagsOf(ReadOnlySpan<char> letters) =>
        (letters.Contains('i') ? PatternFlags.IgnoreCase : PatternFlags.None)
        | (letters.Contains('m') ? PatternFlags.MultiLine : PatternFlags.None)
        | (letters.Contains('s') ? PatternFlags.DotMatchesNewline : PatternFlags.None);

    private void Open(PatternFlags flags, bool captures)
    {
        _outer.Push(_group);
        _group = new OpenGroup(flags, captures);
    }

    private void CloseGroup()
    {
        var closed = CheckHeight(_group.Finish());
        _group = _outer.TryPop(out var outer) ? outer : throw new PatternException("unexpected )", pattern);
        _group.Items.Add(closed);
        _offset++;
    }

    /// <summary>Returns null if there is no repetition. A brace that does not begin one, as in <c>{,2}</c>, is a plain character.</summary>
    private Repeat? ReadRepeat()
    {
        if (RepeatSyntax().Match(pattern, _offset) is not { Success: true } match)
        {
            return null;
        }

        _offset += match.Length;
        var (from, to) = (match.Groups["from"], match.Groups["to"]);
        var repeat = match.ValueSpan[0] switch
        {
            '*' => new Repeat(match.Value, 0, null),
            '+' => new Repeat(match.Value, 1, null),
            '?' => new Repeat(match.Value, 0, 1),
            _ when !to.Success => new Repeat(match.Value, Count(from), Count(from)),
            _ => new Repeat(match.Value, Count(from), to.Length == 0 ? null : Count(to)),
        };
        var isValid = repeat is not ({ Minimum: > MaxCopies } or { Maximum: > MaxCopies }) && !(repeat.Maximum < repeat.Minimum);

        // Nomad: this error text does not show the question mark of a lazy repetition.
        return isValid ? repeat : throw new PatternException("invalid repeat count", repeat.Text.TrimEnd('?'));
    }

    private static int Count(Capture digits) =>
        int.TryParse(digits.ValueSpan, CultureInfo.InvariantCulture, out var count) ? count : int.MaxValue;

    private void Apply(Repeat repeat)
    {
        if (_group.Items is not [.., var last])
        {
            throw new PatternException("missing argument to repetition operator", repeat.Text);
        }

        var repetition = new Repetition(last, repeat.Minimum, repeat.Maximum);
        if (repetition.Copies > MaxCopies)
        {
            throw new PatternException("invalid repeat count", repeat.Text);
        }

        _group.Items[^1] = CheckHeight(repetition);
        if (ReadRepeat() is { } next)
        {
            throw new PatternException("invalid nested repetition operator", repeat.Text + next.Text);
        }
    }

    private Node CheckHeight(Node node) =>
        node.Height <= MaxHeight ? node : throw new PatternException("expression nests too deeply", pattern);

    [GeneratedRegex(@"\A\(\?P?<[A-Za-z0-9_]+>\z")]
    private static partial Regex NamedOpening();

    // The end is any one code point, because the error text shows it.
    [GeneratedRegex(@"\G\(\?(?<on>[imsU]*)(?:-(?<off>[imsU]*))?(?<end>[\uD800-\uDBFF]?.)?", RegexOptions.Singleline)]
    private static partial Regex FlagSyntax();

    [GeneratedRegex(@"\G(?:[*+?]|\{(?<from>0|[1-9][0-9]*)(?:,(?<to>0|[1-9][0-9]*|))?\})\??")]
    private static partial Regex RepeatSyntax();

    private sealed record Repeat(string Text, int Minimum, int? Maximum);

    /// <summary>What was read so far of a group, or of the whole pattern.</summary>
    private sealed class OpenGroup(PatternFlags flags, bool captures)
    {
        private readonly List<Node> _branches = [];

        public PatternFlags Flags { get; set; } = flags;

        public bool IgnoresCase => Flags.HasFlag(PatternFlags.IgnoreCase);

        /// <summary>Gets the items since the last <c>|</c>.</summary>
        public List<Node> Items { get; private set; } = [];

        public void EndBranch()
        {
            _branches.Add(Items is [var single] ? single : new Concatenation(Items));
            Items = [];
        }

        public Node Finish()
        {
            EndBranch();
            var body = _branches is [var single] ? single : new Alternation(_branches);
            return captures ? new Group(body) : body;
        }
    }
}
