namespace NomadNodes.State;

/// <summary>Creates the next piece of a sequence on the thread pool, while the caller uses the current one.</summary>
internal static class ReadAhead
{
    public static IEnumerable<T> Of<T>(List<Func<T>> factories, int pieceSize)
    {
        var next = PieceAt(0);
        for (var end = pieceSize; next is { } current; end += pieceSize)
        {
            next = PieceAt(end);
            if (next is not null)
            {
                ThreadPool.UnsafeQueueUserWorkItem(Prepare, next, preferLocal: false);
            }

            // If the thread pool has not begun with the piece, the caller creates it and does not wait.
            foreach (var item in current.Value)
            {
                yield return item;
            }

            // A busy thread pool still has the piece in its queue, and would keep the items alive.
            current.Value.Clear();
        }

        Lazy<List<T>>? PieceAt(int start) => start < factories.Count
            ? new(() => factories[start..Math.Min(start + pieceSize, factories.Count)].ConvertAll(static create => create()))
            : null;
    }

    private static void Prepare<T>(Lazy<T> piece)
    {
        try
        {
            _ = piece.Value;
        }
        catch (Exception)
        {
            // The piece keeps the exception and throws it again for the caller.
        }
    }
}
