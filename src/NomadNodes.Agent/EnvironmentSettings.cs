using System.Text.RegularExpressions;
using NomadNodes.Settings;

namespace NomadNodes.Cli;

/// <summary>
/// The settings in environment variables. Kubernetes and Docker's links set variables with the same prefix for a service named nomadnodes
/// or nomadnodes-something, and those are left out.
/// </summary>
internal static partial class EnvironmentSettings
{
    public static IEnumerable<KeyValuePair<string, string?>> Read(string prefix) => new ConfigurationBuilder()
        .AddEnvironmentVariables(prefix)
        .Build()
        .AsEnumerable()
        .Where(variable => variable.Value is not null && !ServiceLink().IsMatch($"{variable.Key}={variable.Value}"));

    /// <summary>Finds the variables of these keys, as the user has spelled them.</summary>
    /// <param name="configuration">The values of all sources.</param>
    public static SettingVariables FindNames(string prefix, IEnumerable<string> keys, IConfiguration configuration)
    {
        var namesByKey = Environment.GetEnvironmentVariables().Keys.Cast<string>()
            .ToLookup(name => name.Replace("__", ":", StringComparison.Ordinal), StringComparer.OrdinalIgnoreCase);
        var variables = new List<(string Key, string Name)>();
        foreach (var key in keys)
        {
            // The error of a list or of a misspelled section has only the first part of the key.
            for (var part = key; part is not null; part = ConfigurationPath.GetParentPath(part))
            {
                if (part == key || string.IsNullOrEmpty(configuration[part]))
                {
                    variables.AddRange(namesByKey[prefix + key].Select(name => (part, name)));
                }
            }
        }

        return new SettingVariables(variables);
    }

    // PORT and NAME need the value of a link: NOMADNODES_PORT=4700 is a misspelled setting, and must be reported.
    [GeneratedRegex(@"^([\w.]+_)?(SERVICE_(HOST|PORT(_\w+)?)=|PORT=(tcp|udp|sctp)://|PORT_\d+_(TCP|UDP|SCTP)(_\w+)?=|NAME=/|ENV_)")]
    private static partial Regex ServiceLink();
}
