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

    /// <summary>Returns null if the variable may be stored. Nomad: items can have any keys.</summary>
    public static ApiError? Check(Variable variable)
    {
        if (!ValidPath().IsMatch(variable.Path))
        {
            return VariableErrors.InvalidPath(variable.Path);
        }

        if (IsReserved(variable.Path))
        {
            return VariableErrors.ReservedPath;
        }

        var size = (variable.Items ?? new Dictionary<string, string>())
            .Sum(item => Encoding.UTF8.GetByteCount(item.Key) + Encoding.UTF8.GetByteCount(item.Value));
        return size > LargestItems ? VariableErrors.TooLarge(LargestItems) : null;
    }

    // Nomad: the paths below "nomad" are reserved for jobs.
    private static bool IsReserved(string path) => path.Split('/') switch
    {
        ["nomad", "jobs" or "job-templates", ..] => false,
        ["nomad", ..] => true,
        _ => false,
    };

    [GeneratedRegex(@"\A[a-zA-Z0-9\-_~/]{1,128}\z")]
    private static partial Regex ValidPath();
}
