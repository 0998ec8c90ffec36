namespace NomadNodes.Cli.Nomad;

/// <summary>Checks the TLS files in a configuration.</summary>
internal static class AgentTls
{
    /// <summary>Checks that the files exist.</summary>
    /// <param name="tree">The combined values of files and flags.</param>
    /// <param name="warn">Receives a warning for the first missing file.</param>
    /// <returns>Null if all files exist or TLS is disabled.</returns>
    public static string? Validate(ConfigTree tree, Action<string>? warn)
    {
        if (!tree.IsOn("tls", "http") && !tree.IsOn("tls", "rpc"))
        {
            return null;
        }

        foreach (var (name, what) in new[] { ("ca_file", "CA"), ("cert_file", "certificate"), ("key_file", "key") })
        {
            if (tree.Text("tls", name) is { } file && !File.Exists(file))
            {
                warn?.Invoke($"Error when parsing TLS configuration: open {file}: no such file or directory");
                return $"failed to set up TLS expiration metrics: failed to parse {what} file: failed to read file: open {file}: "
                    + "no such file or directory";
            }
        }

        return null;
    }
}
