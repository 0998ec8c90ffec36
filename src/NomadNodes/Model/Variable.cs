namespace NomadNodes.Model;

/// <summary>A variable, which contains items. Nomad: its path is unique in its namespace, which does not have to exist.</summary>
internal sealed record Variable : IWireForm
{
    public string Namespace { get; init => field = value ?? ""; } = "";

    public string Path { get; init => field = value ?? ""; } = "";

    public ulong CreateIndex { get; init; }

    /// <summary>Gets the time in Unix nanoseconds, like <see cref="ModifyTime"/>.</summary>
    public long CreateTime { get; init; }

    public ulong ModifyIndex { get; init; }

    public long ModifyTime { get; init; }

    /// <summary>Gets the secret items, or null if they are left out.</summary>
    public IReadOnlyDictionary<string, string>? Items { get; init; }

    public void WriteTo(GoWriter w)
    {
        w.BeginObject();
        WriteMetadata(w);
        w.Map("Items"u8, Items);
        w.EndObject();
    }

    internal static void WriteStub(GoWriter w, Variable variable) => new VariableStub(variable).WriteTo(w);

    private void WriteMetadata(GoWriter w)
    {
        w.Member("Namespace"u8, Namespace);
        w.Member("Path"u8, Path);
        w.MemberOrNull("Lock"u8, null);
        w.Member("CreateIndex"u8, CreateIndex);
        w.Member("CreateTime"u8, CreateTime);
        w.Member("ModifyIndex"u8, ModifyIndex);
        w.Member("ModifyTime"u8, ModifyTime);
    }
}

/// <summary>A variable in lists, without its items.</summary>
[NomadStub]
internal readonly partial struct VariableStub(Variable variable)
{
    public string Namespace => variable.Namespace;

    public string Path => variable.Path;

    public static AnyValue? Lock => null;

    public ulong CreateIndex => variable.CreateIndex;

    public long CreateTime => variable.CreateTime;

    public ulong ModifyIndex => variable.ModifyIndex;

    public long ModifyTime => variable.ModifyTime;
}
