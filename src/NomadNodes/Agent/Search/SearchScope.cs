using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Agent;

/// <summary>The data that a search can access.</summary>
/// <param name="State">The state of the cluster.</param>
/// <param name="Namespace">The namespace, or <c>*</c> for all namespaces.</param>
/// <param name="Permissions">The permissions of the caller.</param>
internal sealed record SearchScope(Snapshot State, string Namespace, Permissions Permissions)
{
    /// <summary>Gets whether the search includes the objects of a namespace.</summary>
    public bool Has(string ns, NamespaceCapability capability) =>
        (Namespace == Permission.AllNamespaces || Namespace == ns) && Permissions.Allow(Permission.Namespace(ns, capability));
}
