namespace NomadNodes.Model;

/// <summary>
/// Matches patterns in which <c>*</c> stands for any text, including an empty one. Nomad: datacenters and the labels of policies use such
/// patterns.
/// </summary>
internal static class StarGlob
{
    /// <summary>The maximum time is proportional to the product of both lengths.</summary>
    /// <param name="segment">A character of the pattern that stands for the text up to the next slash, if that is not empty.</param>
    internal static bool Matches(ReadOnlySpan<char> pattern, ReadOnlySpan<char> text, char? segment = null)
    {
        // If the text after the last star does not match, the star takes one more character.
        var (at, read, star, taken) = (0, 0, -1, 0);
        while (read < text.Length)
        {
            if (at < pattern.Length && pattern[at] == '*')
            {
                (star, taken, at) = (at, read, at + 1);
            }
            else if (at < pattern.Length && pattern[at] == segment && text[read] != '/')
            {
                var length = text[read..].IndexOf('/');
                (at, read) = (at + 1, length < 0 ? text.Length : read + length);
            }
            else if (at < pattern.Length && pattern[at] == text[read])
            {
                (at, read) = (at + 1, read + 1);
            }
            else if (star >= 0)
            {
                (at, read, taken) = (star + 1, taken + 1, taken + 1);
            }
            else
            {
                return false;
            }
        }

        return pattern[at..].TrimStart('*').IsEmpty;
    }
}
