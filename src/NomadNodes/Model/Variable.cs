namespace NomadNodes.Model;

/// <summary>A variable, which contains items. Nomad: its path is unique in its namespace, which does not have to exist.</summary>
[NomadRecord("structs.VariableEncrypted")]
[RequestType("structs.VariableDecrypted")]
internal sealed partial record Variable
{
    private const string Metadata = "structs.VariableMetadata";

    [EmbeddedIn(Metadata)] public string Namespace { get; init => field = value ?? ""; } = "";

    /// <summary>Nomad: the path in the URL replaces the one in the body of a request.</summary>
    [EmbeddedIn(Metadata), IgnoredInRequest] public string Path { get; init => field = value ?? ""; } = "";

    [JsonOnly] internal static AnyValue? Lock => null;

    [EmbeddedIn(Metadata), IgnoredInRequest] public ulong CreateIndex { get; init; }

    /// <summary>Gets the time in Unix nanoseconds, like <see cref="ModifyTime"/>.</summary>
    [EmbeddedIn(Metadata), GoType("int64"), IgnoredInRequest] public long CreateTime { get; init; }

    [EmbeddedIn(Metadata), IgnoredInRequest] public ulong ModifyIndex { get; init; }

    [EmbeddedIn(Metadata), GoType("int64"), IgnoredInRequest] public long ModifyTime { get; init; }

    /// <summary>Gets the secret items, or null if they are left out. Nomad: they are encrypted, so filters cannot use them.</summary>
    [NotInFilters] public IReadOnlyDictionary<string, string>? Items { get; init; }

    internal static void WriteStub(GoWriter w, Variable variable) => new VariableStub(variable).WriteTo(w);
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
