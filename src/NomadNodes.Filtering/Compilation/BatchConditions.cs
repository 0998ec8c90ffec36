namespace NomadNodes.Filtering.Compilation;

/// <summary>The condition of the value at the end of a path.</summary>
internal sealed class BatchValue<T>(Func<T, BatchResult> condition) : BatchCondition<T>
{
    public override void Run(ReadOnlySpan<T> values, Span<BatchResult> results)
    {
        for (var i = 0; i < values.Length; i++)
        {
            results[i] = condition(values[i]);
        }
    }
}

/// <summary>Checks a member of a struct. For a nil pointer, the result is unsure, because the normal condition creates the error.</summary>
internal sealed class BatchMember<TOwner, TValue>(Func<TOwner, TValue> get, BatchCondition<TValue> next) : BatchCondition<TOwner>
{
    public override void Run(ReadOnlySpan<TOwner> values, Span<BatchResult> results)
    {
        if (values.Length == 1)
        {
            results[0] = values[0] is { } owner ? next.Run(get(owner)) : BatchResult.Unsure;
        }
        else
        {
            RunBatch(values, results);
        }
    }

    private void RunBatch(ReadOnlySpan<TOwner> owners, Span<BatchResult> results)
    {
        var room = default(Batch<TValue>);
        Span<TValue> members = room;
        var hasNil = false;
        for (var i = 0; i < owners.Length; i++)
        {
            if (owners[i] is { } owner)
            {
                members[i] = get(owner);
            }
            else
            {
                hasNil = true;
            }
        }

        next.Run(members[..owners.Length], results);
        if (hasNil)
        {
            MarkNull(owners, results);
        }
    }

    private static void MarkNull(ReadOnlySpan<TOwner> owners, Span<BatchResult> results)
    {
        for (var i = 0; i < owners.Length; i++)
        {
            if (owners[i] is null)
            {
                results[i] = BatchResult.Unsure;
            }
        }
    }
}

/// <summary>Checks the value of a key in a map.</summary>
/// <param name="missing">The result for a map that does not have the key.</param>
/// <param name="next">The condition of the value.</param>
internal sealed class BatchEntry<T>(string key, BatchResult missing, BatchCondition<T> next)
    : BatchCondition<IReadOnlyDictionary<string, T>?>
{
    public override void Run(ReadOnlySpan<IReadOnlyDictionary<string, T>?> values, Span<BatchResult> results)
    {
        var room = default(Batch<T>);
        var found = new Selected<T>(room, stackalloc byte[Batch.Size], stackalloc BatchResult[Batch.Size]);
        for (var i = 0; i < values.Length; i++)
        {
            results[i] = missing;
            if (values[i] is { } map && map.TryGetValue(key, out var value))
            {
                found.Add(value, i);
            }
        }

        found.Run(next, results);
    }
}

/// <summary>Checks a pointer to a value type.</summary>
internal sealed class BatchOptional<T>(BatchCondition<T> next) : BatchCondition<T?>
    where T : struct
{
    public override void Run(ReadOnlySpan<T?> values, Span<BatchResult> results)
    {
        var room = default(Batch<T>);
        var present = new Selected<T>(room, stackalloc byte[Batch.Size], stackalloc BatchResult[Batch.Size]);
        for (var i = 0; i < values.Length; i++)
        {
            results[i] = BatchResult.Unsure;
            if (values[i] is { } value)
            {
                present.Add(value, i);
            }
        }

        present.Run(next, results);
    }
}
