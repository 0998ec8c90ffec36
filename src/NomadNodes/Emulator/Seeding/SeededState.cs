using NomadNodes.Model;
using NomadNodes.NodePools;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.State;
using NomadNodes.Variables;

namespace NomadNodes.Emulator.Seeding;

/// <summary>
/// Creates a state from a seed, in the same way as on an empty server: the node pools are written, the nodes register, and then the jobs.
/// </summary>
internal static class SeededState
{
    /// <param name="seed">The seed.</param>
    /// <param name="previous">The state to replace. The server keeps its identity.</param>
    /// <param name="clock">The time of the writes.</param>
    /// <param name="newId">The source of IDs and secrets that the seed leaves out.</param>
    /// <param name="settings">The settings of the server.</param>
    /// <param name="scheduler">The scheduler configuration for a seed that has none, or null for Nomad's default.</param>
    public static Snapshot Create(
        StateDocument seed,
        Snapshot previous,
        TimeProvider clock,
        Func<Guid> newId,
        ServerSettings settings,
        OperatorSchedulerConfiguration? scheduler = null)
    {
        if (seed.Index is not null)
        {
            return Restore(seed, FreshState.Create(previous.Identity), newId, settings);
        }

        var write = new WriteTransaction(FreshState.Create(previous.Identity, SchedulerOf(seed) ?? scheduler), clock);
        write.Begin();
        foreach (var pool in (seed.NodePools ?? []).Where(pool => !pool.IsBuiltIn))
        {
            Put(write, pool);
        }

        var nodes = seed.Nodes ?? [];
        foreach (var at in RequestedNode.OldestFirst(nodes))
        {
            NodeRegistration.RegisterDescribed(
                write,
                RequestedNode.Complete(write, nodes[at], newId, IsFilled(seed, at), settings));
        }

        foreach (var node in FleetOf(seed.Fleet, newId, settings))
        {
            NodeRegistration.Register(write, node);
        }

        foreach (var ns in seed.Namespaces ?? [])
        {
            Put(write, ns);
        }

        if (seed.ACL is { } acl)
        {
            SeededAcl.Put(write, acl, newId);
        }

        foreach (var variable in seed.Variables ?? [])
        {
            var index = write.NextIndex();
            write.Variables.Put(VariableWriteService.Stored(write, WithNamespace(variable), known: null, index), index);
        }

        new SeededJobs(write, seed, newId).Put(settings.Simulation.MaxKillTimeout);
        return write.ToSnapshot();
    }

    /// <summary>Creates the state of an export. Only missing secrets and nodes that a user has edited are completed.</summary>
    /// <param name="known">The state whose secrets are kept where the document has none.</param>
    public static Snapshot Restore(StateDocument exported, Snapshot known, Func<Guid> newId, ServerSettings settings)
    {
        var nodes = exported.Nodes?.Select(DocumentSizes.WithTotalOfProcessors).Select((node, at) => IsFilled(exported, at)
            ? NodeCanonical.Registered(NodeFiller.Fill(node, settings))
            : node);
        return ExportedState.ToSnapshot(ExportedStateSecrets.Complete(exported with { Nodes = nodes?.ToList() }, known, newId));
    }

    /// <summary>Adds the default namespace, which the variables of a seed can leave out.</summary>
    public static Variable WithNamespace(Variable variable) =>
        variable.Namespace.Length > 0 ? variable : variable with { Namespace = Namespace.Default };

    public static Node TemplateOf(SeedFleet fleet)
    {
        var template = fleet.Template ?? new Node();
        return fleet.NodePool.Length == 0 ? template : template with { NodePool = fleet.NodePool };
    }

    private static bool IsFilled(StateDocument document, int position) => document.Fills?[position] ?? document.Fill is true;

    private static IEnumerable<Node> FleetOf(SeedFleet? fleet, Func<Guid> newId, ServerSettings settings)
    {
        if (fleet is null)
        {
            return [];
        }

        var template = TemplateOf(fleet);
        return Enumerable.Range(1, fleet.Count)
            .Select(number => FleetNames.Create(number, template, newId, settings));
    }

    private static OperatorSchedulerConfiguration? SchedulerOf(StateDocument seed) =>
        seed.SchedulerConfiguration is { SchedulerAlgorithm: "" } sent
            ? sent with { SchedulerAlgorithm = OperatorSchedulerConfiguration.Binpack }
            : seed.SchedulerConfiguration;

    private static void Put(WriteTransaction write, Namespace ns)
    {
        var index = write.NextIndex();
        var known = write.Namespaces.Find(new TextKey(ns.Name));
        write.Namespaces.Put((ns with { CreateIndex = known?.CreateIndex ?? index, ModifyIndex = index }).WithHash(), index);
    }

    private static void Put(WriteTransaction write, NodePool pool)
    {
        var ttl = pool.NodeIdentityTTL == 0 ? NodePool.DefaultIdentityTTL : pool.NodeIdentityTTL;
        NodePoolWriteService.Put(write, pool with { NodeIdentityTTL = ttl }, write.NextIndex());
    }
}
