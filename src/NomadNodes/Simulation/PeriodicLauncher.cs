using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>Launches periodic jobs at their times. Times at which the server is not running are skipped.</summary>
internal sealed class PeriodicLauncher(PeriodicLaunches launches) : ISimulationComponent
{
    private readonly HashSet<JobKey> _changed = [];
    private readonly Dictionary<JobKey, PeriodicConfig> _known = [];
    private readonly KeyedPriorityQueue<JobKey, DateTimeOffset> _due = new();

    public string Name => "periodic jobs";

    public void OnCommitted(Snapshot snapshot, IReadOnlyList<StateChange> changes)
    {
        foreach (var change in changes)
        {
            if (change is { Table: StateTable.Jobs, Space: WatchSpace.Key, Key: { } text })
            {
                _changed.Add(JobKey.Parse(text));
            }
        }
    }

    public void OnReplaced(Snapshot snapshot)
    {
        _changed.Clear();
        _known.Clear();
        _due.Clear();
        foreach (var (key, row) in snapshot.Jobs.Rows)
        {
            if (row.Record.Periodic is not null)
            {
                _changed.Add(key);
            }
        }
    }

    public async ValueTask<StepResult> StepAsync(SimulationContext context)
    {
        foreach (var key in _changed)
        {
            Check(context, key);
        }

        _changed.Clear();
        if (!_due.TryPeek(context.Now, out var due))
        {
            return StepResult.Until(_due.Next);
        }

        await launches.LaunchAsync(due, _due.Find(due)!.Value);
        Plan(due, context.Now);
        return StepResult.ActedOn("job", due);
    }

    // The times depend only on the periodic configuration. Other changes of the job must not skip a launch.
    private void Check(SimulationContext context, JobKey key)
    {
        if (context.Snapshot.Jobs.Find(key)?.Record is not { } job || !PeriodicLaunches.IsActive(job))
        {
            _known.Remove(key);
            _due.Remove(key);
        }
        else if (!_known.TryGetValue(key, out var known) || !ReferenceEquals(known, job.Periodic))
        {
            _known[key] = job.Periodic!;
            Plan(key, context.Now);
        }
    }

    private void Plan(JobKey key, DateTimeOffset now)
    {
        if (_known.TryGetValue(key, out var periodic) && CronSchedule.Next(periodic, now) is { } next)
        {
            _due.Set(key, next);
        }
        else
        {
            _due.Remove(key);
        }
    }
}
