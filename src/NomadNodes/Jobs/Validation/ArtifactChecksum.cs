using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using NomadNodes.Filtering;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>Validates the option <c>checksum</c> of an artifact, such as <c>md5:df6a4178aec9fbdc1d6d7e3634d1bc33</c>.</summary>
internal static partial class ArtifactChecksum
{
    private static readonly Dictionary<string, int> BytesByType = new(StringComparer.Ordinal)
    {
        ["md5"] = MD5.HashSizeInBytes,
        ["sha1"] = SHA1.HashSizeInBytes,
        ["sha256"] = SHA256.HashSizeInBytes,
        ["sha512"] = SHA512.HashSizeInBytes,
    };

    /// <summary>Returns null if the checksum is valid, or has a variable, whose value only the client knows.</summary>
    public static string? ErrorOf(string option, ApiVersion version)
    {
        // An export hides the options of artifacts, and a service must be able to register each job that it has read.
        if (option == SecretNames.Redacted || Variable().IsMatch(option))
        {
            return null;
        }

        var checksum = option.Trim();
        if (checksum.Length == 0)
        {
            return "checksum value cannot be empty";
        }

        if (checksum.StartsWith("file:", StringComparison.Ordinal) && !version.Has(VersionRules.ChecksumFromFileIsInvalid))
        {
            return null;
        }

        if (checksum.Split(':') is not [var type, var digits])
        {
            return $"checksum must be given as \"type:value\"; got {GoText.Quote(checksum)}";
        }

        if (HexError(digits) is { } error)
        {
            return "invalid checksum: encoding/hex: " + error;
        }

        if (!BytesByType.TryGetValue(type, out var bytes))
        {
            return $"unsupported checksum type: {type}";
        }

        return digits.Length == 2 * bytes ? null : $"invalid {type} checksum: {digits}";
    }

    /// <summary>Nomad: the text shows a wrong byte as if it were a character.</summary>
    private static string? HexError(string digits)
    {
        if (Encoding.UTF8.GetBytes(digits).Where(code => !char.IsAsciiHexDigit((char)code)).ToList() is [var wrong, ..])
        {
            return char.IsControl((char)wrong) ? $"invalid byte: U+{wrong:X4}" : $"invalid byte: U+{wrong:X4} '{(char)wrong}'";
        }

        return digits.Length % 2 == 0 ? null : "odd length hex string";
    }

    [GeneratedRegex(@"\$\{[A-Za-z0-9_.-]+\}")]
    private static partial Regex Variable();
}
