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
        error = Read(text, dropsInnerLabels: false, out var read);
        document = error is null ? read : null;
        return error is null;
    }

    /// <summary>
    /// Returns the error for a text that a client may not write, or null. Unlike it, a stored or seeded text can have a label inside the
    /// braces of its block, and any paths of variables.
    /// </summary>
    public static string? CheckSent(string text) =>
        Read(text, dropsInnerLabels: true, out var document) ?? PolicyValidation.ValidateVariablePaths(document);

    private static string? Read(string text, bool dropsInnerLabels, out PolicyDocument document)
    {
        document = new PolicyDocument(text);
        if (text.Length == 0)
        {
            return null;
        }

        if (!HclParser.TryParse(text, out var root, out var error))
        {
            return "Failed to parse ACL Policy: " + error;
        }

        var decoder = new PolicyDecoder(text, dropsInnerLabels);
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
