using System.Diagnostics.CodeAnalysis;
using System.Text;

namespace NomadNodes.Model;

[NomadRecord("structs.NodePool")]
[RequestType("struct { NodeIdentityTTL interface {}; *structs.Alias }")]
internal sealed partial record NodePool
{
    /// <summary>The node pool that contains every node.</summary>
    internal const string All = "all";

    /// <summary>The node pool of nodes that do not name one.</summary>
    internal const string Default = "default";

    /// <summary>The default TTL of 24 hours in nanoseconds.</summary>
    internal const long DefaultIdentityTTL = 24 * GoDuration.Hour;

    public string Name { get; init => field = value ?? ""; } = "";

    public string Description { get; init => field = value ?? ""; } = "";

    public IReadOnlyDictionary<string, string>? Meta { get; init; }

    public NodePoolSchedulerConfiguration? SchedulerConfiguration { get; init; }

    /// <summary>The value is in nanoseconds.</summary>
    [Since(ApiVersion.V1_11), GoType("time.Duration")] public long NodeIdentityTTL { get; init; }

    /// <summary>
    /// Gets the hash that <see cref="NodePoolHash"/> calculates. It is null for node pools that the server has created itself.
    /// </summary>
    [IgnoredInRequest] public byte[]? Hash { get; init; }

    [IgnoredInRequest] public ulong CreateIndex { get; init; }

    [IgnoredInRequest] public ulong ModifyIndex { get; init; }

    /// <summary>Gets the built-in node pools, which a server creates at index 1.</summary>
    internal static IReadOnlyList<NodePool> BuiltIn { get; } =
    [
        Made(All, "Node pool with all nodes in the cluster.", 1),
        Made(Default, "Default node pool.", 1),
    ];

    internal bool IsBuiltIn => Name is All or Default;

    /// <summary>Creates the node pool for the registration of a node whose pool does not exist, at the index of that write.</summary>
    internal static NodePool ForNode(string name, ulong index) => Made(name, "", index);

    private static NodePool Made(string name, string description, ulong index) => new()
    {
        Name = name,
        Description = description,
        NodeIdentityTTL = DefaultIdentityTTL,
        CreateIndex = index,
        ModifyIndex = index,
    };
}

/// <summary>
/// Nomad: the hash is BLAKE2b-256 of the name, the description, the text of the TTL (<c>24h0m0s</c>), the values of the scheduler
/// configuration if there is one, and each key and value of the metadata. The keys are sorted by their bytes, and there are no separators.
/// </summary>
internal static class NodePoolHash
{
    internal static byte[] Compute(NodePool pool, bool withTtl = true)
    {
        var text = new StringBuilder(pool.Name).Append(pool.Description).Append(withTtl ? GoDuration.Format(pool.NodeIdentityTTL) : "");
        if (pool.SchedulerConfiguration is { } configuration)
        {
            Append(text, configuration);
        }

        HashedMeta.Append(text, pool.Meta);
        return Blake2b.Hash256(Encoding.UTF8.GetBytes(text.ToString()));
    }

    private static void Append(StringBuilder text, NodePoolSchedulerConfiguration configuration)
    {
        text.Append(configuration.SchedulerAlgorithm);
        if (configuration.MemoryOversubscriptionEnabled is { } enabled)
        {
            text.Append(enabled ? "memory_oversubscription_enabled" : "memory_oversubscription_disabled");
        }
    }
}

/// <summary>Nomad: the name of a node pool has 1 to 128 characters, which are ASCII letters, digits, hyphens and underscores.</summary>
internal static class NodePoolName
{
    public const string Pattern = "^[a-zA-Z0-9-_]{1,128}$";

    private const int MaxLength = 128;

    public static bool IsValid(string name) =>
        name.Length is > 0 and <= MaxLength && name.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_');
}

/// <summary>The scheduler configuration for the jobs of a node pool. This is an Enterprise feature.</summary>
[NomadRecord("structs.NodePoolSchedulerConfiguration", AlphabeticalJson = true)]
[RequestType("structs.NodePoolSchedulerConfiguration")]
internal sealed partial record NodePoolSchedulerConfiguration
{
    /// <summary>Gets the algorithm: <c>binpack</c>, <c>spread</c> or an empty string.</summary>
    [GoType("structs.SchedulerAlgorithm")] public string SchedulerAlgorithm { get; init => field = value ?? ""; } = "";

    [OptionalInRequest] public bool? MemoryOversubscriptionEnabled { get; init; }
}

/// <summary>The body of a request to create or replace a node pool.</summary>
internal sealed partial class NodePoolRequest
{
    private static GoObject<NodePoolRequest>? _formWithoutTtl;

    /// <summary>Nomad: versions without a TTL read the body into the pool itself, which the texts of type errors show.</summary>
    public static GoObject<NodePoolRequest> FormIn(ApiVersion version) =>
        version.Has(VersionRules.PoolsIgnoreIdentityTtl) ? _formWithoutTtl ??= Form.OnlyEmbedded("structs.NodePool") : Form;

    /// <summary>
    /// Converts the TTL. Nomad: a number is a number of nanoseconds, and its fraction is ignored. A text is a Go duration, which is parsed
    /// after the rest of the body was validated. An empty text and all other values are 0, which stands for the default of 24 hours.
    /// </summary>
    /// <param name="nanoseconds">The TTL, which can be negative.</param>
    /// <param name="text">The duration to parse if the method returns false.</param>
    public bool TryGetTtl(out long nanoseconds, [NotNullWhen(false)] out string? text)
    {
        text = NodeIdentityTTL is string { Length: > 0 } duration ? duration : null;
        nanoseconds = NodeIdentityTTL is double number ? Truncate(number) : 0;
        return text is null;
    }

    // Go on amd64: a number that does not fit in an int64 becomes the minimum.
    private static long Truncate(double number) => number is >= long.MinValue and < 9223372036854775808.0 ? (long)number : long.MinValue;
}
