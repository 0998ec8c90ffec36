using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace NomadNodes.Model;

/// <summary>The capabilities of each type of block, with their bits.</summary>
internal static class Capabilities
{
    public static bool IsKnown(BlockKind kind, string name) => kind.Key switch
    {
        "namespace" => CapabilityNames<NamespaceCapability>.IsKnown(name),
        "node_pool" => CapabilityNames<NodePoolCapability>.IsKnown(name),
        "host_volume" => CapabilityNames<HostVolumeCapability>.IsKnown(name),
        "operator" => CapabilityNames<OperatorCapability>.IsKnown(name),
        "sentinel" => CapabilityNames<SentinelCapability>.IsKnown(name),
        _ => false,
    };

    public static bool IsVariables(string name) => CapabilityNames<VariableCapability>.IsKnown(name);

    public static ulong BitsOf(BlockKind kind, IReadOnlyList<string>? names) => kind.Key switch
    {
        _ when names is null => 0,
        "namespace" => CapabilityNames<NamespaceCapability>.BitsOf(names),
        "node_pool" => CapabilityNames<NodePoolCapability>.BitsOf(names),
        "host_volume" => CapabilityNames<HostVolumeCapability>.BitsOf(names),
        "operator" => CapabilityNames<OperatorCapability>.BitsOf(names),
        "sentinel" => CapabilityNames<SentinelCapability>.BitsOf(names),
        _ => 0,
    };

    public static ulong BitsOfVariables(IReadOnlyList<string>? names) =>
        names is null ? 0 : CapabilityNames<VariableCapability>.BitsOf(names);
}

/// <summary>Converts the names of capabilities in policies. For example, <c>read-job</c> is <c>ReadJob</c>.</summary>
internal static partial class CapabilityNames<TCapability>
    where TCapability : struct, Enum
{
    private static readonly FrozenDictionary<string, ulong> Bits = Enum.GetValues<TCapability>()
        .Where(capability => Convert.ToUInt64(capability, null) != 0)
        .ToFrozenDictionary(capability => NameOf(capability), capability => Convert.ToUInt64(capability, null), StringComparer.Ordinal);

    public static bool IsKnown(string name) => Bits.ContainsKey(name);

    /// <summary>Gets the combined bits of the capabilities. Unknown names are ignored.</summary>
    public static ulong BitsOf(IEnumerable<string> names)
    {
        var bits = 0ul;
        foreach (var name in names)
        {
            bits |= Bits.GetValueOrDefault(name);
        }

        return bits;
    }

    // Each capital letter begins a word, as in set-alloc-health-deployment.
    private static string NameOf(TCapability capability) => WordStart().Replace(capability.ToString(), "-$0").ToLowerInvariant();

    [GeneratedRegex("(?<!^)[A-Z]")]
    private static partial Regex WordStart();
}
