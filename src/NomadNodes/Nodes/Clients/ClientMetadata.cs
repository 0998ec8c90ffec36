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

    /// <summary>Gets the layers that a node stores, including a change that waits.</summary>
    public static ClientMetadata Of(Node node)
    {
        var stored = node.DynamicMeta ?? [];
        var visible = node.Meta?.Where(pair => !stored.ContainsKey(pair.Key)) ?? [];
        var hidden = node.HiddenMeta?.Where(pair => stored.ContainsKey(pair.Key)) ?? [];
        var configured = visible.Concat(hidden).ToDictionary(StringComparer.Ordinal);
        var dynamic = stored.Where(pair => pair.Value is not null || !IsBeingRemoved(pair.Key));
        return new ClientMetadata(configured, dynamic.ToDictionary(StringComparer.Ordinal));

        bool IsBeingRemoved(string key) => !configured.ContainsKey(key) && node.Meta?.ContainsKey(key) == true;
    }

    /// <summary>Gets whether the node stores a change that its client has not sent yet.</summary>
    public static bool WaitsIn(Node node) => WaitingKeysOf(node).Any();

    public static IEnumerable<string> WaitingKeysOf(Node node) =>
        node.DynamicMeta?.Where(pair => node.Meta?.GetValueOrDefault(pair.Key) != pair.Value).Select(pair => pair.Key) ?? [];

    /// <summary>Returns the node with layers that agree with its Meta, which a user may have edited.</summary>
    public static Node FollowMeta(Node node)
    {
        if (!WaitsIn(node))
        {
            return node;
        }

        var edits = WaitingKeysOf(node).Select(key => KeyValuePair.Create(key, node.Meta?.GetValueOrDefault(key)));
        return Of(node).With(edits).KeepIn(node);
    }

    /// <summary>Returns the node with the effective values, and with the layers.</summary>
    public Node ApplyTo(Node node) => KeepIn(node with { Meta = Merged });

    /// <summary>Returns the node with the effective values of some keys, and with the layers. The other keys wait.</summary>
    public Node ApplyTo(Node node, IEnumerable<string> keys)
    {
        var sent = keys.ToHashSet(StringComparer.Ordinal);
        var others = node.Meta?.Where(pair => !sent.Contains(pair.Key)) ?? [];
        var meta = others.Concat(Merged.Where(pair => sent.Contains(pair.Key)));
        return KeepIn(node with { Meta = meta.ToDictionary(StringComparer.Ordinal) });
    }

    /// <summary>Returns the node with the values that it shows, and with what <see cref="Of"/> needs to find the layers again.</summary>
    public Node KeepIn(Node node)
    {
        var dynamic = new Dictionary<string, string?>(Dynamic, StringComparer.Ordinal);
        // Without this mark, a value whose removal waits would look like one of the configuration.
        foreach (var key in node.Meta?.Keys.Where(key => !Static.ContainsKey(key)) ?? [])
        {
            dynamic.TryAdd(key, null);
        }

        var hidden = Static.Where(pair => Dynamic.ContainsKey(pair.Key)).ToDictionary(StringComparer.Ordinal);
        return node with { DynamicMeta = dynamic, HiddenMeta = hidden.Count == 0 ? null : hidden };
    }

    /// <summary>Gets whether the node shows the values that were set at run time.</summary>
    public bool IsSentTo(Node node) => node.DynamicMeta is { } stored
        && !WaitsIn(node)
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
