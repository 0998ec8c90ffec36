using NomadNodes.Filtering;
using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>How a group restarts, reschedules, updates and migrates. Nomad: these errors are items of the group's own list.</summary>
internal static class PolicyValidation
{
    private const long LeastRestartInterval = 5 * GoDuration.Second;
    private const long LeastRescheduleDelay = 5 * GoDuration.Second;
    private const long LeastRescheduleInterval = 15 * GoDuration.Second;
    private const string Constant = "constant";
    private const string Exponential = "exponential";
    private const string Fibonacci = "fibonacci";

    public static void AddRestart(ValidationErrors errors, RestartPolicy policy)
    {
        errors.AddIf(policy.Mode is not ("fail" or "delay"), $"Unsupported restart mode: {GoText.Quote(policy.Mode)}");
        errors.AddIf(policy is { Mode: "delay", Attempts: 0 }, "Restart policy \"delay\" with 0 attempts is ambiguous");
        errors.AddIf(
            policy.Interval < LeastRestartInterval,
            $"Interval can not be less than {GoDuration.Format(LeastRestartInterval)} (got {GoDuration.Format(policy.Interval)})");
        errors.AddIf(
            (decimal)policy.Attempts * policy.Delay > policy.Interval,
            $"Nomad can't restart the TaskGroup {policy.Attempts} times in an interval of {GoDuration.Format(policy.Interval)} with a "
                + $"delay of {GoDuration.Format(policy.Delay)}");
    }

    public static void AddReschedule(ValidationErrors errors, ReschedulePolicy? policy, string type)
    {
        if (policy is null)
        {
            return;
        }

        if (type is JobType.System or JobType.Sysbatch)
        {
            errors.Add("System or sysbatch jobs should not have a reschedule policy");
            return;
        }

        // Nothing is rescheduled, so nothing else counts.
        if (policy is { Attempts: <= 0, Unlimited: false })
        {
            return;
        }

        errors.AddIf(policy is { Attempts: > 0, Interval: <= 0 }, "Interval must be a non zero value if Attempts > 0");
        if (policy is { Attempts: > 0, Unlimited: true })
        {
            errors.Add(
                $"Reschedule Policy with Attempts = {policy.Attempts}, Interval = {GoDuration.Format(policy.Interval)}, "
                    + "and Unlimited = true is ambiguous");
            errors.Add("If Attempts >0, Unlimited cannot also be set to true");
        }

        AddDelays(errors, policy);
        if (!policy.Unlimited)
        {
            AddAttempts(errors, policy);
        }
    }

    public static void AddUpdate(ValidationErrors errors, UpdateStrategy? update, string type)
    {
        if (update is null)
        {
            return;
        }

        errors.AddIf(
            JobType.IsKnown(type) && !UpdateCanonical.HasUpdates(type), $"Job type {GoText.Quote(type)} does not allow update block");
        errors.AddIf(
            update.HealthCheck is not ("checks" or "task_states" or "manual"),
            $"Invalid health check given: {GoText.Quote(update.HealthCheck)}");
        errors.AddIf(update.MaxParallel < 0, $"Max parallel can not be less than zero: {update.MaxParallel} < 0");
        errors.AddIf(update.Canary < 0, $"Canary count can not be less than zero: {update.Canary} < 0");
        errors.AddIf(update is { AutoPromote: true, Canary: 0 }, "Auto Promote requires a Canary count greater than zero");
        errors.AddIf(
            update.MinHealthyTime < 0,
            $"Minimum healthy time may not be less than zero: {GoDuration.Format(update.MinHealthyTime)}");
        errors.AddIf(
            update.HealthyDeadline <= 0,
            $"Healthy deadline must be greater than zero: {GoDuration.Format(update.HealthyDeadline)}");
        errors.AddIf(
            update.MinHealthyTime >= update.HealthyDeadline,
            "Minimum healthy time must be less than healthy deadline: "
                + $"{GoDuration.Format(update.MinHealthyTime)} > {GoDuration.Format(update.HealthyDeadline)}");
        errors.AddIf(
            update.ProgressDeadline != 0 && update.HealthyDeadline >= update.ProgressDeadline,
            $"Healthy deadline must be less than progress deadline: {GoDuration.Format(update.HealthyDeadline)} > "
                + $"{GoDuration.Format(update.ProgressDeadline)}");
        errors.AddIf(update.Stagger <= 0, $"Stagger must be greater than zero: {GoDuration.Format(update.Stagger)}");
    }

    public static void AddMigrate(ValidationErrors errors, MigrateStrategy? migrate, string type)
    {
        if (migrate is null)
        {
            return;
        }

        if (type != JobType.Service)
        {
            errors.AddIf(JobType.IsKnown(type), $"Job type {GoText.Quote(type)} does not allow migrate block");
            return;
        }

        errors.AddIf(migrate.MaxParallel < 0, $"MaxParallel must be >= 0 but found {migrate.MaxParallel}");
        errors.AddIf(migrate is { HealthCheck: "", MaxParallel: > 0 }, "Missing HealthCheck");
        errors.AddIf(
            migrate.HealthCheck is not ("" or "checks" or "task_states"), $"Invalid HealthCheck: {GoText.Quote(migrate.HealthCheck)}");
        errors.AddIf(migrate.MinHealthyTime < 0, $"MinHealthyTime is {GoDuration.Format(migrate.MinHealthyTime)} and must be >= 0");
        errors.AddIf(migrate.HealthyDeadline < 0, $"HealthyDeadline is {GoDuration.Format(migrate.HealthyDeadline)} and must be >= 0");

        // Nomad: despite the text, they can be equal.
        errors.AddIf(migrate.MinHealthyTime > migrate.HealthyDeadline, "MinHealthyTime must be less than HealthyDeadline");
    }

    private static void AddDelays(ValidationErrors errors, ReschedulePolicy policy)
    {
        errors.AddIf(
            policy.Delay < LeastRescheduleDelay,
            $"Delay cannot be less than {GoDuration.Format(LeastRescheduleDelay)} (got {GoDuration.Format(policy.Delay)})");
        if (policy.DelayFunction == Constant)
        {
            return;
        }

        errors.AddIf(
            policy.DelayFunction is not (Exponential or Fibonacci),
            $"Invalid delay function {GoText.Quote(policy.DelayFunction)}, must be one of [\"{Constant}\" "
                + $"\"{Exponential}\" \"{Fibonacci}\"]");

        // Nomad: the text names the delay, not the ceiling that is too low.
        errors.AddIf(
            policy.MaxDelay < LeastRescheduleDelay,
            $"Max Delay cannot be less than {GoDuration.Format(LeastRescheduleDelay)} (got {GoDuration.Format(policy.Delay)})");
        errors.AddIf(
            policy.MaxDelay < policy.Delay,
            $"Max Delay cannot be less than Delay {GoDuration.Format(policy.Delay)} (got {GoDuration.Format(policy.MaxDelay)})");
    }

    private static void AddAttempts(ValidationErrors errors, ReschedulePolicy policy)
    {
        errors.AddIf(
            policy.Interval < LeastRescheduleInterval,
            $"Interval cannot be less than {GoDuration.Format(LeastRescheduleInterval)} (got {GoDuration.Format(policy.Interval)})");
        var ceiling = policy.DelayFunction == Constant ? policy.Delay : policy.MaxDelay;
        if (policy.Delay <= 0 || ceiling <= 0 || policy.DelayFunction is not (Constant or Exponential or Fibonacci))
        {
            return;
        }

        var (possible, needed) = CountAttempts(policy, ceiling);
        if (possible >= policy.Attempts)
        {
            return;
        }

        var how = policy.DelayFunction == Constant
            ? $"initial delay {GoDuration.Format(policy.Delay)} and delay function {GoText.Quote(policy.DelayFunction)}"
            : $"initial delay {GoDuration.Format(policy.Delay)}, delay function {GoText.Quote(policy.DelayFunction)}, "
                + $"and delay ceiling {GoDuration.Format(policy.MaxDelay)}";
        errors.Add($"Nomad can only make {possible} attempts in {GoDuration.Format(policy.Interval)} with {how}");
        errors.Add($"Set the interval to at least {GoDuration.Format(needed)} to accommodate {policy.Attempts} attempts");
    }

    /// <summary>Nomad: an attempt fits if its delay fits while delays grow; once they have reached the ceiling, they add up.</summary>
    /// <returns>How many attempts the interval has room for, and the shortest interval with room for all.</returns>
    private static (long Possible, long Needed) CountAttempts(ReschedulePolicy policy, long ceiling)
    {
        var (before, delay, time) = (0L, policy.Delay, 0L);
        var (count, possible) = (0L, 0L);
        for (; count < policy.Attempts && delay < ceiling; count++)
        {
            time = delay;
            possible += time <= policy.Interval ? 1 : 0;
            (before, delay) = (delay, policy.DelayFunction == Exponential ? GoDuration.Add(delay, delay) : GoDuration.Add(delay, before));
        }

        var left = policy.Attempts - count;
        possible += Math.Clamp((policy.Interval - time) / ceiling, 0, left);
        return (possible, (long)Math.Min(long.MaxValue, time + ((decimal)left * ceiling)));
    }
}
