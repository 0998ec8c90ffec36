using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>
/// The members of a block that is stored as an <see cref="AnyValue"/>. Some tools leave out what is empty and others write it out; both
/// must give the same job.
/// </summary>
/// <param name="members">
/// Each name with its default. A <see cref="BlockDefaults"/> in place of the default describes an inner block, or each block of a list.
/// </param>
internal sealed class BlockDefaults(params (string Name, object? Default)[] members)
{
    // Blocks in lists, such as the listeners of a gateway, lose their empty members. Maps can be data of the user, and stay.
    private static readonly BlockDefaults Unlisted = new();

    /// <summary>Gets whether an inner block that was left out is stored with its defaults, instead of null.</summary>
    public bool IsImplied { get; init; }

    public AnyValue? Of(Dictionary<string, object?>? sent) =>
        OpaqueValues.OfTyped(sent) is { } block ? new AnyValue(Fill(block.Value)) : null;

    /// <summary>Converts a block whose presence matters. If it was sent without members, it gets its defaults.</summary>
    public AnyValue? OfEvenIfEmpty(Dictionary<string, object?>? sent) => sent is { Count: 0 } ? new AnyValue(FillBlock([])) : Of(sent);

    private object? Fill(object? sent) => sent switch
    {
        null when IsImplied => FillBlock([]),
        Dictionary<string, object?> block => FillBlock(block),
        List<object?> list => list.Count == 0 ? null : list.ConvertAll(Fill),
        _ => sent,
    };

    private Dictionary<string, object?> FillBlock(Dictionary<string, object?> sent)
    {
        var filled = new Dictionary<string, object?>(StringComparer.OrdinalIgnoreCase);
        foreach (var (name, otherwise) in members)
        {
            var value = sent.FirstOrDefault(member => member.Key.Equals(name, StringComparison.OrdinalIgnoreCase)).Value;
            filled[name] = otherwise is BlockDefaults inner ? inner.Fill(value) : IsEmpty(value) ? otherwise : value;
        }

        // Members that are not listed are kept if they say something.
        foreach (var (name, value) in sent.Where(member => !IsEmpty(member.Value) && member.Value is not (false or 0L)))
        {
            filled.TryAdd(name, value is List<object?> blocks ? Unlisted.Fill(blocks) : value);
        }

        return filled;
    }

    private static bool IsEmpty(object? value) =>
        value is null or "" or List<object?> { Count: 0 } or Dictionary<string, object?> { Count: 0 };
}
