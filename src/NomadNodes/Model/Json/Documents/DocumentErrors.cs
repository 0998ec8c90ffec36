namespace NomadNodes.Model;

/// <summary>
/// The validation errors of a document that a user has written, and its warnings, which do not prevent the use of the document.
/// </summary>
internal sealed class DocumentErrors : List<string>
{
    // If there are more, the document probably has another type, and the user needs only some of them.
    private const int MaxWarnings = 20;

    private readonly List<string> _warnings = [];
    private readonly HashSet<string> _kinds = new(StringComparer.Ordinal);

    public IReadOnlyList<string> Warnings => _warnings;

    /// <summary>Adds a warning, unless the maximum number is reached.</summary>
    /// <param name="kind">
    /// The type of the warning. Only the first one of each type is reported, so that the same mistake in a thousand nodes causes one
    /// warning.
    /// </param>
    /// <param name="text">Creates the message.</param>
    public void Warn(string kind, Func<string> text)
    {
        if (_warnings.Count < MaxWarnings && _kinds.Add(kind))
        {
            _warnings.Add(text());
        }
    }
}
