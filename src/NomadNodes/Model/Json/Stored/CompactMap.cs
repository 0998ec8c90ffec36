using System.Collections;
using System.Diagnostics.CodeAnalysis;

namespace NomadNodes.Model;

/// <summary>
/// An immutable map in the order in which it was made. Maps with the same keys, such as the attributes of nodes, have one object for the
/// keys in common, so each stores only its values.
/// </summary>
internal sealed class CompactMap<T> : IReadOnlyDictionary<string, T>
{
    private readonly MapKeys _keys;
    private readonly T[] _values;

    private CompactMap(MapKeys keys, T[] values)
    {
        _keys = keys;
        _values = values;
    }

    public static CompactMap<T> Empty { get; } = new(MapKeys.Empty, []);

    public int Count => _values.Length;

    public IEnumerable<string> Keys => _keys.Names;

    public IEnumerable<T> Values => _values;

    public T this[string key] => TryGetValue(key, out var value) ? value : throw new KeyNotFoundException($"The map has no key '{key}'.");

    /// <summary>Creates a map. Returns null if a key is a duplicate.</summary>
    public static CompactMap<T>? Of(ReadOnlySpan<string> keys, ReadOnlySpan<T> values) =>
        keys.IsEmpty ? Empty : MapKeys.Of(keys) is { } shared ? new(shared, values.ToArray()) : null;

    /// <summary>Creates a map with the entries of a dictionary, in their order.</summary>
    public static CompactMap<T> Of(Dictionary<string, T> entries) => Of([.. entries.Keys], [.. entries.Values])!;

    /// <summary>Returns a copy with other values for some keys. Keys that the map does not have are ignored.</summary>
    public CompactMap<T> With(ReadOnlySpan<string> keys, ReadOnlySpan<T> values)
    {
        T[] changed = [.. _values];
        for (var i = 0; i < keys.Length; i++)
        {
            if (_keys.IndexOf(keys[i]) is >= 0 and var at)
            {
                changed[at] = values[i];
            }
        }

        return new(_keys, changed);
    }

    public bool ContainsKey(string key) => _keys.IndexOf(key) >= 0;

    public bool TryGetValue(string key, [MaybeNullWhen(false)] out T value)
    {
        var at = _keys.IndexOf(key);
        value = at < 0 ? default : _values[at];
        return at >= 0;
    }

    public Enumerator GetEnumerator() => new(this);

    IEnumerator<KeyValuePair<string, T>> IEnumerable<KeyValuePair<string, T>>.GetEnumerator() => GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    public struct Enumerator(CompactMap<T> map) : IEnumerator<KeyValuePair<string, T>>
    {
        private int _at = -1;

        public readonly KeyValuePair<string, T> Current => new(map._keys.Names[_at], map._values[_at]);

        readonly object IEnumerator.Current => Current;

        public bool MoveNext() => ++_at < map._values.Length;

        public void Reset() => _at = -1;

        public readonly void Dispose()
        {
        }
    }
}

/// <summary>The keys of maps.</summary>
internal sealed class MapKeys
{
    // With fewer keys, comparing them one by one is as quick as a hash, and a dictionary would need more memory than the keys.
    private const int MaxScanned = 4;

    private static readonly MapKeys?[] Known = new MapKeys?[1 << 8];

    private readonly Dictionary<string, int>? _places;

    // Filters and constraints look up one key in the maps of all nodes. Threads can overwrite this position, so it is only a hint.
    private int _lastFound;

    private MapKeys(string[] names)
    {
        Names = names;
        if (names.Length > MaxScanned)
        {
            _places = new Dictionary<string, int>(names.Length, StringComparer.Ordinal);
            for (var i = 0; i < names.Length; i++)
            {
                _places[names[i]] = i;
            }
        }
    }

    public static MapKeys Empty { get; } = new([]);

    public string[] Names { get; }

    /// <summary>Gets the object for these keys. Returns null if one is a duplicate.</summary>
    public static MapKeys? Of(ReadOnlySpan<string> names)
    {
        var hash = new HashCode();
        foreach (var name in names)
        {
            hash.Add(name.Length);
            hash.Add(name.Length == 0 ? 0 : name[^1]);
        }

        ref var place = ref Known[(uint)hash.ToHashCode() % (uint)Known.Length];
        if (place is { } known && names.SequenceEqual(known.Names))
        {
            return known;
        }

        var added = new MapKeys(names.ToArray());
        return added.HasRepetition ? null : place = added;
    }

    public int IndexOf(string name)
    {
        if (_places is not null)
        {
            var place = _lastFound;
            return Names[place] == name ? place : _places.TryGetValue(name, out place) ? _lastFound = place : -1;
        }

        for (var i = 0; i < Names.Length; i++)
        {
            if (Names[i] == name)
            {
                return i;
            }
        }

        return -1;
    }

    private bool HasRepetition =>
        _places is not null ? _places.Count < Names.Length : Names.Distinct(StringComparer.Ordinal).Count() < Names.Length;
}
