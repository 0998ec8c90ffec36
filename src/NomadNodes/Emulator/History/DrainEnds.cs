namespace NomadNodes.Emulator.History;

/// <summary>How the drains of a run have ended. It does not depend on the capacity of the list of changes.</summary>
/// <param name="Completed">The number of completed drains.</param>
/// <param name="Forced">The number of those that a deadline or force has ended.</param>
/// <param name="FirstForced">The starts and ends of the first of these.</param>
internal sealed record DrainEnds(long Completed, long Forced, IReadOnlyList<HistoryChange> FirstForced)
{
    public const int MaxKept = 10;

    public static DrainEnds None { get; } = new(0, 0, []);

    public DrainEnds With(HistoryChange? start, HistoryChange end)
    {
        HistoryChange[] kept = Forced >= MaxKept ? [] : start is null ? [end] : [start, end];
        return end.IsForced
            ? new DrainEnds(Completed + 1, Forced + 1, [.. FirstForced, .. kept])
            : this with { Completed = Completed + 1 };
    }
}
