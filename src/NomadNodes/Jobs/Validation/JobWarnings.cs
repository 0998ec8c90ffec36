using NomadNodes.Errors;
using NomadNodes.Filtering;
using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>What a server warns of in a job that it takes all the same, in Nomad's order.</summary>
internal static class JobWarnings
{
    private const string TaskNetworkIsOld =
        "task network resources have been deprecated as of Nomad 0.12.0. Please configure networking via group network block.";
    private const string IopsAreOld = "IOPS has been deprecated as of Nomad 0.9.0. Please remove IOPS from resource block.";
    private const string MbitsAreOld = "mbits has been deprecated as of Nomad 0.12.0. Please remove mbits from the network block";
    private const string PeriodicSpecIsOld = "cron is deprecated and may be removed in a future release. Use crons instead";

    /// <summary>Returns all warnings as one text; empty if there are none.</summary>
    /// <param name="submissionWarning">The warning about the source text of the job, or null.</param>
    public static string Of(WriteTransaction write, Job job, ApiVersion version, string? submissionWarning = null)
    {
        var groups = job.TaskGroups ?? [];
        List<string> warnings =
            [.. groups.Select(group => OfGroup(group, version)).OfType<string>(), .. groups.SelectMany(ShutdownDelays)];
        var promotes = groups.Select(group => group.Update).OfType<UpdateStrategy>().Select(update => update.AutoPromote).ToList();
        if (promotes.Contains(true) && promotes.Contains(false))
        {
            warnings.Add("auto_promote must be true for all groups to enable automatic promotion");
        }

        if (job.Periodic is { Spec.Length: > 0 })
        {
            warnings.Add(PeriodicSpecIsOld);
        }

        if (!Oversubscribes(write, job))
        {
            warnings.AddRange(
                from taskGroup in groups
                from task in taskGroup.Tasks ?? []
                where task.Resources is { MemoryMaxMB: not 0 }
                select $"Memory oversubscription is not enabled; Task \"{taskGroup.Name}.{task.Name}\" memory_max value will be ignored. "
                    + "Update the Scheduler Configuration to allow oversubscription.");
        }

        if (submissionWarning is not null)
        {
            warnings.Add(submissionWarning);
        }

        return warnings.Count == 0
            ? ""
            : $"{warnings.Count} warning{(warnings.Count == 1 ? "" : "s")}:\n\n* {string.Join("\n* ", warnings)}";
    }

    /// <summary>Whether tasks of the job can use more memory than they reserve.</summary>
    private static bool Oversubscribes(WriteTransaction write, Job job) =>
        SchedulerConfiguration.Of(write.Scheduling).Within(write.NodePools.Find(new TextKey(job.NodePool))).MemoryOversubscription;

    public static string OfLargeSource(ulong bytes, ulong maxBytes) =>
        $"job source size of {GoByteSize.Format(bytes)} exceeds maximum of {GoByteSize.Format(maxBytes)} and will be discarded";

    private static string? OfGroup(TaskGroup group, ApiVersion version)
    {
        var warnings = new List<string>();
        if (group.Count > 1 && group.Update?.MaxParallel > group.Count)
        {
            warnings.Add($"Update max parallel count is greater than task group count ({group.Update.MaxParallel} > {group.Count}). "
                + "A destructive change would result in the simultaneous replacement of all allocations.");
        }

        if (version.Has(VersionRules.ClientDisconnectMembersAreDeprecated))
        {
            warnings.AddRange(ClientDisconnectMembers(group));
        }

        warnings.AddRange((group.Networks ?? []).Where(network => network.MBits > 0).Select(_ => MbitsAreOld));
        foreach (var task in group.Tasks ?? [])
        {
            List<string> inner =
            [
                .. task.Resources?.IOPS > 0 ? [IopsAreOld] : Array.Empty<string>(),
                .. task.Resources?.Networks is { Count: > 0 } ? [TaskNetworkIsOld] : Array.Empty<string>(),
            ];
            if (inner.Count > 0)
            {
                warnings.Add($"Task {GoText.Quote(task.Name)} has warnings: {MultiError.Text(inner)}");
            }
        }

        return warnings.Count == 0 ? null : $"Group {GoText.Quote(group.Name)} has warnings: {MultiError.Text(warnings)}".TrimEnd();
    }

    private static IEnumerable<string> ClientDisconnectMembers(TaskGroup group)
    {
        if (group.MaxClientDisconnect is not null)
        {
            yield return "MaxClientDisconnect will be deprecated favor of Disconnect.LostAfter";
        }

        if (group.StopAfterClientDisconnect is not null)
        {
            yield return "StopAfterClientDisconnect will be deprecated favor of Disconnect.StopOnClientAfter";
        }

        if (group.PreventRescheduleOnLost)
        {
            yield return "PreventRescheduleOnLost will be deprecated favor of Disconnect.Replace";
        }
    }

    /// <summary>Clients need time to notice that a service is gone before its tasks stop.</summary>
    private static IEnumerable<string> ShutdownDelays(TaskGroup group)
    {
        var tasks = group.Tasks ?? [];
        var services = group.Services ?? [];
        if (services.Any(service => service.TaskName.Length == 0)
            && group.ShutdownDelay is null or 0
            && tasks.All(task => task.ShutdownDelay == 0))
        {
            yield return $"group {GoText.Quote(group.Name)} defines services, but neither the group nor any of its tasks "
                + "have shutdown_delay set";
        }

        foreach (var task in tasks.Where(task => task.ShutdownDelay == 0))
        {
            if (services.Any(service => service.TaskName == task.Name))
            {
                yield return $"group {GoText.Quote(group.Name)} references task {GoText.Quote(task.Name)} in a service definition, "
                    + "but the task has no shutdown_delay set";
            }

            if (task.Services is not null)
            {
                yield return $"task {GoText.Quote(task.Name)} in group {GoText.Quote(group.Name)} defines services, "
                    + "but has no shutdown_delay set";
            }
        }
    }
}
