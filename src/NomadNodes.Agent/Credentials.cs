namespace NomadNodes.Cli;

/// <summary>Removes credentials from addresses that a message repeats.</summary>
internal static class Credentials
{
    /// <summary>
    /// Hides everything before the last <c>@</c>. Addresses that are not valid have no parts: a slash in the password or a missing scheme
    /// moves what a parser takes for the credentials.
    /// </summary>
    public static string HideIn(string address) => address.LastIndexOf('@') is >= 0 and var end ? "***" + address[end..] : address;
}
