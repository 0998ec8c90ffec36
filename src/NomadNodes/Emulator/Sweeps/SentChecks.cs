namespace NomadNodes.Emulator.Sweeps;

/// <summary>The checks of a script whose last response was 417, in all clusters. This type is thread-safe.</summary>
internal sealed class SentChecks
{
    private readonly Lock _lock = new();
    private readonly List<UnmetCheck> _unmet = [];

    public IReadOnlyList<UnmetCheck> Unmet
    {
        get
        {
            lock (_lock)
            {
                return [.. _unmet];
            }
        }
    }

    /// <param name="id">Identifies the check.</param>
    /// <param name="failure">Why it has failed, or null if it has passed.</param>
    public void Note(string id, string? failure)
    {
        lock (_lock)
        {
            _unmet.RemoveAll(check => check.Id == id);
            if (failure is not null)
            {
                _unmet.Add(new UnmetCheck(id, failure));
            }
        }
    }

    public void Clear()
    {
        lock (_lock)
        {
            _unmet.Clear();
        }
    }
}

/// <param name="Id">The cluster and the URL of the check. It can hold secrets, and is not shown.</param>
/// <param name="Text">The check's path, and the first line of its response.</param>
internal sealed record UnmetCheck(string Id, string Text);
