namespace NomadNodes.Cli;

/// <summary>The settings from the configuration of <c>nomadnodes agent</c>.</summary>
/// <param name="Defaults">The defaults of the command. Environment variables take precedence over them.</param>
/// <param name="Values">The values of Nomad's configuration files and flags. They take precedence over environment variables.</param>
internal sealed record NomadSettings(IReadOnlyDictionary<string, string?> Defaults, IReadOnlyDictionary<string, string?> Values);
