namespace NomadNodes.Settings;

/// <summary>Specifies the edition of Nomad that the server emulates.</summary>
public enum Edition
{
    /// <summary>The Enterprise edition. Node pools accept a SchedulerConfiguration.</summary>
    Enterprise,

    /// <summary>The community edition. Node pools reject a SchedulerConfiguration.</summary>
    Community,
}

/// <summary>Specifies when a write is considered as saved. The values are those of SQLite's pragma synchronous.</summary>
public enum Durability
{
    /// <summary>Data is synced to the disk before a write is acknowledged. Writes survive a power failure.</summary>
    Full = 2,

    /// <summary>Writes survive the end of the process, but not always a power failure.</summary>
    Normal = 1,

    /// <summary>The operating system decides when data is written to the disk.</summary>
    Off = 0,
}

/// <summary>Specifies whether simulated agents act automatically.</summary>
public enum SimulationMode
{
    Auto,

    /// <summary>Agents act only on requests to the control API.</summary>
    Manual,
}

/// <summary>Specifies how the cluster's time passes.</summary>
public enum ClockMode
{
    Real,

    /// <summary>The clock runs faster than real time by a configurable factor.</summary>
    Scaled,

    /// <summary>The clock stands still until a request advances it.</summary>
    Manual,
}

/// <summary>Specifies the clock for the deadlines of blocking queries.</summary>
public enum ClockWaits
{
    /// <summary>Deadlines use real time, like the clients.</summary>
    Real,

    /// <summary>
    /// Deadlines use the cluster's clock. Advancing it past a deadline ends the wait. The delays of fault rules and the empty lines of
    /// event streams follow it, too.
    /// </summary>
    Virtual,
}

/// <summary>Specifies who may use the control API.</summary>
public enum ControlAccess
{
    /// <summary>Only requests from the same machine are accepted.</summary>
    Loopback,

    Any,

    /// <summary>The control API is disabled, and /_emulator returns 404.</summary>
    Off,
}

/// <summary>Specifies the minimum level of log messages.</summary>
public enum LogDetail
{
    Trace,
    Debug,
    Info,
    Warn,
    Error,
    Off,
}

/// <summary>Specifies the format of log lines.</summary>
public enum LogForm
{
    /// <summary>The time, the level and the message.</summary>
    Plain,

    /// <summary>The format of a Nomad agent: indented, with the name of the component.</summary>
    Nomad,
}
