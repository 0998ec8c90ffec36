using NomadNodes.Model;
using NomadNodes.Simulation;

namespace NomadNodes.Emulator.Seeding;

/// <summary>Warns of the values of a job in a document that are accepted, but have no effect.</summary>
internal static class IgnoredJobValues
{
    private const string Duration = "a duration with a unit up to hours, such as \"90s\" or \"24h\"";

    /// <summary>Finds the values that <see cref="TaskConfig"/> cannot read.</summary>
    public static void FindInConfigs(Job job, string place, DocumentErrors errors)
    {
        foreach (var (groupAt, group) in (job.TaskGroups ?? []).Index())
        {
            foreach (var (taskAt, task) in (group.Tasks ?? []).Index())
            {
                FindInConfig(task, $"{place}.TaskGroups[{groupAt}].Tasks[{taskAt}].Config", errors);
            }
        }
    }

    private static void FindInConfig(JobTask task, string place, DocumentErrors errors)
    {
        CheckDuration("run_for", TaskConfig.RunFor(task));
        CheckDuration("kill_after", TaskConfig.KillAfter(task));
        if (task.Config?.Member("exit_code") is not (null or 0.0 or 0L) && TaskConfig.ExitCode(task) == 0)
        {
            Warn("exit_code", "a whole number from 0 to 255, without quotes");
        }

        void CheckDuration(string name, TimeSpan? read)
        {
            var sent = task.Config?.Member(name);
            if (sent is not null && read is null)
            {
                Warn(name, Duration);
            }
            else if (sent is double nanoseconds)
            {
                MemberCheck.WarnOfShortDuration((long)nanoseconds, name, place, errors);
            }
        }

        void Warn(string name, string wanted) => errors.Warn(name, () => $"{place}.{name}: is not valid and was ignored. Use {wanted}.");
    }
}
