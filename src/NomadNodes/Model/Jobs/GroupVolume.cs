namespace NomadNodes.Model;

/// <summary>A volume that a group asks for.</summary>
[RequestType("api.VolumeRequest")]
[NomadRecord("structs.VolumeRequest")]
internal sealed partial record GroupVolume
{
    internal const string Host = "host";
    internal const string Csi = "csi";

    public string Name { get; init => field = value ?? ""; } = "";

    public string Type { get; init => field = value ?? ""; } = "";

    public string Source { get; init => field = value ?? ""; } = "";

    public bool ReadOnly { get; init; }

    public bool Sticky { get; init; }

    public string AccessMode { get; init => field = value ?? ""; } = "";

    public string AttachmentMode { get; init => field = value ?? ""; } = "";

    [GoType("structs.CSIMountOptions")] public AnyValue? MountOptions { get; init; }

    /// <summary>Gets whether each allocation has a separate volume, such as <c>source[0]</c>.</summary>
    public bool PerAlloc { get; init; }
}

/// <summary>The mount of a group's volume in a task.</summary>
[RequestType("api.VolumeMount")]
[NomadRecord("structs.VolumeMount")]
internal sealed partial record VolumeMount
{
    [OptionalInRequest] public string Volume { get; init => field = value ?? ""; } = "";

    public string Destination { get; init => field = value ?? ""; } = "";

    public bool ReadOnly { get; init; }

    public string PropagationMode { get; init => field = value ?? ""; } = "";

    public string SELinuxLabel { get; init => field = value ?? ""; } = "";
}
