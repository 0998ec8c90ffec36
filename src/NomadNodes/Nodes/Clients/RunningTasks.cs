using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>Finds the tasks that have a process on their machine.</summary>
internal static class RunningTasks
{
    /// <summary>Gets the names of an allocation's running tasks, with the resources that they have requested.</summary>
    public static IEnumerable<KeyValuePair<string, AllocatedTaskResources>> Of(Allocation alloc) =>
        alloc is { IsClientTerminal: false, AllocatedResources.Tasks: { } tasks } ? tasks.Where(task => Runs(alloc, task.Key)) : [];

    /// <summary>Nomad: from the beginning of its shutdown_delay, a task is pending, although its process still runs.</summary>
    public static bool HasProcess(TaskState task) => task.State switch
    {
        "running" => true,
        "pending" => task.Events?.LastOrDefault(static one => one.Type is "Killing" or "Started")?.Type is "Killing",
        _ => false,
    };

    // An imported allocation can lack the states of its tasks.
    private static bool Runs(Allocation alloc, string task) =>
        alloc.TaskStates?.GetValueOrDefault(task) is { } state ? HasProcess(state) : alloc.ClientStatus == AllocClientStatus.Running;
}
