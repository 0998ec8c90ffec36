namespace NomadNodes.Settings;

/// <summary>The name of a cluster. It is empty for the default cluster.</summary>
internal sealed record ClusterName(string Value);
