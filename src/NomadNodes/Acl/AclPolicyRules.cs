using System.Text;
using System.Text.RegularExpressions;
using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Model;

namespace NomadNodes.Acl;

/// <summary>Validates policies and roles.</summary>
internal static partial class AclPolicyRules
{
    // The length in bytes of UTF-8.
    private const int LongestDescription = 256;

    /// <summary>Returns null if a client may write the policy.</summary>
    public static ApiError? CheckSent(ACLPolicy policy) =>
        Validate(policy, PolicyRules.CheckSent(policy.Rules)) is { Count: > 0 } errors ? AclErrors.Invalid("policy", errors) : null;

    /// <summary>Validates a policy of a seed or an export.</summary>
    public static IReadOnlyList<string> Validate(ACLPolicy policy) =>
        Validate(policy, PolicyRules.TryParse(policy.Rules, out _, out var error) ? null : error);

    public static IReadOnlyList<string> Validate(ACLRole role)
    {
        var errors = new List<string>();
        if (!IsValidName(role.Name))
        {
            errors.Add($"invalid name '{role.Name}'");
        }

        if (IsLong(role.Description))
        {
            errors.Add($"description longer than {LongestDescription}");
        }

        if (role.Policies is not { Count: > 0 })
        {
            errors.Add("at least one policy should be specified");
        }

        return errors;
    }

    private static List<string> Validate(ACLPolicy policy, string? errorOfRules)
    {
        var errors = new List<string>();
        if (!IsValidName(policy.Name))
        {
            errors.Add($"invalid name '{policy.Name}'");
        }

        if (errorOfRules is not null)
        {
            errors.Add("failed to parse rules: " + errorOfRules);
        }

        if (IsLong(policy.Description))
        {
            errors.Add($"description longer than {LongestDescription}");
        }

        if (policy.JobACL is { } job)
        {
            errors.AddRange(Validate(job));
        }

        return errors;
    }

    private static IEnumerable<string> Validate(JobACL job)
    {
        if (job.JobID.Length > 0 && job.Namespace.Length == 0)
        {
            yield return "namespace must be set to set job ID";
        }

        if (job.Group.Length > 0 && job.JobID.Length == 0)
        {
            yield return "job ID must be set to set group";
        }

        if (job.Task.Length > 0 && job.Group.Length == 0)
        {
            yield return "group must be set to set task";
        }
    }

    /// <summary>Checks a name. The same rule applies to policies, roles and auth methods.</summary>
    public static bool IsValidName(string name) => Name().IsMatch(name);

    private static bool IsLong(string description) => Encoding.UTF8.GetByteCount(description) > LongestDescription;

    [GeneratedRegex(@"\A[a-zA-Z0-9\-]{1,128}\z")]
    private static partial Regex Name();
}
