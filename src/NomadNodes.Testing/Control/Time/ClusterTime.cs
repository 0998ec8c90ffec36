namespace NomadNodes.Testing.Control;

/// <summary>A time of the cluster's clock.</summary>
/// <param name="Elapsed">The time for timers and timestamps, which a reset or a restore does not change.</param>
/// <param name="Date">The date.</param>
internal readonly record struct ClusterTime(TimeSpan Elapsed, DateTimeOffset Date);
