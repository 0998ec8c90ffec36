using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>The settings of a drain.</summary>
internal sealed class DrainSpecRequest
{
    public static readonly GoObject<DrainSpecRequest> Form = new GoObject<DrainSpecRequest>("api.DrainSpec")
        .Int("Deadline", (r, v) => r.Deadline = v, "time.Duration")
        .Bool("IgnoreSystemJobs", (r, v) => r.IgnoreSystemJobs = v);

    /// <summary>
    /// The nanoseconds from now until remaining allocations are stopped. 0 means no deadline, and a negative value stops them at once.
    /// </summary>
    public long Deadline { get; set; }

    public bool IgnoreSystemJobs { get; set; }
}
