using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Seeding;

/// <summary>Warns if a loaded state is ahead of the clock, because its deadlines then come late.</summary>
internal sealed class ClockLag(StateStore store, SimulatedClock clock)
{
    public void Warn(DocumentErrors errors)
    {
        // The state is read first, so that a drain that a client begins meanwhile is not ahead.
        var state = store.Current;
        var now = Timestamp.FromDateTimeOffset(clock.GetUtcNow());
        var (latest, subject) = (now, "");
        foreach (var node in state.Nodes.Rows.Records())
        {
            // The deadline of a drain without work has no effect.
            if (node.DrainStrategy is { } drain
                && drain.StartedAt > latest
                && !DrainPlanner.IsDone(state.AllocsOnNode(UuidKey.Of(node.ID))))
            {
                (latest, subject) = (drain.StartedAt, $"drain of the node '{node.Name}'");
            }
        }

        foreach (var deployment in state.Deployments.Rows.Records())
        {
            var start = Timestamp.FromUnixNanoseconds(deployment.CreateTime);
            if (deployment.IsActive && start > latest)
            {
                (latest, subject) = (start, $"deployment of the job '{deployment.JobID}'");
            }
        }

        if (latest > now)
        {
            errors.Warn(nameof(ClockLag), () => Describe(subject, latest, now));
        }
    }

    private static string Describe(string subject, Timestamp start, Timestamp now)
    {
        var lag = $"The {subject} began at {start}, but the clock is at {now.WholeSecond()}, so deadlines come late.";
        if (start.ToDateTimeOffset() >= SettingsCheck.LatestTime)
        {
            return $"{lag} No clock reaches that time, so correct it in the state.";
        }

        var rounded = Timestamp.FromUnixSeconds(start.UnixSeconds + (start.Nanosecond > 0 ? 1 : 0));
        return $"{lag} Advance the clock by {rounded.UnixSeconds - now.UnixSeconds}s, "
            + $"or start a manual clock with --Clock:Start {rounded}.";
    }
}
