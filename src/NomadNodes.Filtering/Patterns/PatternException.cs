namespace NomadNodes.Filtering.Patterns;

/// <summary>Ends the parsing of a pattern. It does not leave <see cref="PatternParser"/>.</summary>
/// <param name="cause">What is wrong, in the words of a real server.</param>
/// <param name="piece">The part of the pattern that is wrong.</param>
internal sealed class PatternException(string cause, string piece) : FormatException($"error parsing regexp: {cause}: `{piece}`");
