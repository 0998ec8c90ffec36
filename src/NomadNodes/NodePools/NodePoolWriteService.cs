using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.NodePools;

/// <summary>The writes of operators to node pools.</summary>
internal sealed class NodePoolWriteService(StateStore store, CurrentMode mode, ServerSettings settings)
{
    /// <summary>Creates or replaces a pool. Nomad: every successful request is a write, even if it changes nothing.</summary>
    public Task<Outcome<ulong>> UpsertAsync(NodePool pool)
    {
        return store.WriteAsync<Outcome<ulong>>(write =>
        {
            if (RequestedNodePool.Check(pool, mode.IsEnterprise) is { } error)
            {
                return error;
            }

            var index = write.NextIndex();
            write.EnterpriseFeature = pool.SchedulerConfiguration is null ? null : "a pool with a SchedulerConfiguration";
            Put(write, pool, index);
            return index;
        });
    }

    /// <summary>
    /// Nomad: a pool in use is rejected before the server checks whether it exists. Rejecting a missing or built-in pool still increases
    /// the index.
    /// </summary>
    public Task<Outcome<ulong>> DeleteAsync(string name) => store.WriteAsync<Outcome<ulong>>(write =>
    {
        if (name.Length == 0)
        {
            return NodePoolErrors.EmptyName;
        }

        if (UsesOf(write, name) is { Count: > 0 } uses)
        {
            return NodePoolErrors.InUse(uses);
        }

        var index = write.NextIndex();
        var pool = write.NodePools.Find(new TextKey(name));
        if (pool is null)
        {
            return NodePoolErrors.MissingOnDelete(name);
        }

        if (pool.IsBuiltIn)
        {
            return NodePoolErrors.BuiltInDeleted(name);
        }

        write.NodePools.Remove(new TextKey(name), index);
        write.Events.NodePool(EventType.NodePoolDeleted, pool);
        return index;
    });

    /// <summary>Stores a valid pool at an index that the caller has taken.</summary>
    public static void Put(WriteTransaction write, NodePool pool, ulong index)
    {
        var known = write.NodePools.Find(new TextKey(pool.Name));
        var stored = pool with { Hash = NodePoolHash.Compute(pool), CreateIndex = known?.CreateIndex ?? index, ModifyIndex = index };
        write.NodePools.Put(stored, index);
        write.Events.NodePool(EventType.NodePoolUpserted, stored);
    }

    private List<string> UsesOf(WriteTransaction write, string name)
    {
        var uses = new List<string>();
        if (HasJobs(write, name))
        {
            uses.Add(NodePoolErrors.HasJobs(name, settings.Agent.Region));
        }

        if (HasNodes(write, name))
        {
            uses.Add(NodePoolErrors.HasNodes(name, settings.Agent.Region));
        }

        return uses;
    }

    /// <summary>
    /// Nomad: jobs of all namespaces count, except for dead ones. Pools are rarely deleted, so it is acceptable to read all jobs and nodes.
    /// </summary>
    private static bool HasJobs(WriteTransaction write, string name)
    {
        foreach (var job in write.Jobs.Rows().Records())
        {
            if (job.Status != JobStatus.Dead && job.NodePool == name)
            {
                return true;
            }
        }

        return false;
    }

    private static bool HasNodes(WriteTransaction write, string name)
    {
        foreach (var node in write.Nodes.Rows().Records())
        {
            if (node.NodePool == name)
            {
                return true;
            }
        }

        return false;
    }
}
