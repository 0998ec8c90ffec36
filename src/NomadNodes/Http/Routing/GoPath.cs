using System.Buffers;
using System.Text;
using NomadNodes.Model;

namespace NomadNodes.Http;

/// <summary>
/// Handles paths as Go's URL type and router do. "Escaped" means the percent-encoded form, which the routes are compared with.
/// </summary>
internal static class GoPath
{
    private const string Unreserved = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_.~";

    private static readonly SearchValues<char> Literal = SearchValues.Create(Unreserved + "!$&'()*+,;=:@[]/");
    private static readonly SearchValues<char> LiteralOrPercent = SearchValues.Create(Unreserved + "!$&'()*+,;=:@[]/%");
    private static readonly SearchValues<byte> Unescaped = SearchValues.Create(Encoding.ASCII.GetBytes(Unreserved + "$&+,/:;=@"));

    /// <summary>
    /// Gets whether the escaped, the decoded and the clean form of the path are the same. Most paths need no further processing.
    /// </summary>
    internal static bool IsPlain(ReadOnlySpan<char> path) =>
        path.StartsWith('/') && !path.ContainsAnyExcept(Literal)
        && !path.Contains("//", StringComparison.Ordinal) && !path.Contains("/.", StringComparison.Ordinal);

    /// <summary>
    /// Gets the escaped form of a path. If it contains characters that must be escaped, the path is decoded and escaped again.
    /// </summary>
    /// <param name="path">The path, in which all escapes must be valid.</param>
    internal static string Escaped(string path) =>
        path.AsSpan().ContainsAnyExcept(LiteralOrPercent) ? Escape(PercentText.Decode(path, plusIsSpace: false)) : path;

    /// <summary>Escapes a decoded path. A percent sign becomes %25.</summary>
    internal static string Escape(string path)
    {
        var escaped = new StringBuilder(path.Length);
        foreach (var value in RawText.Bytes(path))
        {
            if (Unescaped.Contains(value))
            {
                escaped.Append((char)value);
            }
            else
            {
                escaped.Append('%').Append(Upper(value >> 4)).Append(Upper(value & 15));
            }
        }
        return escaped.ToString();
    }

    /// <summary>Removes empty, <c>.</c> and <c>..</c> segments. A trailing slash is kept.</summary>
    internal static string Clean(string path)
    {
        var segments = new List<Range>();
        foreach (var range in path.AsSpan().Split('/'))
        {
            var segment = path.AsSpan(range);
            if (segment is "..")
            {
                segments.RemoveRange(Math.Max(segments.Count - 1, 0), Math.Min(segments.Count, 1));
            }
            else if (segment is not ("" or "."))
            {
                segments.Add(range);
            }
        }
        var clean = new StringBuilder(path.Length);
        foreach (var range in segments)
        {
            clean.Append('/').Append(path.AsSpan(range));
        }

        if (clean.Length == 0 || path.EndsWith('/'))
        {
            clean.Append('/');
        }

        return clean.ToString();
    }

    private static char Upper(int digit) => (char)(digit < 10 ? '0' + digit : 'A' + digit - 10);
}
