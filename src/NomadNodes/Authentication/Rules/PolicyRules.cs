using System.Diagnostics.CodeAnalysis;
using NomadNodes.Hcl;

namespace NomadNodes.Authentication;

/// <summary>Parses the text of a policy. See https://developer.hashicorp.com/nomad/docs/other-specifications/acl-policy.</summary>
internal static class PolicyRules
{
    /// <summary>Parses a policy.</summary>
    /// <param name="text">The policy as HCL or JSON. An empty text is a policy without permissions.</param>
    /// <param name="document">The policy with all capabilities that its words stand for.</param>
    /// <param name="error">Nomad's error text after <c>failed to parse rules: </c>.</param>
    public static bool TryParse(string text, [NotNullWhen(true)] out PolicyDocument? document, [NotNullWhen(false)] out string? error)
    {
        document = text.Length == 0 ? new PolicyDocument("") : null;
        error = document is null ? Read(text, out document) : null;
        if (error is not null)
        {
            document = null;
        }

        return document is not null;
    }

    private static string? Read(string text, out PolicyDocument? document)
    {
        document = null;
        if (!HclParser.TryParse(text, out var root, out var error))
        {
            return "Failed to parse ACL Policy: " + error;
        }

        var decoder = new PolicyDecoder(text);
        document = decoder.Decode(root);
        if (decoder.Error is not null)
        {
            return "Failed to parse ACL Policy: " + decoder.Error;
        }
        // Nomad: if the text contains no effective rule, the error contains the whole text.
        if (document.IsEmpty)
        {
            return "Invalid policy: " + text;
        }

        if (PolicyValidation.Validate(document) is { } invalid)
        {
            return invalid;
        }

        PolicyExpansion.Expand(document);
        return null;
    }
}
