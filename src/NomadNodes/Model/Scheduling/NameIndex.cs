using System.Globalization;

namespace NomadNodes.Model;

/// <summary>The used indexes in the names of a group's allocations. Nomad: a new name has the lowest free index.</summary>
internal sealed class NameIndex(string jobId, string group)
{
    private readonly HashSet<int> _used = [];
    private int _next;

    /// <summary>Gets the index in a name, or -1.</summary>
    internal static int Of(string name)
    {
        var open = name.LastIndexOf('[');
        return open >= 0
            && name.EndsWith(']')
            && int.TryParse(name.AsSpan(open + 1, name.Length - open - 2), NumberStyles.None, CultureInfo.InvariantCulture, out var index)
            ? index
            : -1;
    }

    internal static string Name(string jobId, string group, int index) =>
        string.Create(CultureInfo.InvariantCulture, $"{jobId}.{group}[{index}]");

    internal void Use(string name) => _used.Add(Of(name));

    internal string TakeFree()
    {
        while (!_used.Add(_next))
        {
            _next++;
        }

        return Name(jobId, group, _next);
    }
}
