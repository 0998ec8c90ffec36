using System.Text.RegularExpressions;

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

    // PORT and NAME need the value of a link: NOMADNODES_PORT=4700 is a misspelled setting, and must be reported.
    [GeneratedRegex(@"^([\w.]+_)?(SERVICE_(HOST|PORT(_\w+)?)=|PORT=(tcp|udp|sctp)://|PORT_\d+_(TCP|UDP|SCTP)(_\w+)?=|NAME=/|ENV_)")]
    private static partial Regex ServiceLink();
}
