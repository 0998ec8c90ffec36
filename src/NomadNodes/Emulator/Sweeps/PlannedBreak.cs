using Microsoft.AspNetCore.Http;

namespace NomadNodes.Emulator.Sweeps;

/// <summary>
/// Decides which event streams of a cluster get the break of a run: the one at the point, and its successors until the break has happened.
/// This type is thread-safe.
/// </summary>
/// <remarks>
/// A successor has the same topics, and need not wait for the end of the earlier stream: HttpClient reads a disposed response for up to
/// two more seconds, in which the clock can advance by hours. After that end, a successor can also have topics that no stream had before.
/// </remarks>
internal sealed class PlannedBreak(PlannedRun run)
{
    private readonly Lock _lock = new();
    private readonly HashSet<string> _otherTopics = [];
    private readonly HashSet<object> _open = [];
    private string? _topics;
    private bool _hasHappened;

    public PlannedRun Run => run;

    /// <summary>Returns what identifies the stream in <see cref="Leave"/>, or null if it does not get the break.</summary>
    public object? Join(HttpRequest request, bool isPoint)
    {
        var topics = $"{request.Query["namespace"]} {string.Join(',', request.Query["topic"].Order(StringComparer.Ordinal))}";
        lock (_lock)
        {
            if (isPoint || (_topics is not null && _open.Count == 0 && !_otherTopics.Contains(topics)))
            {
                _topics = topics;
            }

            if (topics == _topics && !_hasHappened)
            {
                var ticket = new object();
                _open.Add(ticket);
                return ticket;
            }

            if (_otherTopics.Count < RunName.MaxDepth)
            {
                _otherTopics.Add(topics);
            }

            return null;
        }
    }

    public void NoteHappened()
    {
        lock (_lock)
        {
            _hasHappened = true;
        }
    }

    public void Leave(object ticket)
    {
        lock (_lock)
        {
            _open.Remove(ticket);
        }
    }
}
