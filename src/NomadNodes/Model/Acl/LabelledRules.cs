namespace NomadNodes.Model;

/// <summary>
/// The rules of one type of block, by label. Nomad: a label without stars that equals the name decides alone, even if it grants nothing.
/// Otherwise, the closest matching label decides. If several are equally close, the last one in byte order decides.
/// </summary>
internal sealed class LabelledRules<T>
    where T : class
{
    public static readonly LabelledRules<T> None = new(new Dictionary<string, T>());

    private readonly Dictionary<string, T> _exact = new(StringComparer.Ordinal);
    private readonly KeyValuePair<string, T>[] _globs;

    public LabelledRules(IReadOnlyDictionary<string, T> rules)
    {
        foreach (var (label, rule) in rules.Where(rule => !Glob.IsGlob(rule.Key)))
        {
            _exact.Add(label, rule);
        }

        _globs = [.. rules.Where(rule => Glob.IsGlob(rule.Key)).OrderBy(rule => rule.Key, Utf8Order.Instance)];
    }

    /// <summary>Gets all rules, in no particular order.</summary>
    public IEnumerable<T> All => _exact.Values.Concat(_globs.Select(glob => glob.Value));

    /// <summary>Gets the rule that applies to a name, or null if no label matches.</summary>
    public T? Find(string name)
    {
        if (_exact.TryGetValue(name, out var exact))
        {
            return exact;
        }

        T? closest = null;
        var fewest = int.MaxValue;
        foreach (var (label, rule) in _globs)
        {
            if (Glob.Covered(label, name) > fewest || !StarGlob.Matches(label, name))
            {
                continue;
            }

            (closest, fewest) = (rule, Glob.Covered(label, name));
        }

        return closest;
    }

    public bool Any(Func<T, bool> holds) => All.Any(holds);
}

/// <summary>Matches the labels of policies, which can be patterns (<see cref="Model.StarGlob"/>).</summary>
internal static class Glob
{
    public static bool IsGlob(string label) => label.Contains('*');

    /// <summary>
    /// Gets the number of characters of a matching name that the stars stand for. The label with the lowest number is the closest one.
    /// </summary>
    public static int Covered(ReadOnlySpan<char> label, ReadOnlySpan<char> name) => name.Length - label.Length + label.Count('*');
}
