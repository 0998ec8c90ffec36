using System.Buffers;
using System.Text;
using System.Text.RegularExpressions;

namespace NomadNodes.Filtering.Patterns;

/// <summary>A regular expression with the syntax and semantics of RE2. It uses .NET's engine without backtracking.</summary>
internal sealed class Pattern
{
    /// <summary>A limit of this server. Larger patterns need seconds to compile.</summary>
    private const int MaxSize = 3_000;

    // A match is ordinary within both limits. Its steps are the size of the pattern times the length of the text, and each step costs
    // the engine more with the counts of repetitions.
    private const long MaxOrdinarySteps = 250_000;
    private const long MaxOrdinaryCost = 5_000_000;

    private const int StackBuffer = 256;

    private static readonly TimeSpan MatchLimit = TimeSpan.FromSeconds(2);

    private readonly Regex _regex;
    private readonly Alphabet _alphabet;
    private readonly long _longestOrdinaryText;

    private Pattern(Regex regex, Alphabet alphabet, Node node)
    {
        (_regex, _alphabet) = (regex, alphabet);
        _longestOrdinaryText = Math.Min(MaxOrdinarySteps, MaxOrdinaryCost / node.Copies) / Math.Max(node.Size, 1);
    }

    /// <param name="text">The pattern.</param>
    /// <param name="dialect">The differences of an older version.</param>
    /// <param name="matchLimit">The real time for a match that is not ordinary. The default is two seconds.</param>
    public static PatternResult Compile(string text, FilterDialect dialect = FilterDialect.None, TimeSpan? matchLimit = null)
    {
        var node = PatternParser.Parse(text, out var error, dialect);
        if (node is null)
        {
            return new PatternResult(null, error);
        }

        var compiled = node.Size > MaxSize ? null : CompileOrNull(node, matchLimit ?? MatchLimit);
        return compiled is null
            ? new PatternResult(null, $"error parsing regexp: expression too large: `{text}`")
            : new PatternResult(compiled, null);
    }

    /// <summary>Returns null if the text is too complex for the engine.</summary>
    public bool? IsMatch(string text) => Ascii.IsValid(text) ? Run(text) : IsMatchTranslated(text);

    /// <summary>Returns null if the text is too complex for the engine. Each byte that is not valid UTF-8 counts as U+FFFD.</summary>
    public bool? IsMatch(ReadOnlySpan<byte> utf8)
    {
        var rented = utf8.Length > StackBuffer ? ArrayPool<char>.Shared.Rent(utf8.Length) : null;
        var buffer = rented ?? stackalloc char[StackBuffer];
        var length = 0;
        while (!utf8.IsEmpty)
        {
            var status = Rune.DecodeFromUtf8(utf8, out var character, out var width);
            buffer[length++] = Symbol(character);
            utf8 = utf8[(status == OperationStatus.Done ? width : 1)..];
        }

        return IsMatch(buffer[..length], rented);
    }

    private static Pattern? CompileOrNull(Node node, TimeSpan matchLimit)
    {
        var sets = new HashSet<CodePoints>(new SetComparer());
        CollectSets(node, sets);
        if (Alphabet.CreateOrNull(sets) is not { } alphabet)
        {
            return null;
        }

        try
        {
            const RegexOptions Options = RegexOptions.NonBacktracking | RegexOptions.CultureInvariant;
            return new Pattern(new Regex(Translator.Translate(node, alphabet), Options, matchLimit), alphabet, node);
        }
        catch (NotSupportedException)
        {
            // The engine also has a limit for the number of states.
            return null;
        }
    }

    private static void CollectSets(Node node, HashSet<CodePoints> sets)
    {
        switch (node)
        {
            case OneOf one:
                sets.Add(one.Set);
                break;
            case Group group:
                CollectSets(group.Body, sets);
                break;
            case Repetition repetition:
                CollectSets(repetition.Body, sets);
                break;
            case Concatenation concatenation:
                concatenation.Parts.ForEach(p => CollectSets(p, sets));
                break;
            case Alternation alternation:
                alternation.Parts.ForEach(p => CollectSets(p, sets));
                break;
        }
    }

    private bool? IsMatchTranslated(string text)
    {
        var rented = text.Length > StackBuffer ? ArrayPool<char>.Shared.Rent(text.Length) : null;
        var buffer = rented ?? stackalloc char[StackBuffer];
        var length = 0;
        foreach (var character in text.EnumerateRunes())
        {
            buffer[length++] = Symbol(character);
        }

        return IsMatch(buffer[..length], rented);
    }

    private bool? IsMatch(ReadOnlySpan<char> symbols, char[]? rented)
    {
        var matches = Run(symbols);
        if (rented is not null)
        {
            ArrayPool<char>.Shared.Return(rented);
        }

        return matches;
    }

    private bool? Run(ReadOnlySpan<char> symbols)
    {
        try
        {
            return _regex.IsMatch(symbols);
        }
        catch (RegexMatchTimeoutException) when (symbols.Length <= _longestOrdinaryText)
        {
            // The limit is real time, which also passes while a busy machine runs other processes.
            return new Regex(_regex.ToString(), _regex.Options, Regex.InfiniteMatchTimeout).IsMatch(symbols);
        }
        catch (RegexMatchTimeoutException)
        {
            return null;
        }
    }

    private char Symbol(Rune character) => character.IsAscii ? (char)character.Value : _alphabet.Symbol(character.Value);

    private sealed class SetComparer : IEqualityComparer<CodePoints>
    {
        public bool Equals(CodePoints? x, CodePoints? y) => x!.SetEquals(y!);

        public int GetHashCode(CodePoints set) => set.RangesHash();
    }
}

/// <summary>The result of compiling a pattern.</summary>
internal readonly record struct PatternResult(Pattern? Pattern, string? Error);
