using System.Numerics;

namespace NomadNodes.Model;

/// <summary>
/// Writes lists and maps as members. Null is <c>null</c>, and empty ones are <c>[]</c> and <c>{}</c>. The enumeration of a
/// <see cref="Dictionary{TKey, TValue}"/> allocates nothing.
/// </summary>
internal static class GoWriterCollections
{
    internal static void List<T>(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyList<T>? values)
        where T : class, IWireForm
    {
        if (!w.TryBeginArray(name, values))
        {
            return;
        }

        for (var i = 0; i < values!.Count; i++)
        {
            w.Value(values[i]);
        }

        w.EndArray();
    }

    internal static void List(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyList<string>? values)
    {
        if (!w.TryBeginArray(name, values))
        {
            return;
        }

        for (var i = 0; i < values!.Count; i++)
        {
            w.Text(values[i]);
        }

        w.EndArray();
    }

    internal static void Numbers<T>(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyList<T>? values)
        where T : struct, IBinaryInteger<T>
    {
        w.Name(name);
        w.Numbers(values);
    }

    internal static void Numbers<T>(this GoWriter w, IReadOnlyList<T>? values)
        where T : struct, IBinaryInteger<T>
    {
        if (values is null)
        {
            w.Null();
            return;
        }
        w.BeginArray();
        for (var i = 0; i < values.Count; i++)
        {
            w.Number(long.CreateChecked(values[i]));
        }

        w.EndArray();
    }

    internal static void Map(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyDictionary<string, string>? map) =>
        w.Map(name, map, static (w, value) => w.Text(value));

    internal static void Map<T>(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyDictionary<string, T>? map)
        where T : class?, IWireForm? => w.Map(name, map, static (w, value) => w.Value(value));

    internal static void Map<T>(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyDictionary<string, T>? map, Action<GoWriter, T> write)
    {
        w.Name(name);
        if (map is null)
        {
            w.Null();
        }
        else
        {
            w.Entries(map, write);
        }
    }

    /// <summary>Writes a map as a value.</summary>
    internal static void Entries<T>(this GoWriter w, IReadOnlyDictionary<string, T> map, Action<GoWriter, T> write)
    {
        w.BeginObject();
        if (map is CompactMap<T> compact)
        {
            foreach (var (key, value) in compact)
            {
                w.Name(key);
                write(w, value);
            }
        }
        else if (map is Dictionary<string, T> dictionary)
        {
            foreach (var (key, value) in dictionary)
            {
                w.Name(key);
                write(w, value);
            }
        }
        else
        {
            foreach (var (key, value) in map)
            {
                w.Name(key);
                write(w, value);
            }
        }
        w.EndObject();
    }

    private static bool TryBeginArray(this GoWriter w, ReadOnlySpan<byte> name, object? values)
    {
        w.Name(name);
        if (values is null)
        {
            w.Null();
        }
        else
        {
            w.BeginArray();
        }

        return values is not null;
    }
}

/// <summary>Writes maps of numbers and booleans as members.</summary>
internal static class GoWriterScalarMaps
{
    internal static void Map(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyDictionary<string, long>? map) =>
        w.Map(name, map, static (w, value) => w.Number(value));

    internal static void Map(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyDictionary<string, bool>? map) =>
        w.Map(name, map, static (w, value) => w.Bool(value));

    internal static void Map(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyDictionary<string, double>? map) =>
        w.Map(name, map, static (w, value) => w.Float(value));

    internal static void OmitEmpty(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyDictionary<string, long>? map)
    {
        if (map is { Count: > 0 })
        {
            w.Map(name, map);
        }
    }

    internal static void OmitEmpty(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyDictionary<string, bool>? map)
    {
        if (map is { Count: > 0 })
        {
            w.Map(name, map);
        }
    }
}
