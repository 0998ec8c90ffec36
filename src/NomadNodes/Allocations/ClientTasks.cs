using System.Globalization;
using NomadNodes.Model;

namespace NomadNodes.Allocations;

/// <summary>Creates the states of an allocation's tasks, with the events that a client reports.</summary>
internal static class ClientTasks
{
    public const string Pending = "pending";
    public const string Running = "running";
    public const string Dead = "dead";

    private const string StartedType = "Started";
    private const string KillingType = "Killing";
    private const string TerminatedType = "Terminated";

    private const int SigKill = 9;

    // Nomad: a task keeps only its latest events.
    private const int MaxEvents = 10;

    private static readonly Dictionary<string, string> NoDetails = [];

    /// <summary>Gets the states of an allocation that has completed its start.</summary>
    public static IReadOnlyDictionary<string, TaskState> Started(Allocation alloc, Timestamp now) =>
        ForEach(alloc, task => Settled(task, now));

    /// <summary>Gets the states after the main tasks have exited, or were stopped if the allocation should stop.</summary>
    public static IReadOnlyDictionary<string, TaskState> Ended(Allocation alloc, Timestamp now, int exitCode, TimeSpan maxKillTimeout) =>
        ForEach(alloc, task => (alloc.TaskStates?.GetValueOrDefault(task.Name) ?? Settled(task, now)) switch
        {
            { State: Dead } known => known,
            { State: Pending, KillingSince: not null } known => known.EndKill(task, now),
            { State: Pending } known => known.Start(now).Exit(0, now),
            var known when task.IsSidecar || (alloc.IsServerTerminal && exitCode == 0) =>
                known.BeginKill(task, now, maxKillTimeout).EndKill(task, now),
            var known => known.Exit(exitCode, now),
        });

    /// <summary>Gets the state of a task in an allocation that has completed its start.</summary>
    public static TaskState Settled(JobTask task, Timestamp now) =>
        task.IsPoststop ? Received(now) : task.IsMain || task.IsSidecar ? Received(now).Start(now) : Received(now).Start(now).Exit(0, now);

    public static TaskState Received(Timestamp now) =>
        new() { State = Pending, Events = [Event("Received", "Task received by client", now)] };

    /// <summary>Gets the text with which a client explains a status.</summary>
    public static string DescriptionOf(string clientStatus) => clientStatus switch
    {
        AllocClientStatus.Running => "Tasks are running",
        AllocClientStatus.Complete => "All tasks have completed",
        AllocClientStatus.Failed => "Failed tasks",
        _ => "",
    };

    /// <summary>Gets the nanoseconds that a client waits for a task after its kill signal.</summary>
    public static long KillTimeoutOf(JobTask task, TimeSpan maxKillTimeout) =>
        Math.Min(task.KillTimeout, long.CreateSaturating(maxKillTimeout.TotalNanoseconds));

    public static TaskEvent Event(string type, string message, Timestamp now) =>
        new() { Type = type, DisplayMessage = message, Details = NoDetails, Time = now.ToUnixNanoseconds() };

    /// <summary>Creates an event whose text is also its message and its detail.</summary>
    public static TaskEvent Notice(string type, string message, Timestamp now) =>
        Event(type, message, now) with { Message = message, Details = new Dictionary<string, string> { ["message"] = message } };

    extension(TaskState state)
    {
        /// <summary>Gets the time at which the client began to stop the task, or null if it has not.</summary>
        public Timestamp? KillingSince =>
            state.Events?.LastOrDefault(static one => one.Type is KillingType or StartedType) is { Type: KillingType } killing
                ? Timestamp.FromUnixNanoseconds(killing.Time)
                : null;

        /// <summary>Gets whether the process has ended before any kill signal.</summary>
        public bool HasExitedByItself => state.Events is [.., { Type: TerminatedType }];

        /// <summary>Nomad: a task that starts again after a reboot still has its directory, and this does not count as a restart.</summary>
        public TaskState Start(Timestamp now)
        {
            var prepared = state.StartedAt.IsZero ? state.Add(Notice("Task Setup", "Building Task Directory", now)) : state;
            return prepared.Add(Event(StartedType, "Task started by client", now)) with { State = Running, StartedAt = now };
        }

        /// <summary>Gets the state of a task whose process the client does not find after a reboot.</summary>
        public TaskState Lose(Timestamp now) =>
            state.Add(Event("Failed Restoring Task", "failed to restore task; will not run until server is contacted", now)) with
            {
                State = Pending,
            };

        /// <summary>Gets the state of a task that its driver cannot start.</summary>
        public TaskState FailToStart(string error, Timestamp now) =>
            state.Add(DriverFailure(error, now), NotRestarting(now)) with { State = Dead, Failed = true, FinishedAt = now };

        public TaskState Exit(int exitCode, Timestamp now) =>
            state.Add(Terminated(exitCode, signal: 0, now)) with { State = Dead, Failed = exitCode != 0, FinishedAt = now };

        /// <summary>Nomad: a task that has not started is dead at once.</summary>
        public TaskState BeginKill(JobTask task, Timestamp now, TimeSpan maxKillTimeout)
        {
            var killing = state.Add(Killing(KillTimeoutOf(task, maxKillTimeout), now));
            return state.State == Pending ? killing with { State = Dead, FinishedAt = now } : killing;
        }

        /// <summary>Ends the task like a process that does not handle its kill signal.</summary>
        public TaskState EndKill(JobTask task, Timestamp now) => Killed(state, SignalOf(task), now);

        /// <summary>Ends a task whose work ends after its kill signal. Nomad: it keeps its exit code, but does not fail.</summary>
        public TaskState ExitInKill(int exitCode, Timestamp now) => Killed(state, exitCode, signal: 0, now);

        /// <summary>Ends a task that has used up its kill_timeout.</summary>
        public TaskState ForceKill(Timestamp now) => Killed(state, SigKill, now);

        public TaskState Add(params TaskEvent[] events) =>
            state with { Events = [.. (state.Events ?? []).Concat(events).TakeLast(MaxEvents)] };
    }

    private static TaskState Killed(TaskState state, int signal, Timestamp now) => Killed(state, 128 + signal, signal, now);

    private static TaskState Killed(TaskState state, int exitCode, int signal, Timestamp now) =>
        (state with { State = Dead, FinishedAt = now })
            .Add(Terminated(exitCode, signal, now), Event("Killed", "Task successfully killed", now));

    private static int SignalOf(JobTask task) => task.KillSignal switch
    {
        "SIGHUP" => 1,
        "SIGQUIT" => 3,
        "SIGKILL" => SigKill,
        "SIGUSR1" => 10,
        "SIGUSR2" => 12,
        "SIGTERM" => 15,
        _ => 2,
    };

    private static TaskEvent Killing(long timeout, Timestamp now)
    {
        var text = GoDuration.Format(timeout);
        return Event(KillingType, timeout == 0 ? "Sent interrupt" : $"Sent interrupt. Waiting {text} before force killing", now) with
        {
            KillTimeout = timeout,
            Details = new Dictionary<string, string> { ["kill_timeout"] = text },
        };
    }

    private static TaskEvent DriverFailure(string error, Timestamp now) => Event("Driver Failure", error, now) with
    {
        DriverError = error,
        Details = new Dictionary<string, string> { ["driver_error"] = error },
    };

    private static TaskEvent NotRestarting(Timestamp now)
    {
        const string Reason = "Error was unrecoverable";
        return Event("Not Restarting", Reason, now) with
        {
            FailsTask = true,
            RestartReason = Reason,
            Details = new Dictionary<string, string> { ["fails_task"] = "true", ["restart_reason"] = Reason },
        };
    }

    private static TaskEvent Terminated(int exitCode, int signal, Timestamp now) =>
        Event(TerminatedType, signal == 0 ? $"Exit Code: {exitCode}" : $"Exit Code: {exitCode}, Signal: {signal}", now) with
        {
            ExitCode = exitCode,
            Signal = signal,
            Details = new Dictionary<string, string>
            {
                ["exit_code"] = exitCode.ToString(CultureInfo.InvariantCulture),
                ["oom_killed"] = "false",
                ["signal"] = signal.ToString(CultureInfo.InvariantCulture),
            },
        };

    private static Dictionary<string, TaskState> ForEach(Allocation alloc, Func<JobTask, TaskState> stateOf)
    {
        var states = new Dictionary<string, TaskState>(StringComparer.Ordinal);
        foreach (var task in alloc.Group?.Tasks ?? [])
        {
            states[task.Name] = stateOf(task);
        }

        return states;
    }
}

/// <summary>Derives the place of a task in the order of its group from its lifecycle block.</summary>
internal static class TaskRoles
{
    extension(JobTask task)
    {
        public bool IsPrestart => task.Lifecycle?.Hook == "prestart";

        public bool IsPoststart => task.Lifecycle?.Hook == "poststart";

        public bool IsPoststop => task.Lifecycle?.Hook == "poststop";

        public bool IsMain => !task.IsPrestart && !task.IsPoststart && !task.IsPoststop;

        /// <summary>Gets whether the task runs until the main tasks have ended.</summary>
        public bool IsSidecar => task.Lifecycle is { Sidecar: true } && (task.IsPrestart || task.IsPoststart);
    }
}
