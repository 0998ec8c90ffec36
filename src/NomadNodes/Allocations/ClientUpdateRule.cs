using NomadNodes.Model;

namespace NomadNodes.Allocations;

/// <summary>The effects of a client's report on an allocation.</summary>
internal static class ClientUpdateRule
{
    /// <summary>
    /// Nomad: the ModifyIndex changes, the AllocModifyIndex does not. An unknown allocation that is reported again no longer has a
    /// follow-up evaluation.
    /// </summary>
    public static Allocation Apply(Allocation alloc, ClientUpdate update, ulong index, Timestamp now)
    {
        var changed = alloc with
        {
            ClientStatus = update.ClientStatus,
            ClientDescription = update.TaskStates is null && HasStarted(alloc)
                ? ClientTasks.DescriptionOf(update.ClientStatus)
                : update.Description,
            TaskStates = update.TaskStates ?? StatesOf(alloc, update.ClientStatus, now),
            DeploymentStatus = HealthOf(alloc.DeploymentStatus, update, index),
            NetworkStatus = update.NetworkStatus ?? alloc.NetworkStatus,
            ModifyIndex = index,
            ModifyTime = now.ToUnixNanoseconds(),
        };

        // Nomad: an allocation that is replaced or should stop keeps its follow-up evaluation, unless the scheduler reconnects it.
        return alloc is { ClientStatus: AllocClientStatus.Unknown, NextAllocation: "", IsServerTerminal: false }
            && update.ClientStatus != AllocClientStatus.Unknown
            ? changed with { FollowupEvalID = "" }
            : changed;
    }

    private static AllocDeploymentStatus? HealthOf(AllocDeploymentStatus? known, ClientUpdate update, ulong index)
    {
        if (update.Healthy is null || known?.Healthy == update.Healthy)
        {
            return known;
        }

        return (known ?? new AllocDeploymentStatus()) with { Healthy = update.Healthy, Timestamp = update.Time, ModifyIndex = index };
    }

    private static bool HasStarted(Allocation alloc) => alloc.TaskStates?.Values.Any(static task => !task.StartedAt.IsZero) == true;

    /// <summary>Derives the states from the status. Each task keeps its history, and exits if it had started and has to end.</summary>
    private static IReadOnlyDictionary<string, TaskState>? StatesOf(Allocation alloc, string status, Timestamp now)
    {
        var state = status switch
        {
            AllocClientStatus.Pending => ClientTasks.Pending,
            AllocClientStatus.Running => ClientTasks.Running,
            AllocClientStatus.Complete or AllocClientStatus.Failed => ClientTasks.Dead,
            _ => null,
        };
        if (state is null || alloc.Group?.Tasks is not { } tasks)
        {
            return alloc.TaskStates;
        }

        var hasFailed = status == AllocClientStatus.Failed;
        return tasks.ToDictionary(
            task => task.Name,
            task => (alloc.TaskStates?.GetValueOrDefault(task.Name) ?? new TaskState()) switch
            {
                { State: ClientTasks.Dead } ended => ended,
                { StartedAt.IsZero: false } started when state == ClientTasks.Dead => started.Exit(hasFailed ? 1 : 0, now),
                var known => known with { State = state, Failed = hasFailed },
            },
            StringComparer.Ordinal);
    }
}

/// <summary>A client's report about one of its allocations.</summary>
/// <param name="AllocId">The ID of the allocation.</param>
/// <param name="ClientStatus">A value of <see cref="AllocClientStatus"/>.</param>
/// <param name="Healthy">The deployment health, or null if it is not known yet.</param>
/// <param name="TaskStates">The states of the tasks, or null to derive them from the status.</param>
internal sealed record ClientUpdate(
    string AllocId, string ClientStatus, bool? Healthy = null, IReadOnlyDictionary<string, TaskState>? TaskStates = null)
{
    /// <summary>Gets the network status, or null to keep the previous one.</summary>
    public AnyValue? NetworkStatus { get; init; }

    public string Description { get; init; } = "";

    /// <summary>Gets the time at which the client has decided on <see cref="Healthy"/>, if it reports one.</summary>
    public Timestamp Time { get; init; }

    /// <summary>Gets whether the client removes the services of an allocation that still runs.</summary>
    public bool RemovesServices { get; init; }
}
