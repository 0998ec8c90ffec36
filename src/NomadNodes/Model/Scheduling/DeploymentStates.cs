namespace NomadNodes.Model;

/// <summary>Derives the states of a deployment and its groups from their fields.</summary>
internal static class DeploymentStates
{
    // The members are public for the same reason as those of AllocationStates.
    extension(Deployment deployment)
    {
        public bool IsActive => deployment.Status is DeploymentStatus.Running or DeploymentStatus.Paused;

        /// <summary>Gets whether the deployment is of this version of the job, and the job is not stopped.</summary>
        public bool IsOf(Job job) => !job.Stop && job.Version == deployment.JobVersion && job.CreateIndex == deployment.JobCreateIndex;
    }

    extension(DeploymentState state)
    {
        public bool AwaitsPromotion => state is { DesiredCanaries: > 0, Promoted: false };

        /// <summary>Starts the group's progress deadline. Nomad: a deadline of 0 never passes.</summary>
        public DeploymentState WithDeadlineStarted(Timestamp now) =>
            state.ProgressDeadline > 0 ? state with { RequireProgressBy = now.AddNanoseconds(state.ProgressDeadline) } : state;

        /// <summary>Gives the group its whole progress deadline again, if that deadline has begun.</summary>
        public DeploymentState WithDeadlineRenewed(Timestamp now) =>
            state.RequireProgressBy.IsZero ? state : state.WithDeadlineStarted(now);
    }
}
