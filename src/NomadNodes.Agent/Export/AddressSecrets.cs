using System.Text.RegularExpressions;
using NomadNodes.Http;

namespace NomadNodes.Cli.Export;

/// <summary>Replaces the secrets inside the URLs of a text, and keeps the rest.</summary>
internal static partial class AddressSecrets
{
    public static string Redact(string text)
    {
        text = Password().Replace(text, $"$1{SecretNames.Redacted}@");
        text = UserWithoutPassword().Replace(text, $"$1{SecretNames.Redacted}@");
        return Parameter().Replace(text, RedactParameter);
    }

    private static string RedactParameter(Match parameter) =>
        IsSecret(Uri.UnescapeDataString(parameter.Groups[2].Value)) ? parameter.Groups[1].Value + SecretNames.Redacted : parameter.Value;

    // Nomad: sshkey has the private key for an artifact in Git. A signature lets everybody use a URL of S3 or Azure.
    private static bool IsSecret(string parameter) =>
        JobSecrets.IsSecretName(parameter)
        || parameter is "sshkey" or "sig"
        || parameter.EndsWith("signature", StringComparison.OrdinalIgnoreCase);

    [GeneratedRegex(@"(://[^/\s:]*:)[^/\s]+@")]
    private static partial Regex Password();

    // Git hosts take a token in place of the user.
    [GeneratedRegex(@"(https?://)[^/\s:@]+@", RegexOptions.IgnoreCase)]
    private static partial Regex UserWithoutPassword();

    [GeneratedRegex(@"([?&]([^?&=\s]+)=)[^?&#\s]+")]
    private static partial Regex Parameter();
}
