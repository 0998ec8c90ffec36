using NomadNodes.State;

namespace NomadNodes.Events;

/// <summary>An open event stream.</summary>
/// <param name="follower">The position of the stream in the events.</param>
/// <param name="filter">Selects the events. If it is null, the stream sends no events and does not end.</param>
/// <param name="access">Authorizes the client again before each line.</param>
internal sealed class EventStream(EventFollower follower, EventFilter? filter, EventAccess access) : IDisposable
{
    /// <summary>Gets whether the stream never sends an event.</summary>
    public bool IsSilent => filter is null;

    /// <summary>
    /// Sends lines until the stream ends because the server is stopping, the state was reset, the client has closed the connection or reads
    /// too slowly, or it has lost its permission. The first line is sent at once.
    /// </summary>
    /// <param name="write">Writes a line with its newline. It returns false if the client has closed the connection.</param>
    public async Task SendAsync(Func<ReadOnlyMemory<byte>, ValueTask<bool>> write)
    {
        while (await follower.NextAsync() is { } batch)
        {
            if (filter is null)
            {
                continue;
            }

            await StreamTurns.Next;
            if (!access.IsAuthorized())
            {
                return;
            }

            var line = filter.LineOf(batch);
            if (!line.IsEmpty && !await ReportIfBlocked(write(line)))
            {
                return;
            }
        }
    }

    /// <summary>Ends the wait for the next line after the client has closed the connection.</summary>
    public void End() => follower.End();

    public void Dispose() => follower.Dispose();

    private ValueTask<bool> ReportIfBlocked(ValueTask<bool> write)
    {
        if (!write.IsCompleted)
        {
            follower.OnWriteBlocked();
        }

        return write;
    }
}
