using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace NomadNodes.Model;

/// <summary>Gathers elements whose number is not known yet. Most lists and maps are short, so the first ones stay on the stack.</summary>
internal ref struct Gathered<T>
{
    private const int OnStack = 8;

    private FirstItems _first;
    private T[]? _all;
    private int _count;

    [UnscopedRef]
    public readonly ReadOnlySpan<T> Items => _all is null ? _first[.._count] : _all.AsSpan(0, _count);

    public void Add(T item)
    {
        if (_count < OnStack)
        {
            _first[_count++] = item;
            return;
        }

        if (_all is null || _count == _all.Length)
        {
            var larger = new T[4 * _count];
            Items.CopyTo(larger);
            _all = larger;
        }

        _all[_count++] = item;
    }

    [InlineArray(OnStack)]
    private struct FirstItems
    {
        private T _item;
    }
}
