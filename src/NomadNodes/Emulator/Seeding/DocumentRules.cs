using NomadNodes.Acl;
using NomadNodes.Model;
using NomadNodes.Namespaces;
using NomadNodes.Variables;

namespace NomadNodes.Emulator.Seeding;

/// <summary>The rules that apply to seeds and to exported states.</summary>
internal static class DocumentRules
{
    /// <summary>Finds duplicates. The errors do not contain the values, which can be secrets. Empty values are ignored.</summary>
    public static IEnumerable<string> Duplicates<T>(string list, string member, IReadOnlyList<T> records, Func<T, string> valueOf)
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        for (var i = 0; i < records.Count; i++)
        {
            if (valueOf(records[i]) is { Length: > 0 } value && !seen.Add(value))
            {
                yield return $"{list}[{i}].{member}: is a duplicate.";
            }
        }
    }

    /// <summary>Finds policies, roles and tokens with the same name, ID or secret.</summary>
    public static IEnumerable<string> DuplicatesIn(StateAcl acl) =>
    [
        .. Duplicates("ACL.Policies", "Name", acl.Policies ?? [], policy => policy.Name),
        .. Duplicates("ACL.Roles", "ID", acl.Roles ?? [], role => role.ID),
        .. Duplicates("ACL.Roles", "Name", acl.Roles ?? [], role => role.Name),
        .. Duplicates("ACL.Tokens", "AccessorID", acl.Tokens ?? [], token => token.AccessorID.ToUpperInvariant()),
        .. Duplicates("ACL.Tokens", "SecretID", acl.Tokens ?? [], token => token.SecretID.ToUpperInvariant()),
    ];

    /// <summary>Validates auth methods and binding rules.</summary>
    public static IEnumerable<string> ValidateLogins(StateAcl acl)
    {
        var methods = acl.AuthMethods ?? [];
        var rules = acl.BindingRules ?? [];
        return
        [
            .. Duplicates("ACL.AuthMethods", "Name", methods, method => method.Name),
            .. Duplicates("ACL.BindingRules", "ID", rules, rule => rule.ID),
            .. methods.SelectMany((method, i) => AclAuthMethodRules.ErrorsOf(method).Select(error => $"ACL.AuthMethods[{i}]: {error}.")),
            .. rules.SelectMany((rule, i) => AclBindingRuleWriteService.ErrorsOf(rule).Select(error => $"ACL.BindingRules[{i}]: {error}.")),
        ];
    }

    /// <summary>Returns the error of a namespace, or null.</summary>
    public static string? NamespaceError(Namespace ns) =>
        !NamespaceName.IsValid(ns.Name) ? $"Name: '{ns.Name}' is not a valid namespace name. Use 1 to 128 letters, digits and -."
        : NamespaceRules.ErrorOf(ns.NodePoolConfiguration) is { } error ? $"NodePoolConfiguration: {error}."
        : null;

    /// <summary>Returns the error of a job's namespace or ID, or null.</summary>
    public static string? JobError(string ns, string id)
    {
        if (!NamespaceName.IsValid(ns))
        {
            return "Namespace: is missing or not a valid namespace name.";
        }

        return id.Length == 0 || id.Contains(' ') || id.Contains('\0')
            ? "JobID: is missing, or contains a space or a null character."
            : null;
    }

    /// <summary>Returns the error of a variable, or null.</summary>
    public static string? VariableError(Variable variable) => VariableRules.Check(variable) is null
        ? null
        : $"Path: '{variable.Path}' is not valid, or the items are too large. Use 1 to 128 letters, digits and - _ ~ /, outside nomad/.";
}
