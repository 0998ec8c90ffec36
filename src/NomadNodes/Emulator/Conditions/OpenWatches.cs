using NomadNodes.Emulator.Journal;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Conditions;

/// <summary>The blocking queries and event streams of clients that have not ended. This type is thread-safe.</summary>
internal sealed class OpenWatches
{
    /// <summary>The condition that the journal shows for a request to a machine that is off or boots.</summary>
    public const string MachineOff = "machine off";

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

    /// <summary>Closes connections without a response. Returns the number of those that still had a client.</summary>
    /// <param name="matches">Selects a request by its entry in the journal, which is null if the journal is off.</param>
    /// <param name="reason">The condition that the journal shows.</param>
    public int Close(Func<JournalEntry?, bool> matches, string reason) => CloseCalls(call => matches(call.Entry), reason);

    /// <summary>Closes the connections to a machine that was turned off.</summary>
    public void CloseAt(UuidKey machine) => CloseCalls(call => call.Request.Machine == machine, MachineOff);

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

    private int CloseCalls(Func<ClientCall, bool> matches, string reason)
    {
        // A request cannot end while the lock is held, so its connection does not serve the next one yet.
        lock (_lock)
        {
            ClientCall[] selected = [.. _calls.Where(call => call.IsWaiting && matches(call))];
            _calls.ExceptWith(selected);
            var open = selected.Count(call => !call.IsAbandoned);
            Array.ForEach(selected, call => call.Close(reason));
            return open;
        }
    }
}
