namespace NomadNodes.State;

/// <summary>
/// Finds, inserts and removes elements of a partially filled array. It is changed in place if the caller owns it, and otherwise copied.
/// </summary>
/// <remarks>Arrays, not spans: the methods of spans are not compiled ahead for our keys, so each start would compile them.</remarks>
internal static class Column
{
    /// <summary>Returns the index of a key, or the complement of the index at which it belongs.</summary>
    public static int BinarySearch<TKey>(TKey[] keys, int start, int end, TKey key)
        where TKey : struct, IComparable<TKey>
    {
        while (start < end)
        {
            var middle = (start + end) / 2;
            var order = key.CompareTo(keys[middle]);
            if (order == 0)
            {
                return middle;
            }

            (start, end) = order < 0 ? (start, middle) : (middle + 1, end);
        }

        return ~start;
    }

    public static T[] Insert<T>(T[] items, int count, int at, T item, bool owned)
    {
        var target = owned && count < items.Length ? items : new T[count + (count / 4) + 4];
        Array.Copy(items, at, target, at + 1, count - at);
        if (!ReferenceEquals(target, items))
        {
            Array.Copy(items, target, at);
        }

        target[at] = item;
        return target;
    }

    public static T[] RemoveAt<T>(T[] items, int count, int at, bool owned)
    {
        var target = owned ? items : new T[count - 1];
        Array.Copy(items, at + 1, target, at, count - at - 1);
        if (owned)
        {
            items[count - 1] = default!;
        }
        else
        {
            Array.Copy(items, target, at);
        }

        return target;
    }

    public static T[] Join<T>(ReadOnlySpan<T> left, ReadOnlySpan<T> right)
    {
        var target = new T[left.Length + right.Length];
        left.CopyTo(target);
        right.CopyTo(target.AsSpan(left.Length));
        return target;
    }
}
