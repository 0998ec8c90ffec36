using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Namespaces;

/// <summary>Creates, replaces and deletes namespaces.</summary>
internal sealed class NamespaceWriteService(StateStore store, CurrentMode mode, ServerSettings settings)
{
    /// <summary>Creates or replaces a namespace. Nomad: quotas do not exist in this edition. Rejecting one increases the index.</summary>
    public Task<Outcome<ulong>> UpsertAsync(NamespaceRequest request) => store.WriteAsync<Outcome<ulong>>(write =>
    {
        if (NamespaceRules.Check(request, mode.IsEnterprise) is { } error)
        {
            return error;
        }

        var index = write.NextIndex();
        if (request.Quota.Length > 0)
        {
            return NamespaceErrors.NoQuota(request.Name, request.Quota);
        }

        write.EnterpriseFeature = request.NodePoolConfiguration is null ? null : "a namespace with a NodePoolConfiguration";
        var known = write.Namespaces.Find(new TextKey(request.Name));
        write.Namespaces.Put(NamespaceRules.Read(request) with { CreateIndex = known?.CreateIndex ?? index, ModifyIndex = index }, index);
        return index;
    });

    /// <summary>Nomad: a namespace in use is rejected before the server checks whether it exists.</summary>
    public Task<Outcome<ulong>> DeleteAsync(string name) => store.WriteAsync<Outcome<ulong>>(write =>
    {
        if (UsesOf(write, name) is { Count: > 0 } uses)
        {
            return NamespaceErrors.InUse(uses);
        }

        var index = write.NextIndex();
        if (name == Namespace.Default)
        {
            return NamespaceErrors.DefaultDeleted;
        }

        if (write.Namespaces.Find(new TextKey(name)) is null)
        {
            return NamespaceErrors.MissingOnDelete;
        }

        write.Namespaces.Remove(new TextKey(name), index);
        return index;
    });

    private List<string> UsesOf(WriteTransaction write, string name)
    {
        var uses = new List<string>();
        if (HasJobs(write, name))
        {
            uses.Add(NamespaceErrors.HasJobs(name, settings.Agent.Region));
        }

        if (HasAllocations(write, name))
        {
            uses.Add(NamespaceErrors.HasAllocations(name, settings.Agent.Region));
        }

        if (write.Variables.Rows().LowerBound(new VariableKey(name, "")) is { IsValid: true } first && first.Key.Namespace == name)
        {
            uses.Add(NamespaceErrors.HasVariables(name, settings.Agent.Region));
        }

        return uses;
    }

    private static bool HasJobs(WriteTransaction write, string name)
    {
        foreach (var (_, row) in write.Jobs.Rows().LowerBound(new JobKey(name, "")).Ascending())
        {
            if (row.Record.Namespace != name)
            {
                break;
            }

            if (row.Record.Status != JobStatus.Dead)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// An allocation can exist longer than its job. Namespaces are rarely deleted, so it is acceptable to read all allocations.
    /// </summary>
    private static bool HasAllocations(WriteTransaction write, string name)
    {
        foreach (var alloc in write.Allocs.Rows().Records())
        {
            if (alloc.Namespace == name && !alloc.IsTerminal)
            {
                return true;
            }
        }

        return false;
    }
}
