using System.Collections.Immutable;

namespace NomadNodes.Filtering.Tree;

/// <summary>Finds out whether an expression compares the value at a path of fields and keys.</summary>
internal static class ComparedValues
{
    public static bool Include(Expression expression, string[] path)
    {
        // Expressions can be nested too deeply for a recursion. Each name of a collection has the rest of the path from its element, or
        // null if that element does not contain the value.
        var pending = new Stack<(Expression, ImmutableDictionary<string, string[]?>)>();
        pending.Push((expression, ImmutableDictionary<string, string[]?>.Empty));
        while (pending.TryPop(out var next))
        {
            var (current, names) = next;
            switch (current)
            {
                case Match match when match.Operator.HasValue() && RestBelow(match.Selector, path, names) is []:
                    return true;
                case Not not:
                    pending.Push((not.Operand, names));
                    break;
                case Logical chain:
                    foreach (var operand in chain.Operands)
                    {
                        pending.Push((operand, names));
                    }

                    break;
                case Collection collection:
                    pending.Push((collection.Body, Bind(collection.Names, RestBelow(collection.Selector, path, names), names)));
                    break;
            }
        }

        return false;
    }

    /// <summary>Returns the rest of the path from what a selector selects, or null if that does not contain the value.</summary>
    private static string[]? RestBelow(Selector selector, string[] path, ImmutableDictionary<string, string[]?> names)
    {
        var isNamed = names.TryGetValue(selector.Parts[0], out var fromElement);
        var (start, parts) = isNamed ? (fromElement, selector.Parts[1..]) : (path, selector.Parts);
        return start?.Take(parts.Length).SequenceEqual(parts) == true ? start[parts.Length..] : null;
    }

    // The path leads only through maps, in which a single name stands for the key.
    private static ImmutableDictionary<string, string[]?> Bind(
        NameBinding binding, string[]? fromCollection, ImmutableDictionary<string, string[]?> outer)
    {
        var names = binding.Value is { } value ? outer.SetItem(value, fromCollection is [_, .. var rest] ? rest : null) : outer;
        return (binding.Single ?? binding.Index) is { } key ? names.SetItem(key, null) : names;
    }
}
