using NomadNodes.Settings;

namespace NomadNodes.Cli;

/// <summary>A test host, such as WebApplicationFactory, passes its whole configuration to the entry point as <c>--Key=value</c>.</summary>
internal static class TestHostArguments
{
    private static readonly string[] HostKeys = [HostDefaults.ApplicationKey, HostDefaults.EnvironmentKey, HostDefaults.ContentRootKey];

    public static bool AreIn(string[] args) => AnyStartsWith(args, $"--{HostDefaults.ApplicationKey}=");

    /// <summary>Removes the host's own keys, the empty value of each section, and the variables <c>ASPNETCORE_*</c>.</summary>
    public static string[] RemoveFrom(string[] args)
    {
        var variables = new ConfigurationBuilder().AddEnvironmentVariables("ASPNETCORE_").Build();
        return Array.FindAll(args, argument => !IsFromHost(argument));

        bool IsFromHost(string argument)
        {
            if (argument.Split('=', 2) is not [['-', '-', .. var key], var value])
            {
                return false;
            }

            var isSection = value.Length == 0 && AnyStartsWith(args, $"--{key}:");
            // A valid setting stays, because the test can have set the same value.
            var isVariable = variables[key] == value && !IsValidSetting(argument);
            return HostKeys.Contains(key, StringComparer.OrdinalIgnoreCase) || isSection || isVariable;
        }
    }

    private static bool AnyStartsWith(string[] args, string start) =>
        Array.Exists(args, argument => argument.StartsWith(start, StringComparison.OrdinalIgnoreCase));

    private static bool IsValidSetting(string argument) =>
        SettingsBinder.Bind(new ConfigurationBuilder().AddCommandLine([argument]).Build()).Faults.Count == 0;
}
