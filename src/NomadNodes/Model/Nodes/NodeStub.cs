namespace NomadNodes.Model;

/// <summary>A node in lists.</summary>
[NomadStub]
internal readonly partial struct NodeStub(Node node, NodeListFields fields)
{
    private const string OSName = "os.name";
    private const string NomadVersion = "nomad.version";

    public ReadOnlySpan<char> Address => HostPort.Host(node.HTTPAddr);

    public string ID => node.ID;

    public KeyValuePair<string, string>? Attributes => (fields & NodeListFields.OS) != 0 ? new(OSName, Attribute(OSName)) : null;

    public string Datacenter => node.Datacenter;

    public string Name => node.Name;

    public string NodePool => node.NodePool;

    public string NodeClass => node.NodeClass;

    public string Version => Attribute(NomadVersion);

    public bool Drain => node.DrainStrategy is not null;

    public string SchedulingEligibility => node.SchedulingEligibility;

    public string Status => node.Status;

    public string StatusDescription => node.StatusDescription;

    public IReadOnlyDictionary<string, DriverInfo>? Drivers => node.Drivers;

    public IReadOnlyDictionary<string, HostVolume>? HostVolumes => node.HostVolumes;

    public NodeResources? NodeResources => (fields & NodeListFields.Resources) != 0 ? node.NodeResources : null;

    public NodeReservedResources? ReservedResources => (fields & NodeListFields.Resources) != 0 ? node.ReservedResources : null;

    public DrainMetadata? LastDrain => node.LastDrain;

    public ulong CreateIndex => node.CreateIndex;

    public ulong ModifyIndex => node.ModifyIndex;

    internal static void Write(GoWriter w, Node node, NodeListFields fields) => new NodeStub(node, fields).WriteTo(w);

    private string Attribute(string key) => node.Attributes is not null && node.Attributes.TryGetValue(key, out var value) ? value : "";
}

/// <summary>The members of the node list that are included only on request.</summary>
[Flags]
internal enum NodeListFields
{
    None = 0,

    /// <summary>The members NodeResources and ReservedResources.</summary>
    Resources = 1,

    /// <summary>The member Attributes with the single key <c>os.name</c>.</summary>
    OS = 2,
}

/// <summary>Splits <c>host:port</c> by Go's rules.</summary>
internal static class HostPort
{
    /// <summary>
    /// Gets the host without the brackets of an IPv6 address. Nomad: the result is an empty string if the text is not valid.
    /// </summary>
    internal static ReadOnlySpan<char> Host(ReadOnlySpan<char> address)
    {
        var colon = address.LastIndexOf(':');
        if (colon < 0)
        {
            return "";
        }

        return address[0] == '[' ? Bracketed(address, colon) : Bare(address, colon);
    }

    private static ReadOnlySpan<char> Bracketed(ReadOnlySpan<char> address, int colon)
    {
        var end = address.IndexOf(']');
        // There must be one '[' at the start and one ']' before the last colon, and the port cannot contain them.
        var wellFormed = end >= 0 && end + 1 == colon && address.LastIndexOf('[') == 0 && address.LastIndexOf(']') == end;
        return wellFormed ? address[1..end] : "";
    }

    private static ReadOnlySpan<char> Bare(ReadOnlySpan<char> address, int colon)
        => address[..colon].Contains(':') || address.ContainsAny('[', ']') ? "" : address[..colon];
}
