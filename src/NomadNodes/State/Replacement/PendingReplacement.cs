namespace NomadNodes.State;

/// <summary>A pending replacement of the whole state, which is always a separate batch.</summary>
internal sealed class PendingReplacement(Func<Snapshot, TimeProvider, Snapshot> make, ReplacementKind kind, Action? published)
    : PendingWrite
{
    private readonly TaskCompletionSource<Snapshot> _answer = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Snapshot? _made;

    public ReplacementKind Kind => kind;

    public Task<Snapshot> Completion => _answer.Task;

    public Snapshot Make(Snapshot current, TimeProvider clock) => _made = make(current, clock);

    /// <summary>
    /// Runs a callback after the new state is visible and before readers wake. It changes everything that must match the new state.
    /// </summary>
    public void Published() => published?.Invoke();

    public override void Run(WriteTransaction transaction) =>
        throw new InvalidOperationException("A replacement is always a separate batch and cannot run like other writes.");

    public override void Complete() => _answer.SetResult(_made!);

    public override void Fail(Exception error) => _answer.TrySetException(error);
}
