namespace NomadNodes.Model;

/// <summary>The emulated versions of Nomad, oldest first. The numbers are never stored, so a version can be inserted.</summary>
internal enum ApiVersion : byte
{
    V1_6,
    V1_7,
    V1_9,
    V1_11,
    V2_0,

    /// <summary>The newest version. It changes, so rules and attributes name a version by its number.</summary>
    Default = V2_0,
}

/// <summary>The versions for which one of <see cref="VersionRules"/> holds, including the first and the last.</summary>
internal readonly record struct VersionRange(ApiVersion First, ApiVersion Last)
{
    private const ApiVersion Oldest = 0;

    public static VersionRange UpTo(ApiVersion last) => new(Oldest, last);

    public static VersionRange Between(ApiVersion first, ApiVersion last) => new(first, last);

    public static VersionRange Only(ApiVersion version) => new(version, version);
}
