using NomadNodes.Testing.Control;

namespace NomadNodes.Testing.Records;

/// <summary>A node in the form that <c>GET /v1/node/:id</c> returns.</summary>
public sealed record NomadNode : NomadRecord
{
    /// <summary>Gets the ID, a UUID.</summary>
    public string ID { get; init; } = "";

    /// <summary>Gets the name.</summary>
    public string Name { get; init; } = "";

    /// <summary>Gets the datacenter.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>Gets the node pool.</summary>
    public string NodePool { get; init; } = "";

    /// <summary>Gets the node class, a free text that constraints of jobs can refer to, or an empty string.</summary>
    public string NodeClass { get; init; } = "";

    /// <summary>
    /// Gets the status: <c>initializing</c>, <c>ready</c>, <c>down</c> or <c>disconnected</c>. A node that was just added and has not
    /// joined yet has <c>booting</c>.
    /// </summary>
    public string Status { get; init; } = "";

    /// <summary>Gets the scheduling eligibility: <c>eligible</c> or <c>ineligible</c>.</summary>
    public string SchedulingEligibility { get; init; } = "";

    /// <summary>Gets whether a drain is in progress.</summary>
    public bool Drain { get; init; }

    /// <summary>Gets the settings of the drain in progress, or null if there is none.</summary>
    public NomadDrainStrategy? DrainStrategy { get; init; }

    /// <summary>Gets the last drain, or null if the node was never drained.</summary>
    public NomadLastDrain? LastDrain { get; init; }

    /// <summary>Gets the attributes of the machine that the client detected.</summary>
    public IReadOnlyDictionary<string, string> Attributes { get; init => field = value ?? Empty; } = Empty;

    /// <summary>Gets the metadata.</summary>
    public IReadOnlyDictionary<string, string> Meta { get; init => field = value ?? Empty; } = Empty;

    /// <summary>Gets the last ten events, oldest first.</summary>
    public IReadOnlyList<NomadNodeEvent> Events { get; init => field = value ?? []; } = [];

    /// <summary>Gets the index of the write that created the node.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>Gets the index of the last write that changed the node.</summary>
    public ulong ModifyIndex { get; init; }

    private static Dictionary<string, string> Empty { get; } = [];

    /// <summary>Returns the name and the status in one short line.</summary>
    public override string ToString() => ShortText.OfNode(ID, Name, Status, SchedulingEligibility, Drain, LastDrain);
}
