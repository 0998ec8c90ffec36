using System.Text;
using System.Text.RegularExpressions;
using NomadNodes.Errors;
using NomadNodes.Model;

namespace NomadNodes.Variables;

/// <summary>Validates variables.</summary>
internal static partial class VariableRules
{
    // The size of all keys and values in bytes of UTF-8.
    private const int LargestItems = 64 * 1024;

    /// <summary>Returns null if a client may write the variable. Seeds and exports can use the two places that this adds.</summary>
    public static ApiError? CheckSent(Variable variable)
    {
        if (variable.Namespace == Permission.AllNamespaces)
        {
            return VariableErrors.WildcardNamespace;
        }

        // Nomad: a template is exactly one level below its directory.
        var isMisplacedTemplate = variable.Path.Split('/') is ["nomad", "job-templates", ..] and not [_, _, _];
        return Check(variable) ?? (isMisplacedTemplate ? VariableErrors.ReservedTemplatePath : null);
    }

    /// <summary>Returns null if the variable may be stored. Nomad: items can have any keys.</summary>
    public static ApiError? Check(Variable variable)
    {
        var size = (variable.Items ?? new Dictionary<string, string>())
            .Sum(item => Encoding.UTF8.GetByteCount(item.Key) + Encoding.UTF8.GetByteCount(item.Value));
        if (size > LargestItems)
        {
            return VariableErrors.TooLarge;
        }

        if (!ValidPath().IsMatch(variable.Path))
        {
            return VariableErrors.InvalidPath(variable.Path);
        }

        return variable.Path.Split('/') switch
        {
            ["nomad"] => VariableErrors.ReservedRoot,
            ["nomad", not ("jobs" or "job-templates" or "sentinel"), ..] => VariableErrors.ReservedPath,
            _ => null,
        };
    }

    [GeneratedRegex(@"\A[a-zA-Z0-9\-_~/]{1,128}\z")]
    private static partial Regex ValidPath();
}
