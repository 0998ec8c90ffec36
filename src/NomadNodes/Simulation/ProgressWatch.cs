using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>
/// Notices that the simulation makes no progress. Without a request, the work of one instant is limited by the size of the cluster. A
/// component that exceeds this limit repeats a step that has no effect, or several components undo each other's steps.
/// </summary>
internal sealed class ProgressWatch(StateStore store, NodeAgentStates agents)
{
    // Up to this many steps of one instant are only counted and not checked. Most instants have fewer.
    private const int FreeSteps = 500;

    // One object can have a step for each other object, as a deployment has for its allocations.
    private const int RepetitionsPerObject = 4;

    // An allocation takes about ten steps from its evaluation to the end of the one that it replaces.
    private const int StepsPerObject = 50;

    // The count of a task group is capped here, because a huge count would make the limit of steps unreachable.
    private const int MaxCountOfGroup = 100_000;

    // On a running clock, the steps within this time count as one instant. A very fast clock can keep the simulation busy all the time,
    // although it makes progress.
    private static readonly TimeSpan LongestInstant = TimeSpan.FromMinutes(1);

    private Dictionary<(ISimulationComponent, StepSubject), long>? _repetitions;
    private DateTimeOffset _since;
    private long _outsideWrites;
    private long _steps;
    private long _objects;

    /// <summary>Counts a step after which the component has to run again at the same time.</summary>
    /// <exception cref="NoProgressException">The step is above the limit.</exception>
    public void Count(ISimulationComponent component, StepSubject? subject, DateTimeOffset now)
    {
        if (_steps == 0 || store.OutsideWrites != _outsideWrites || now - _since >= LongestInstant)
        {
            Reset();
            _since = now;
            _outsideWrites = store.OutsideWrites;
        }

        if (++_steps <= FreeSteps)
        {
            return;
        }

        if (_repetitions is null)
        {
            _repetitions = [];
            _objects = CountObjects(store.Current);
        }

        long repetitions = 0;
        if (subject is not null)
        {
            repetitions = _repetitions.GetValueOrDefault((component, subject)) + 1;
            _repetitions[(component, subject)] = repetitions;
        }

        if (repetitions > FreeSteps + RepetitionsPerObject * _objects || _steps > StepsPerObject * (FreeSteps + _objects))
        {
            var error = new NoProgressException(component.Name, subject);
            Reset();
            throw error;
        }
    }

    /// <summary>
    /// Records that no component has work. The count begins again only if the time has changed, because an alarm can be due again at the
    /// same time.
    /// </summary>
    public void OnIdle(DateTimeOffset now)
    {
        if (now != _since)
        {
            Reset();
        }
    }

    public void Reset()
    {
        _steps = 0;
        _repetitions = null;
    }

    // The machines that boot and the allocations that jobs ask for count, too, because this instant can add them.
    private long CountObjects(Snapshot state)
    {
        long machines = state.Nodes.Count + agents.Count;
        var objects = machines + state.Allocs.Count + state.Evals.Count;
        foreach (var job in Tables.RecordsOf(state.Jobs))
        {
            var copies = job.Type is JobType.System or JobType.Sysbatch ? machines : 1;
            objects += 1 + (job.TaskGroups ?? []).Sum(group => copies * Math.Clamp(group.Count, 0, MaxCountOfGroup));
        }

        return objects;
    }
}

/// <summary>The simulation has stopped a component, because its steps at one instant do not end.</summary>
internal sealed class NoProgressException(string component, StepSubject? subject) : ServerFaultException(
    $"The simulation makes no progress: its component '{component}' works on {subject?.ToString() ?? "the cluster"} again and again "
        + "at one instant. The component is stopped until the next write or reset. This is a defect of NomadNodes.",
    inner: null)
{
    internal override ApiError Error => new(500, Message);
}
