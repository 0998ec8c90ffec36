using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>The two layers of a client's metadata.</summary>
/// <param name="Static">The values in the configuration of the client.</param>
/// <param name="Dynamic">The values that were set at run time. Null hides the static value.</param>
internal sealed record ClientMetadata(IReadOnlyDictionary<string, string> Static, IReadOnlyDictionary<string, string?> Dynamic)
{
    /// <summary>Gets the effective values.</summary>
    public Dictionary<string, string> Merged
    {
        get
        {
            var merged = new Dictionary<string, string>(Static, StringComparer.Ordinal);
            foreach (var (key, value) in Dynamic)
            {
                if (value is null)
                {
                    merged.Remove(key);
                }
                else
                {
                    merged[key] = value;
                }
            }

            return merged;
        }
    }

    /// <summary>Gets the layers that a node stores.</summary>
    public static ClientMetadata Of(Node node)
    {
        var dynamic = node.DynamicMeta ?? [];
        var visible = node.Meta?.Where(pair => !dynamic.ContainsKey(pair.Key)) ?? [];
        var hidden = node.HiddenMeta?.Where(pair => dynamic.ContainsKey(pair.Key)) ?? [];
        return new ClientMetadata(visible.Concat(hidden).ToDictionary(StringComparer.Ordinal), dynamic);
    }

    /// <summary>Returns the node with the effective values, and with what <see cref="Of"/> needs to separate the layers again.</summary>
    public Node ApplyTo(Node node)
    {
        var hidden = Static.Where(pair => Dynamic.ContainsKey(pair.Key)).ToDictionary(StringComparer.Ordinal);
        return node with { Meta = Merged, DynamicMeta = new(Dynamic), HiddenMeta = hidden.Count == 0 ? null : hidden };
    }

    /// <summary>Gets whether the node has the values that were set at run time.</summary>
    public bool IsStoredIn(Node node) => node.DynamicMeta is { } stored
        && stored.Count == Dynamic.Count
        && Dynamic.All(pair => stored.TryGetValue(pair.Key, out var value) && value == pair.Value);

    /// <summary>
    /// Returns the layers after a restart with another configuration. Nomad: a null that no longer hides a value is forgotten.
    /// </summary>
    public ClientMetadata Reconfigured(IReadOnlyDictionary<string, string>? configured) =>
        new ClientMetadata(configured ?? new Dictionary<string, string>(), new Dictionary<string, string?>()).With(Dynamic);

    /// <summary>Nomad: null removes a value that was set at run time. The null is stored only if it hides a static value.</summary>
    public ClientMetadata With(IEnumerable<KeyValuePair<string, string?>> changes)
    {
        var changed = new Dictionary<string, string?>(Dynamic, StringComparer.Ordinal);
        foreach (var (key, value) in changes)
        {
            if (value is null && !Static.ContainsKey(key))
            {
                changed.Remove(key);
            }
            else
            {
                changed[key] = value;
            }
        }

        return this with { Dynamic = changed };
    }
}
