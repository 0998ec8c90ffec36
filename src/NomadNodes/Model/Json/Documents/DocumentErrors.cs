namespace NomadNodes.Model;

/// <summary>
/// The validation errors of a document that a user has written, and its warnings, which do not prevent the use of the document.
/// </summary>
internal sealed class DocumentErrors : List<string>
{
    // If there are more, the document probably has another type, and the user needs only some of them.
    private const int MaxWarnings = 20;

    // Each unknown name costs a search for a similar one.
    private const int MaxKinds = 1000;

    private readonly List<string> _warnings = [];
    private readonly List<string> _misspellings = [];
    private readonly HashSet<string> _kinds = new(StringComparer.Ordinal);

    public IReadOnlyList<string> Warnings => _warnings;

    /// <summary>Gets the warnings about unknown names that are similar to known ones, also those after the last warning.</summary>
    public IReadOnlyList<string> Misspellings => _misspellings;

    /// <summary>Adds a warning, unless the maximum number is reached.</summary>
    /// <param name="kind">
    /// The type of the warning. Only the first one of each type is reported, so that the same mistake in a thousand nodes causes one
    /// warning.
    /// </param>
    /// <param name="text">Creates the message.</param>
    /// <param name="isMisspelling">Returns whether the warning also belongs in <see cref="Misspellings"/>.</param>
    public void Warn(string kind, Func<string> text, Func<bool>? isMisspelling = null)
    {
        if (_kinds.Count > MaxKinds || !_kinds.Add(kind))
        {
            return;
        }

        if (_kinds.Count > MaxKinds)
        {
            // A rehearsal must not pass a seed whose misspelled field comes later.
            _misspellings.Add($"The document has more than {MaxKinds} unknown names, so the others were not checked. Remove them.");
            return;
        }

        if (_warnings.Count < MaxWarnings)
        {
            _warnings.Add(text());
        }

        if (_misspellings.Count < MaxWarnings && isMisspelling?.Invoke() is true)
        {
            _misspellings.Add(text());
        }
    }

    /// <summary>
    /// Adds the warnings of a part, each after a prefix that can name the part. They do not count as kinds, because many parts can have the
    /// same unknown name.
    /// </summary>
    public void AddWarningsOf(DocumentErrors part, string prefix = "")
    {
        Append(_warnings, part.Warnings);
        Append(_misspellings, part.Misspellings);

        void Append(List<string> own, IEnumerable<string> more) =>
            own.AddRange([.. more.Select(warning => prefix + warning).Except(own).Take(MaxWarnings - own.Count)]);
    }
}
