namespace NomadNodes.Cli;

/// <summary>The settings that a command adds, such as those from the configuration of <c>nomadnodes agent</c>.</summary>
/// <param name="Defaults">The defaults of the command. Environment variables take precedence over them.</param>
/// <param name="Values">Values such as those of Nomad's files and flags. They take precedence over environment variables.</param>
internal sealed record NomadSettings(IReadOnlyDictionary<string, string?> Defaults, IReadOnlyDictionary<string, string?> Values);
