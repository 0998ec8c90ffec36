using System.Net.Http.Headers;
using System.Text;

namespace NomadNodes.Cli;

/// <summary>Puts credentials into headers, and keeps them out of messages.</summary>
internal static class Credentials
{
    /// <summary>
    /// Hides everything before the last <c>@</c>. Addresses that are not valid have no parts: a slash in the password or a missing scheme
    /// moves what a parser takes for the credentials.
    /// </summary>
    public static string HideIn(string address) => address.LastIndexOf('@') is >= 0 and var end ? "***" + address[end..] : address;

    /// <summary>Creates the header for <c>user:password</c> or <c>user</c>. It is null for an empty string.</summary>
    public static AuthenticationHeaderValue? Basic(string credentials) => credentials.Length == 0 ? null : new(
        "Basic",
        Convert.ToBase64String(
            Encoding.UTF8.GetBytes(credentials.Contains(':', StringComparison.Ordinal) ? credentials : credentials + ":")));
}
