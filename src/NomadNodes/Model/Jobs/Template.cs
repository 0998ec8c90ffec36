namespace NomadNodes.Model;

/// <summary>A file that the client renders for a task.</summary>
[RequestType("api.Template")]
[NomadRecord("structs.Template")]
internal sealed partial record Template
{
    public string SourcePath { get; init => field = value ?? ""; } = "";

    public string DestPath { get; init => field = value ?? ""; } = "";

    public string EmbeddedTmpl { get; init => field = value ?? ""; } = "";

    [OptionalInRequest] public string ChangeMode { get; init => field = value ?? ""; } = "";

    [OptionalInRequest] public string ChangeSignal { get; init => field = value ?? ""; } = "";

    public ChangeScript? ChangeScript { get; init; }

    public bool Once { get; init; }

    /// <summary>The value is in nanoseconds.</summary>
    [OptionalInRequest][GoType("time.Duration")] public long Splay { get; init; }

    public string Perms { get; init => field = value ?? ""; } = "";

    [OptionalInRequest] public long? Uid { get; init; }

    [OptionalInRequest] public long? Gid { get; init; }

    public string LeftDelim { get; init => field = value ?? ""; } = "";

    public string RightDelim { get; init => field = value ?? ""; } = "";

    public bool Envvars { get; init; }

    /// <summary>The value is in nanoseconds.</summary>
    [GoType("time.Duration")] public long VaultGrace { get; init; }

    public WaitConfig? Wait { get; init; }

    public bool ErrMissingKey { get; init; }
}

/// <summary>The script that a task runs after a template has changed.</summary>
[RequestType("api.ChangeScript")]
[NomadRecord("structs.ChangeScript")]
internal sealed partial record ChangeScript
{
    public string Command { get; init => field = value ?? ""; } = "";

    public IReadOnlyList<string>? Args { get; init; }

    /// <summary>The value is in nanoseconds.</summary>
    [OptionalInRequest][GoType("time.Duration")] public long Timeout { get; init; }

    public bool FailOnError { get; init; }

    public bool RunOnFirstRender { get; init; }
}

/// <summary>The time for which the client waits for more changes before it renders a template.</summary>
[RequestType("api.WaitConfig")]
[NomadRecord("structs.WaitConfig")]
internal sealed partial record WaitConfig
{
    /// <summary>The value is in nanoseconds.</summary>
    [OptionalInRequest][GoType("time.Duration")] public long? Min { get; init; }

    /// <summary>The value is in nanoseconds.</summary>
    [OptionalInRequest][GoType("time.Duration")] public long? Max { get; init; }
}
