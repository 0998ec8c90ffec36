using System.Text.RegularExpressions;
using NomadNodes.Http;

namespace NomadNodes.Cli.Export;

/// <summary>Recognizes secrets by their names and forms, for the strings that services act on, and that a seed therefore keeps.</summary>
internal static partial class EmbeddedSecrets
{
    // An image such as redis:7@sha256:… looks like a user and a password.
    private const string NoDigest = "(?!sha[0-9]+:[0-9a-f]{32})";

    private const string Port = @"(?:[0-9]{1,5}|\$\{[^{}]*\})";

    // A port comes before a path, a query, a further host or the end of a quotation.
    private const string NoPort = "(?!" + Port + @"[/?#,;""')])";

    private const string AfterPrefix = "$1" + SecretNames.Redacted;

    private static readonly string[] LastWords = ["Key", "Pass", "Pwd", "Auth"];

    /// <summary>Gets whether a name belongs to a secret. A seed hides more than the journal, whose values tests read.</summary>
    public static bool IsSecretName(string name) => SecretNames.Name(name) || LastWords.Any(word => EndsWithWord(name, word));

    /// <summary>Replaces the credentials of addresses, and all that follows the name of a secret.</summary>
    public static string Redact(string text)
    {
        text = Password().Replace(text, AfterPrefix + "@");
        text = UserWithoutPassword().Replace(text, AfterPrefix);
        text = DataSourcePassword().Replace(text, AfterPrefix);
        text = WebhookPath().Replace(text, AfterPrefix);
        // Each format has its own quotes and separators, so the end of a secret is not known.
        if (AssignedName().Matches(text).FirstOrDefault(name => IsSecretParameter(name.Groups[1].Value)) is { } secret)
        {
            text = text[..(secret.Index + secret.Length)] + SecretNames.Redacted;
        }

        // This comes last, because it could take a path and half of a parameter's secret for a password.
        return PasswordWithSlash().Replace(text, AfterPrefix + "@");
    }

    // Nomad: sshkey has the private key for a source in Git. A signature lets everybody use a URL of S3 or Azure.
    private static bool IsSecretParameter(string escapedName)
    {
        var name = Uri.UnescapeDataString(escapedName);
        return IsSecretName(name) || name is "sshkey" or "sig" || name.EndsWith("signature", StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Gets whether a name ends with a word, as license_key and LicenseKey do with Key, but monkey does not.</summary>
    private static bool EndsWithWord(string name, string word) =>
        name.EndsWith(word, StringComparison.OrdinalIgnoreCase)
        && (name.Length == word.Length || !char.IsLetter(name[^(word.Length + 1)]) || name.EndsWith(word, StringComparison.Ordinal));

    // A name before = and a value, or the name of a field in JSON.
    [GeneratedRegex(@"(?<![\w.%-])((?>[\w.%-]+))(?:\s*=|\\*""\s*:)(?!\z)")]
    private static partial Regex AssignedName();

    // A port with parameters is no password, as in db:1433;user=app@corp.
    [GeneratedRegex(@"(://[^/\s:]*:)(?!" + Port + @";\w+=)[^/\s]+@" + NoDigest)]
    private static partial Regex Password();

    // The first @ ends such a password, unless another comes before the path. A [ begins an IPv6 address, and a :// the next URL.
    [GeneratedRegex(@"(://[^/\s:?#\[]*:)" + NoPort + @"(?=[^\s@]*/)(?:(?!://)[^\s@])+@(?:[^/\s]*@)?" + NoDigest)]
    private static partial Regex PasswordWithSlash();

    // Git hosts, NATS and Redis take a token in place of the user, also before an empty password. NATS also has the scheme tls.
    [GeneratedRegex(@"((?:https?|nats|tls|rediss?)://)[^/\s:@]+(?=:?@" + NoDigest + ")", RegexOptions.IgnoreCase)]
    private static partial Regex UserWithoutPassword();

    // Go's driver for MySQL has addresses without a scheme, such as app:password@tcp(db)/shop.
    [GeneratedRegex(@"(?<![^\s""'=])([\w.-]+:)(?!//)\S+(?=@(?:tcp|unix)\()")]
    private static partial Regex DataSourcePassword();

    // The path is the credential. It follows a host or a segment with the word hook, as in hooks.nomad.example or /api/webhooks.
    [GeneratedRegex(@"(https?://(?:(?!://)\S)*?\b(?:web)?hooks?\b[^/\s]*/)\S+", RegexOptions.IgnoreCase)]
    private static partial Regex WebhookPath();
}
