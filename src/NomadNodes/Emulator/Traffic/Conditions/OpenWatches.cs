namespace NomadNodes.Emulator;

/// <summary>The blocking queries and event streams of clients that have not ended. This type is thread-safe.</summary>
internal sealed class OpenWatches
{
    private readonly Lock _lock = new();
    private readonly HashSet<ClientCall> _calls = [];

    public void Add(ClientCall call)
    {
        lock (_lock)
        {
            _calls.Add(call);
        }
    }

    public void Remove(ClientCall call)
    {
        lock (_lock)
        {
            _calls.Remove(call);
        }
    }

    /// <summary>Closes connections without a response. Returns their number.</summary>
    /// <param name="matches">Selects a request by its entry in the journal, which is null if the journal is off.</param>
    /// <param name="reason">The condition that the journal shows.</param>
    public int Close(Func<JournalEntry?, bool> matches, string reason)
    {
        // A request cannot end while the lock is held, so its connection does not serve the next one yet.
        lock (_lock)
        {
            ClientCall[] selected = [.. _calls.Where(call => call.IsWaiting && matches(call.Entry))];
            _calls.ExceptWith(selected);
            Array.ForEach(selected, call => call.Close(reason));
            return selected.Length;
        }
    }

    /// <summary>Fails the blocking queries that a follower has passed to its leader.</summary>
    /// <param name="reason">The condition that the journal shows.</param>
    public void FailForwarded(string reason)
    {
        lock (_lock)
        {
            foreach (var call in _calls)
            {
                call.FailIfForwarded(reason);
            }
        }
    }
}
