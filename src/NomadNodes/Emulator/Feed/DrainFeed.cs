using NomadNodes.Model;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Feed;

/// <summary>Describes the progress of drains for the feed.</summary>
internal static class DrainFeed
{
    public static IEnumerable<FeedDrain> Describe(Snapshot state, IEnumerable<UuidKey> draining)
    {
        var waits = new DrainWaits(state);
        var running = new Dictionary<JobKey, HashSet<string>>();
        foreach (var key in draining)
        {
            if (state.Nodes.Find(key)?.Record is not { DrainStrategy: { } drain } node)
            {
                continue;
            }

            var (moved, replaced, remaining) = (0, 0, 0);
            foreach (var alloc in state.AllocsOnNode(key))
            {
                var stays = drain.IgnoreSystemJobs && alloc.Job?.Type == JobType.System;
                remaining += alloc.IsClientTerminal || stays ? 0 : 1;
                if (alloc.IsClientTerminal && alloc.IsMigrating && alloc.ModifyTime >= drain.StartedAt.ToUnixNanoseconds())
                {
                    moved++;
                    replaced += IsReplaced(state, alloc, running) ? 1 : 0;
                }
            }

            var reasons = waits.Of(node);
            yield return new FeedDrain(
                node.ID,
                node.Name,
                moved,
                remaining,
                drain.StartedAt.ToDateTimeOffset(),
                drain.ForceDeadline.IsZero ? null : drain.ForceDeadline.ToDateTimeOffset(),
                [.. reasons.Select(wait => wait.Text)],
                replaced,
                reasons.Any(wait => wait.IsStuck),
                Forced: drain.Deadline < 0);
        }
    }

    // A replacement that had to wait for a node does not name the allocation before it, but it has the same name.
    private static bool IsReplaced(Snapshot state, Allocation alloc, Dictionary<JobKey, HashSet<string>> running)
    {
        if (alloc.Job?.Type is JobType.System or JobType.Sysbatch)
        {
            return false;
        }

        var job = new JobKey(alloc.Namespace, alloc.JobID);
        if (!running.TryGetValue(job, out var names))
        {
            running[job] = names =
                [.. state.AllocsOfJob(job).Where(other => other.ClientStatus == AllocClientStatus.Running).Select(other => other.Name)];
        }

        return names.Contains(alloc.Name);
    }
}
