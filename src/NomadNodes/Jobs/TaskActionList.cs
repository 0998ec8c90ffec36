using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>The response of GET /v1/job/:id/actions: the actions of all tasks of a job.</summary>
internal sealed class TaskActionList(Job job) : IWireForm
{
    public void WriteTo(GoWriter w)
    {
        var actions =
            from taskGroup in job.TaskGroups ?? []
            from task in taskGroup.Tasks ?? []
            from action in task.Actions ?? []
            select (action, task.Name, taskGroup.Name);
        w.BeginArray();
        foreach (var (action, task, taskGroup) in actions)
        {
            w.BeginObject();
            w.Member("Name"u8, action.Name);
            w.Member("Command"u8, action.Command);
            w.List("Args"u8, action.Args);
            w.Member("TaskName"u8, task);
            w.Member("TaskGroupName"u8, taskGroup);
            w.EndObject();
        }

        w.EndArray();
    }
}
