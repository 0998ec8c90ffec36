namespace NomadNodes.Model;

/// <summary>Marks a member that older versions do not have in responses and filters. The stored form always has it.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class SinceAttribute(ApiVersion first) : Attribute
{
    public ApiVersion First { get; } = first;
}

/// <summary>Marks a member that newer versions do not have in responses and filters. The stored form always has it.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class UntilAttribute(ApiVersion last) : Attribute
{
    public ApiVersion Last { get; } = last;
}

internal static class ApiVersionQueries
{
    /// <summary>Gets whether one of <see cref="VersionRules"/> holds for the version.</summary>
    public static bool Has(this ApiVersion version, VersionRange rule) => version >= rule.First && version <= rule.Last;

    /// <summary>Evaluates <see cref="SinceAttribute"/> in generated code.</summary>
    public static bool IsSince(this ApiVersion version, ApiVersion first) => version >= first;

    /// <summary>Evaluates <see cref="UntilAttribute"/> in generated code.</summary>
    public static bool IsUntil(this ApiVersion version, ApiVersion last) => version <= last;
}
