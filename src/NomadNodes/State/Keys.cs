using NomadNodes.Model;

namespace NomadNodes.State;

/// <summary>
/// The key of a job, whose ID is unique only in its namespace. Keys are ordered by namespace and then by ID, both by their UTF-8 bytes.
/// </summary>
internal readonly record struct JobKey(string Namespace, string ID) : IComparable<JobKey>
{
    // Neither part can contain a space, and all characters of a namespace are greater than it. The texts therefore have the same order as
    // the keys.
    private const char Separator = ' ';

    public int CompareTo(JobKey other)
    {
        var order = Utf8Order.Instance.Compare(Namespace, other.Namespace);
        return order != 0 ? order : Utf8Order.Instance.Compare(ID, other.ID);
    }

    /// <summary>Parses the result of <see cref="ToString"/>, or the beginning of it.</summary>
    public static JobKey Parse(string text)
    {
        var at = text.IndexOf(Separator, StringComparison.Ordinal);
        return at < 0 ? new(text, "") : new(text[..at], text[(at + 1)..]);
    }

    /// <summary>Gets the text of the key for watches and storage.</summary>
    public override string ToString() => string.Concat(Namespace, [Separator], ID);
}

/// <summary>A key that consists of a name. Keys are ordered by their UTF-8 bytes, like the radix trees of a real server.</summary>
internal readonly record struct TextKey(string Text) : IComparable<TextKey>
{
    public int CompareTo(TextKey other)
    {
        // The default key has no text, and comes first.
        ReadOnlySpan<char> text = Text;
        ReadOnlySpan<char> otherText = other.Text;
        var common = text.CommonPrefixLength(otherText);
        if (common == text.Length || common == otherText.Length)
        {
            return text.Length.CompareTo(otherText.Length);
        }

        return Utf8Rank(text[common]).CompareTo(Utf8Rank(otherText[common]));
    }

    public override string ToString() => Text;

    // In UTF-16, surrogates are lower than U+E000. In UTF-8, their code points are the highest ones.
    private static int Utf8Rank(char c) => char.IsSurrogate(c) ? c + 0x10000 : c;
}

/// <summary>The key of a variable. Keys are ordered by namespace and then by path, both by their UTF-8 bytes.</summary>
internal readonly record struct VariableKey(string Namespace, string Path) : IComparable<VariableKey>
{
    public int CompareTo(VariableKey other)
    {
        var order = Utf8Order.Instance.Compare(Namespace, other.Namespace);
        return order != 0 ? order : Utf8Order.Instance.Compare(Path, other.Path);
    }

    /// <summary>Gets the text of the key for watches and storage. A path cannot contain a space.</summary>
    public override string ToString() => $"{Namespace} {Path}";
}
