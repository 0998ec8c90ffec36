namespace NomadNodes.Hcl;

/// <summary>A value in HCL.</summary>
internal abstract record HclNode
{
    public abstract HclPosition Position { get; }

    /// <summary>Gets the name of the Go type in error texts.</summary>
    public abstract string GoType { get; }
}

/// <summary>A number, a string or a boolean.</summary>
internal sealed record HclLiteral(HclToken Token) : HclNode
{
    public override HclPosition Position => Token.Position;

    public override string GoType => "*ast.LiteralType";
}

internal sealed record HclList(HclPosition Start, IReadOnlyList<HclNode> Items) : HclNode
{
    public override HclPosition Position => Start;

    public override string GoType => "*ast.ListType";
}

/// <summary>The items between braces.</summary>
internal sealed record HclObject(HclPosition Start, IReadOnlyList<HclItem> Items) : HclNode
{
    public override HclPosition Position => Start;

    public override string GoType => "*ast.ObjectType";
}

/// <summary>An item with its keys and value, such as <c>a = 1</c> or <c>a "b" { … }</c>.</summary>
/// <param name="Keys">The name, followed by the labels.</param>
internal sealed record HclItem(IReadOnlyList<HclToken> Keys, HclNode Value) : HclNode
{
    public override HclPosition Position => Keys.Count > 0 ? Keys[0].Position : Value.Position;

    public override string GoType => "*ast.ObjectItem";
}

/// <summary>Finds items by name.</summary>
internal static class HclItems
{
    /// <summary>
    /// Gets the items with a name. Letter case is ignored. The name is removed from their keys, so that only the labels remain.
    /// </summary>
    public static IReadOnlyList<HclItem> Named(IReadOnlyList<HclItem> items, string name) =>
    [
        .. items
            .Where(item => item.Keys[0].Value.Equals(name, StringComparison.OrdinalIgnoreCase))
            .Select(item => item with { Keys = [.. item.Keys.Skip(1)] }),
    ];
}
