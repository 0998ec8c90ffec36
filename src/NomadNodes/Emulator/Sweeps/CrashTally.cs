namespace NomadNodes.Emulator.Sweeps;

/// <summary>Counts how far the crashes of one run have come, in all clusters. This type is thread-safe.</summary>
internal sealed class CrashTally
{
    private readonly int[] _counts = new int[Enum.GetValues<CrashStage>().Length];

    public int CountOf(CrashStage stage) => Volatile.Read(ref _counts[(int)stage]);

    public void Note(CrashStage stage) => Interlocked.Increment(ref _counts[(int)stage]);

    /// <summary>Gets the first stage that some crash has not reached, or null if each one was tested.</summary>
    public CrashStage? FindMissedStage() =>
        Enum.GetValues<CrashStage>().Cast<CrashStage?>().FirstOrDefault(stage => CountOf(stage!.Value) < CountOf(CrashStage.Begun));

    public void Clear() => Array.Clear(_counts);
}

/// <summary>The stages of a crash, in their order.</summary>
internal enum CrashStage
{
    /// <summary>The server holds the request at the point.</summary>
    Begun,

    /// <summary>The service is stopped.</summary>
    CarriedOut,

    /// <summary>The server responds again.</summary>
    Restarted,

    /// <summary>A request shows that the new start of the service works.</summary>
    HeardFrom,
}
