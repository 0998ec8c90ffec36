using NomadNodes.Model;

namespace NomadNodes.Simulation;

/// <summary>Reads how a task ends from its config, like Nomad's mock driver.</summary>
internal static class TaskConfig
{
    /// <summary>Gets the value of <c>run_for</c>, a Go duration, or null.</summary>
    public static TimeSpan? RunFor(JobTask task) => Duration(task, "run_for");

    /// <summary>Gets the value of <c>kill_after</c>, the time that the task needs to end after its kill signal, or null.</summary>
    public static TimeSpan? KillAfter(JobTask task) => Duration(task, "kill_after");

    /// <summary>Gets the value of <c>exit_code</c>, or 0. A number that was read from storage is a <see cref="long"/>.</summary>
    public static int ExitCode(JobTask task) => task.Config?.Member("exit_code") switch
    {
        double code and >= 0 and <= 255 => (int)code,
        long code and >= 0 and <= 255 => (int)code,
        _ => 0,
    };

    private static TimeSpan? Duration(JobTask task, string name) => task.Config?.Member(name) switch
    {
        string text when GoDuration.TryParse(text, out var nanoseconds, out _) && nanoseconds >= 0 => DueTime.Delay(nanoseconds),
        double nanoseconds and >= 0 and < long.MaxValue => DueTime.Delay((long)nanoseconds),
        long nanoseconds and >= 0 => DueTime.Delay(nanoseconds),
        _ => null,
    };
}
