using NomadNodes.Model;

namespace NomadNodes.Acl;

/// <summary>
/// The response to the write of a role, an auth method or a binding rule. Nomad: an unchanged object keeps its ModifyIndex, but the write
/// has a new index.
/// </summary>
/// <param name="Stored">The object after the write.</param>
/// <param name="Index">The index of the write.</param>
internal sealed record AclUpsert(IWireForm Stored, ulong Index) : IWireForm
{
    public void WriteTo(GoWriter w) => Stored.WriteTo(w);
}
