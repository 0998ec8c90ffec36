namespace NomadNodes.Emulator.Sweeps;

/// <summary>
/// The crash of the service under test, which the server begins and the test carries out. The requests of the service are held until the
/// test has cancelled it, and then dropped until it has ended. This type is thread-safe.
/// </summary>
internal sealed class ServiceCrash(CrashTally tally)
{
    private readonly Lock _lock = new();
    private volatile Phases _phases = new();
    private volatile bool _awaitsRequest;

    public bool IsInProgress => Begun.IsCompleted;

    /// <summary>Gets whether a crash has begun, and the test has not carried it out yet.</summary>
    public bool IsDue => !Cancelled.IsCompleted;

    /// <summary>Gets a task that completes at the point of the crash, with the name of its cluster.</summary>
    public Task<string> Begun => _phases.Begun.Task;

    /// <summary>Gets a task that completes when the requests of the service are to be dropped.</summary>
    public Task Cancelled => _phases is { Begun.Task.IsCompleted: true } phases ? phases.Cancelled.Task : Task.CompletedTask;

    public void Begin(string cluster)
    {
        lock (_lock)
        {
            if (_phases.Begun.TrySetResult(cluster))
            {
                tally.Note(CrashStage.Begun);
            }
        }
    }

    /// <summary>Returns false if no crash is in progress.</summary>
    public bool TryCancel()
    {
        lock (_lock)
        {
            if (IsInProgress && _phases.Cancelled.TrySetResult())
            {
                tally.Note(CrashStage.CarriedOut);
            }

            return IsInProgress;
        }
    }

    public void End()
    {
        lock (_lock)
        {
            if (TryCancel())
            {
                tally.Note(CrashStage.Restarted);
                _awaitsRequest = true;
                _phases = new Phases();
            }
        }
    }

    /// <summary>Notes a request of the service outside a crash.</summary>
    public void NoteRequest()
    {
        if (_awaitsRequest && Interlocked.Exchange(ref _awaitsRequest, false))
        {
            tally.Note(CrashStage.HeardFrom);
        }
    }

    private sealed class Phases
    {
        public TaskCompletionSource<string> Begun { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource Cancelled { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
