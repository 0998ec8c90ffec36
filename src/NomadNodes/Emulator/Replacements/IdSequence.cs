using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.State;

namespace NomadNodes.Emulator.Replacements;

/// <summary>
/// Keeps the generated IDs in step with the state. With a seed, the same calls on the same state give the same IDs, and never one that
/// exists.
/// </summary>
internal sealed class IdSequence(SeededRandom random, StateStore store, NodeAgentStates agents) : IStatefulService
{
    /// <summary>Begins the sequence of a start or a reset, which does not depend on any earlier state.</summary>
    public static void BeginForSeed(SeededRandom random, StateDocument seed)
    {
        random.BeginAt(seed.Index ?? 0);
        random.IsTaken = static _ => false;
        if (seed.Index is null)
        {
            // A new server generates its identity first. A reset keeps the identity, and must continue with the same IDs.
            _ = ClusterIdentity.Create(random.NewId);
        }

        random.IsTaken = Contains(IdsOf(seed));
    }

    /// <summary>Returns a generator that also avoids the IDs of a document.</summary>
    public Func<Guid> Beside(StateDocument document)
    {
        var isInDocument = Contains(IdsOf(document));
        return () => random.NewId(isInDocument);
    }

    /// <summary>Continues with the present state.</summary>
    public void Resume()
    {
        random.BeginAt(store.Current.Index);
        AvoidIdsOf(store.Current);
    }

    public void OnReplaced(Replacement replacement)
    {
        // For a start or a reset, BeginForSeed has already begun the sequence.
        if (replacement.Kind is ReplacementKind.Start or ReplacementKind.Reset)
        {
            AvoidIdsOf(replacement.State);
        }
        else
        {
            Resume();
        }
    }

    private static IEnumerable<string> IdsOf(StateDocument document) => (document.Nodes ?? [])
        .SelectMany(node => new[] { node.ID, node.SecretID })
        .Concat((document.Allocs ?? []).SelectMany(alloc => new[] { alloc.ID, alloc.EvalID }))
        .Concat((document.Evals ?? []).Select(eval => eval.ID))
        .Concat((document.Deployments ?? []).Select(deployment => deployment.ID))
        .Concat((document.ACL?.Tokens ?? []).SelectMany(token => new[] { token.AccessorID, token.SecretID }))
        .Concat((document.ACL?.Roles ?? []).Select(role => role.ID))
        .Concat((document.ACL?.BindingRules ?? []).Select(rule => rule.ID));

    // The set is built on first use, because only a seeded generator checks whether an ID is taken.
    private static Func<UuidKey, bool> Contains(IEnumerable<string> ids)
    {
        var keys = new Lazy<HashSet<UuidKey>>(() => [.. ids.Where(id => UuidKey.IsCanonical(id)).Select(UuidKey.Of)]);
        return id => keys.Value.Contains(id);
    }

    private static bool HasKey(Snapshot state, UuidKey id) =>
        state.Nodes.Find(id) is not null
        || state.Allocs.Find(id) is not null
        || state.Evals.Find(id) is not null
        || state.Deployments.Find(id) is not null
        || state.Acl.Tokens.Find(id) is not null;

    private void AvoidIdsOf(Snapshot replaced)
    {
        // These IDs are not keys of a table, so HasKey does not find them. They are copied, because the replaced state must not stay in
        // memory.
        string[] others = !random.IsSeeded ? [] :
        [
            .. Tables.RecordsOf(replaced.Nodes).Select(node => node.SecretID),
            .. agents.AbsentNodes.SelectMany(node => new[] { node.ID, node.SecretID }),
            .. Tables.RecordsOf(replaced.Acl.Tokens).Select(token => token.SecretID),
            .. Tables.RecordsOf(replaced.Acl.Roles).Select(role => role.ID),
            .. Tables.RecordsOf(replaced.Acl.BindingRules).Select(rule => rule.ID),
            .. Tables.RecordsOf(replaced.ScalingPolicies).Select(policy => policy.ID),
        ];
        var isOther = Contains(others);
        random.IsTaken = id => HasKey(store.Current, id) || isOther(id);
    }
}
