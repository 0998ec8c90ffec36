namespace NomadNodes.Model;

/// <summary>
/// The node pools that the jobs of a namespace may use. This is an Enterprise feature. See
/// https://developer.hashicorp.com/nomad/docs/other-specifications/namespace.
/// </summary>
[NomadRecord("structs.NamespaceNodePoolConfiguration")]
[RequestType("structs.NamespaceNodePoolConfiguration")]
internal sealed partial record NamespaceNodePoolConfiguration
{
    /// <summary>Gets the node pool of jobs that do not name one.</summary>
    public string Default { get; init => field = string.IsNullOrEmpty(value) ? NodePool.Default : value; } = NodePool.Default;

    /// <summary>Gets the patterns of the pools that jobs may use besides the default. Null allows all pools.</summary>
    public IReadOnlyList<string>? Allowed { get; init; }

    /// <summary>Gets the patterns of the pools that jobs must not use.</summary>
    public IReadOnlyList<string>? Denied { get; init; }

    internal bool Allows(string pool) => Allowed is null ? !Matches(Denied, pool) : pool == Default || Matches(Allowed, pool);

    private static bool Matches(IReadOnlyList<string>? patterns, string pool) =>
        patterns?.Any(pattern => StarGlob.Matches(pattern, pool)) == true;
}
