namespace NomadNodes.Model;

/// <summary>Derives the state of an allocation from its fields.</summary>
internal static class AllocationStates
{
    extension(Allocation alloc)
    {
        /// <summary>Gets whether the client status is final, so that the allocation uses no resources.</summary>
        public bool IsClientTerminal =>
            alloc.ClientStatus is AllocClientStatus.Complete or AllocClientStatus.Failed or AllocClientStatus.Lost;

        /// <summary>
        /// Gets whether the client has reported the end of the allocation. It has not for a lost allocation, but can do so when its node
        /// comes back.
        /// </summary>
        public bool IsOverForClient => alloc.ClientStatus is AllocClientStatus.Complete or AllocClientStatus.Failed;

        /// <summary>Gets whether the servers have requested that the allocation stops.</summary>
        public bool IsServerTerminal => alloc.DesiredStatus is AllocDesiredStatus.Stop or AllocDesiredStatus.Evict;

        public bool IsTerminal => alloc.IsServerTerminal || alloc.IsClientTerminal;

        public bool IsMigrating => alloc.DesiredTransition.Migrate == true;

        /// <summary>Gets the time since which the allocation has been unknown, or null.</summary>
        public Timestamp? UnknownSince
        {
            get
            {
                if (alloc.ClientStatus != AllocClientStatus.Unknown)
                {
                    return null;
                }

                foreach (var state in (alloc.AllocStates ?? []).Reverse())
                {
                    if (state.Value == AllocClientStatus.Unknown)
                    {
                        return state.Time;
                    }
                }

                return null;
            }
        }

        /// <summary>
        /// Gets whether the servers wait for the health. Nomad: this applies to service jobs, which drains move one by one, and to
        /// deployments.
        /// </summary>
        public bool NeedsHealth => alloc.Job?.Type == JobType.Service || alloc.DeploymentID.Length > 0;

        /// <summary>Nomad: the versions that deploy system jobs report their health also outside a deployment.</summary>
        public bool ReportsHealthIn(ApiVersion version) =>
            alloc.NeedsHealth || (alloc.Job?.Type == JobType.System && !version.Has(VersionRules.SystemJobsHaveNoDeployments));

        /// <summary>Gets the task group, or null if the allocation was stored without its job.</summary>
        public TaskGroup? Group => alloc.Job?.FindGroup(alloc.TaskGroup);
    }
}
