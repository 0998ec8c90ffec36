namespace NomadNodes.Model;

/// <summary>Finds the task groups of a job.</summary>
internal static class JobGroups
{
    // The members are public for the same reason as those of AllocationStates.
    extension(Job job)
    {
        public TaskGroup? FindGroup(string name)
        {
            foreach (var group in job.TaskGroups ?? [])
            {
                if (group.Name == name)
                {
                    return group;
                }
            }

            return null;
        }
    }
}
