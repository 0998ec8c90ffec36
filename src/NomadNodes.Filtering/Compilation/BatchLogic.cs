namespace NomadNodes.Filtering.Compilation;

/// <summary>Follows the branches of a <see cref="LogicCondition"/>. Each branch checks all values that reach it together.</summary>
/// <param name="branches">The branches.</param>
/// <param name="conditions">The batch condition of each branch, or null if it has none.</param>
internal sealed class BatchLogic<T>(Branch[] branches, BatchCondition<T>?[] conditions) : BatchCondition<T>
{
    private const int Unsure = int.MinValue;

    public override void Run(ReadOnlySpan<T> values, Span<BatchResult> results)
    {
        // The branch that each value has reached, or its result.
        Span<int> places = stackalloc int[values.Length];
        var current = branches.Length - 1;
        places.Fill(current);
        while (current >= 0)
        {
            if (conditions[current] is { } condition)
            {
                RunAt(current, condition, values, places, results);
            }

            current = Follow(current, places, results);
        }

        for (var i = 0; i < places.Length; i++)
        {
            results[i] = places[i] == Unsure ? BatchResult.Unsure : BatchResults.Of(places[i] == Branch.Yes);
        }
    }

    private static void RunAt(
        int current, BatchCondition<T> condition, ReadOnlySpan<T> values, ReadOnlySpan<int> places, Span<BatchResult> results)
    {
        if (!places.ContainsAnyExcept(current))
        {
            condition.Run(values, results);
            return;
        }

        var buffer = default(Batch<T>);
        var reached = new Selected<T>(buffer, stackalloc byte[Batch.Size], stackalloc BatchResult[Batch.Size]);
        for (var i = 0; i < values.Length; i++)
        {
            if (places[i] == current)
            {
                reached.Add(values[i], i);
            }
        }

        reached.Run(condition, results);
    }

    /// <summary>Moves the values on that were at a branch. Returns the next branch that has values, or a negative number.</summary>
    private int Follow(int current, Span<int> places, ReadOnlySpan<BatchResult> results)
    {
        var (branch, next) = (branches[current], Unsure);
        for (var i = 0; i < places.Length; i++)
        {
            if (places[i] == current)
            {
                places[i] = results[i] switch
                {
                    _ when conditions[current] is null => Unsure,
                    BatchResult.Yes => branch.IfTrue,
                    BatchResult.No => branch.IfFalse,
                    _ => Unsure,
                };
            }

            next = Math.Max(next, places[i]);
        }

        return next;
    }
}

/// <summary>The values of a batch that need another condition, stored contiguously with their original positions.</summary>
/// <param name="buffer">A buffer for the values.</param>
/// <param name="places">A buffer of the same length for the positions.</param>
/// <param name="results">A buffer of the same length for the results.</param>
internal ref struct Selected<T>(Span<T> buffer, Span<byte> places, Span<BatchResult> results)
{
    private readonly Span<T> _values = buffer;
    private readonly Span<byte> _places = places;
    private readonly Span<BatchResult> _results = results;
    private int _count;

    public void Add(T value, int place)
    {
        _values[_count] = value;
        _places[_count++] = (byte)place;
    }

    /// <summary>Checks the values and writes each result to its original position.</summary>
    public readonly void Run(BatchCondition<T> condition, Span<BatchResult> all)
    {
        if (_count == 0)
        {
            return;
        }

        condition.Run(_values[.._count], _results);
        for (var i = 0; i < _count; i++)
        {
            all[_places[i]] = _results[i];
        }
    }
}
