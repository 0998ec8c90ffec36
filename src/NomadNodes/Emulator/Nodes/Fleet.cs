using System.Globalization;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Scheduling;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>Changes the number of nodes in a generated fleet.</summary>
internal sealed class Fleet(StateStore store, NodeEvaluations evaluations, SeededRandom random, CurrentMode mode)
{
    /// <summary>The maximum number of nodes.</summary>
    public const int MaxNodes = 100_000;

    /// <summary>
    /// Adds the missing nodes in one write, each at a separate index, or removes the nodes with the highest numbers at one index. Existing
    /// nodes of the fleet and all other nodes do not change.
    /// </summary>
    public async Task<Outcome<FleetChange>> ScaleAsync(FleetPlan plan)
    {
        var existing = NumbersOf(store.Current);
        var newNodes = Enumerable.Range(1, plan.Count)
            .Where(number => !existing.Contains(number))
            .Select(number => Create(plan, number, random.NewId()))
            .ToList();
        var surplus = existing.Where(number => number > plan.Count).Order().Select(FleetNames.IdOf).ToList();
        return await store.WriteAsync(write => Change(write, plan.Count, newNodes, surplus));
    }

    private static HashSet<int> NumbersOf(Snapshot snapshot)
    {
        var numbers = new HashSet<int>();
        foreach (var (key, row) in snapshot.Nodes.Rows)
        {
            if (FleetNames.NumberOf(key, row.Record) is var number and > 0)
            {
                numbers.Add(number);
            }
        }

        return numbers;
    }

    private Outcome<FleetChange> Change(WriteTransaction write, int count, List<PreparedNode> newNodes, List<UuidKey> surplus)
    {
        var added = 0;
        foreach (var prepared in newNodes)
        {
            // Another request has added the node in the meantime.
            if (write.Nodes.Find(prepared.Key) is not null)
            {
                continue;
            }

            if (NodeRegistration.Check(write, prepared.Node) is { } error)
            {
                write.Rollback();
                return error;
            }

            if (NodeRegistration.Register(write, prepared) is { } toEvaluate)
            {
                evaluations.Create(write, toEvaluate, toEvaluate.ModifyIndex);
            }

            added++;
        }

        var removed = Remove(write, surplus);
        return new FleetChange(write.Index, count, added, removed);
    }

    // Nomad: nodes that are removed together have one index and no events.
    private int Remove(WriteTransaction write, List<UuidKey> ids)
    {
        var nodes = ids.Select(id => write.Nodes.Find(id)).OfType<Node>().ToList();
        if (nodes.Count == 0)
        {
            return 0;
        }

        var index = write.NextIndex();
        foreach (var node in nodes)
        {
            write.Nodes.Remove(UuidKey.Of(node.ID), index);
        }

        foreach (var node in nodes)
        {
            evaluations.Create(write, node, index);
        }

        return nodes.Count;
    }

    private PreparedNode Create(FleetPlan plan, int number, Guid secret)
    {
        var pool = plan.Pools.Count == 0 ? plan.Template.NodePool : ChoosePool(plan.Pools, random.Fraction(FleetNames.IdOf(number), 0));
        var template = plan.Template with { NodePool = pool };
        var settings = mode.Settings;
        return new(FleetNames.Create(number, template, () => secret, settings.Agent.Release, settings.Integrations));
    }

    private static string ChoosePool(IReadOnlyList<KeyValuePair<string, double>> pools, double fraction)
    {
        var left = fraction * pools.Sum(pool => pool.Value);
        foreach (var (name, weight) in pools)
        {
            if (left < weight)
            {
                return name;
            }

            left -= weight;
        }

        return pools[^1].Key;
    }
}

/// <summary>
/// The IDs and names of the nodes in a fleet. The nodes are numbered from 1. The ID depends only on the number, and the name ends with it.
/// Together, they identify the nodes of the fleet in every state, even after a restart.
/// </summary>
internal static class FleetNames
{
    public const string DefaultPrefix = "fleet";

    public static UuidKey IdOf(int number) => HashedId.Of(string.Create(CultureInfo.InvariantCulture, $"nomadnodes fleet {number}"));

    public static string NameOf(string prefix, int number) => string.Create(CultureInfo.InvariantCulture, $"{prefix}-{number:00000}");

    /// <summary>Creates a node from the template of its fleet.</summary>
    public static Node Create(int number, Node template, Func<Guid> newId, string release, IntegrationSettings integrations)
    {
        var node = template with
        {
            ID = IdOf(number).ToString(),
            SecretID = newId().ToString(),
            Name = NameOf(template.Name.Length == 0 ? DefaultPrefix : template.Name, number),
            Datacenter = template.Datacenter.Length == 0 ? RequestedNode.DefaultDatacenter : template.Datacenter,
            Status = template.Status.Length == 0 ? NodeStatus.Ready : template.Status,
        };
        return NodeFiller.Fill(node, integrations, release, LoopbackAddress.OfNumber(number));
    }

    /// <summary>Returns 0 if the node does not belong to the fleet.</summary>
    public static int NumberOf(UuidKey id, Node node)
    {
        var digits = node.Name.AsSpan(node.Name.LastIndexOf('-') + 1);
        return int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number > 0 && IdOf(number) == id
            ? number
            : 0;
    }
}

/// <summary>A request to change the size of the fleet.</summary>
/// <param name="Count">The number of nodes in the fleet after the change.</param>
/// <param name="Template">The values of new nodes. Their names begin with the name of the template and end with their number.</param>
/// <param name="Pools">
/// The weights of node pools by name. No weight is zero. If the list is empty, the node pool of the template is used.
/// </param>
internal sealed record FleetPlan(int Count, Node Template, IReadOnlyList<KeyValuePair<string, double>> Pools);

/// <summary>The result of a change to the size of the fleet.</summary>
internal sealed record FleetChange(ulong Index, int Count, int Added, int Removed);
