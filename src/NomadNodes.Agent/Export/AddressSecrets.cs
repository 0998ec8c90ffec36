using System.Text.RegularExpressions;
using NomadNodes.Http;

namespace NomadNodes.Cli.Export;

/// <summary>Replaces the secrets inside the URLs of a text, and keeps the rest.</summary>
internal static partial class AddressSecrets
{
    // An image such as redis:7@sha256:… looks like a user and a password.
    private const string NoDigest = "(?!sha[0-9]+:[0-9a-f]{32})";

    public static string Redact(string text)
    {
        // These come first, because the value of one can contain an @.
        text = Address().Replace(text, address => ParameterAfterSemicolon().Replace(address.Value, RedactParameter));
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

    // A port with parameters is no password, as in db:1433;user=app@corp.
    [GeneratedRegex(@"(://[^/\s:]*:)(?![0-9]+;\w+=)[^/\s]+@" + NoDigest)]
    private static partial Regex Password();

    // Git hosts take a token in place of the user.
    [GeneratedRegex(@"(https?://)[^/\s:@]+@" + NoDigest, RegexOptions.IgnoreCase)]
    private static partial Regex UserWithoutPassword();

    [GeneratedRegex(@"([?&]([^?&=\s]+)=)[^?&#\s]+")]
    private static partial Regex Parameter();

    // A URL from its host on, or the query of one without a scheme. In other text, a semicolon can end a command.
    [GeneratedRegex(@"(://|\?[^?;=\s]+=)\S+")]
    private static partial Regex Address();

    // The value can contain an & that begins no parameter, and in braces also a semicolon.
    [GeneratedRegex(@"(;([^;&=]+)=)(?:\{[^{}]*\}[^;]*|(?:[^;&]|&(?![\w-]+=))+)")]
    private static partial Regex ParameterAfterSemicolon();
}
