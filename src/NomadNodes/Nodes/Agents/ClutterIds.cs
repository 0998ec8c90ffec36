namespace NomadNodes.Nodes;

/// <summary>The IDs of the nodes that clutter adds to a pool. Their form identifies these nodes in every state.</summary>
internal static class ClutterIds
{
    private const string Mark = "-c1a7-8e12-8c1a-";
    private const int MarkStart = 8;

    /// <summary>Gets an ID that sorts before or after the usual ones. Each has its own short form, which the nomad command shows.</summary>
    public static string Of(uint number, bool sortsFirst)
    {
        var head = $"{(sortsFirst ? number : uint.MaxValue - number):x8}{Mark}";
        return head + HashedId.Of(head).ToString()[head.Length..];
    }

    public static bool Contains(string id) => id.AsSpan(MarkStart).StartsWith(Mark);
}
