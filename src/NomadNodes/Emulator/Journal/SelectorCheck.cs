using System.Text.RegularExpressions;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Journal;

/// <summary>
/// Finds the conditions of a <see cref="RequestSelector"/> that no request meets. With one of them, a check for no request would always
/// pass, and a fault rule would never apply. Each method takes the name of a member or parameter, and returns its error or null.
/// </summary>
internal sealed partial class SelectorCheck(RouteNames routes, UrlSecrets secrets)
{
    private static readonly string[] Methods =
        ["GET", "HEAD", "PUT", "POST", "PATCH", "DELETE", "OPTIONS", "TRACE", "CONNECT", RequestSelector.Write, RequestSelector.Watch];

    // A client can send any word as its method, but these are guesses at further names like WRITE.
    private static readonly string[] Guesses = ["ANY", "ALL", "READ", "STREAM", "BLOCK", "BLOCKING"];

    public static string? OfMethod(string place, string? method)
    {
        if (method is null || Methods.Contains(method, StringComparer.OrdinalIgnoreCase))
        {
            return null;
        }

        if (method.Length == 0 || !method.All(char.IsAsciiLetter) || Guesses.Contains(method, StringComparer.OrdinalIgnoreCase))
        {
            return $"{place}: '{method}' is not a valid HTTP method. "
                + "Use GET, WATCH, DELETE, or WRITE for PUT and POST. Leave it out for all methods.";
        }

        return Suggestion.Sentence(method, Methods) is { Length: > 0 } advice
            ? $"{place}: '{method}' is not a known method.{advice}"
            : null;
    }

    public static string? OfPathForm(string place, string? path) => path is not null && FlawOf(path) is { } flaw
        ? $"{place}: '{path}' is not a valid path. {flaw} Use a form such as /v1/node/:id/drain or /v1/node/*."
        : null;

    /// <summary>A path without stars and placeholders needs no route, because a test can look for the wrong paths of a client.</summary>
    public string? OfWildcards(string place, PathPattern? path) => path is { HasWildcard: true } && !routes.HasRouteFor(path)
        ? routes.ErrorFor(place, path.ToString())
        : null;

    public string? OfRoute(string place, string? route) => routes.ErrorFor(place, route);

    public string? OfToken(string place, string? token) => token is null || (UuidKey.IsCanonical(token) && secrets.Hide(token) == token)
        ? null
        : $"{place}: is not the accessor ID of an ACL token. Use its AccessorID, not its name or its secret.";

    private static string? FlawOf(string path) => path switch
    {
        _ when path.Contains('?') => "It has a query.",
        _ when HasHost(path) => "It has a host.",
        _ when Methods.Contains(path.Split(' ')[0]) => "It begins with a method.",
        not ['/' or '*', ..] => "It lacks its first slash.",
        _ when path.Split('/').Any(segment => segment is ".*" or ".+" or ['<', .., '>']) => "It has an unknown kind of placeholder.",
        _ when SweepSuffix().IsMatch(path) => "It ends with the number of a sweep's point.",
        _ => null,
    };

    private static bool HasHost(string path) => path.Split('/') switch
    {
        ["", "", not "", "v1", ..] or [[.., ':'], "", ..] => true,
        [[not '*', ..], "v1", ..] parts => !parts[0].EndsWith(' '),
        _ => false,
    };

    [GeneratedRegex(@"#[0-9]+(?::[a-z-]+)?\z")]
    private static partial Regex SweepSuffix();
}
