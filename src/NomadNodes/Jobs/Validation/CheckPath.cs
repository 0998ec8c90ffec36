using System.Text.RegularExpressions;

namespace NomadNodes.Jobs;

/// <summary>
/// Validates the path of an HTTP check, which must be a relative URL. <see cref="Uri"/> does not fit: it repairs the escapes that Nomad
/// rejects, or rejects the spaces and variables that Nomad accepts.
/// </summary>
internal static partial class CheckPath
{
    /// <summary>Returns null if the path is valid.</summary>
    public static string? ErrorOf(string path)
    {
        if (path.Length == 0)
        {
            return "http type must have http path";
        }

        var url = UrlParts().Match(path).Groups;
        var hasScheme = url["scheme"].Success;
        var isMalformed = ControlCharacter().IsMatch(url["path"].Value + url["query"].Value)
            || BadEscape().IsMatch(url["path"].Value)
            || BadEscape().IsMatch(url["fragment"].Value)
            || (url["host"].Success && !Host().IsMatch(url["host"].Value))
            || (!hasScheme && url["path"].Value.Split('/')[0].Contains(':'));
        if (isMalformed)
        {
            return "http type must have valid http path";
        }

        return hasScheme ? "http type must have relative http path" : null;
    }

    // Every part is optional, so every text matches.
    [GeneratedRegex(@"\A(?<scheme>[A-Za-z][A-Za-z0-9+.-]*:)?(//(?<host>[^/?#]*))?(?<path>[^?#]*)(?<query>[^#]*)(?<fragment>[\s\S]*)")]
    private static partial Regex UrlParts();

    [GeneratedRegex(@"\A(\S*@)?(\[\S*\]|[^\s:%{}]*)(:[0-9]*)?\z")]
    private static partial Regex Host();

    [GeneratedRegex("%(?![0-9A-Fa-f]{2})")]
    private static partial Regex BadEscape();

    [GeneratedRegex(@"[\x00-\x1f\x7f]")]
    private static partial Regex ControlCharacter();
}
