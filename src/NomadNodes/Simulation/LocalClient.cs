using Microsoft.Extensions.Logging;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>
/// Simulates the client of an agent that is both server and client. It registers its node when the server is ready, and again about one
/// second after the node was purged. Nomad: test suites expect the time of the node's status, which has a resolution of one second, to be
/// later than the start of the agent. If the clock is running, the node therefore registers at the beginning of a second.
/// </summary>
internal sealed partial class LocalClient(
    NodeRegistrar registrar,
    NodeAgents agents,
    NodeAgentStates states,
    ServerSettings settings,
    CurrentMode mode,
    ILoggerFactory logs) : ISimulationComponent
{
    private static readonly TimeSpan ReturnDelay = TimeSpan.FromSeconds(1);

    private readonly ILogger _log = logs.CreateLogger("client");
    private Uri? _address;
    private UuidKey _id;
    private Stage _stage;
    private DateTimeOffset? _due;
    private bool _hasStarted;

    // The health that a test has set belongs to the machine, so it outlasts a restart and a purge.
    private IReadOnlyDictionary<string, DriverInfo>? _lastDrivers;

    private enum Stage
    {
        /// <summary>The node waits for its registration.</summary>
        Coming,

        /// <summary>The node was purged and will register again.</summary>
        Returning,

        /// <summary>The node has registered and will send its first heartbeat.</summary>
        Registered,

        Ready,
    }

    public string Name => "local client";

    public bool IsEnabled => settings.Client.Enabled;

    /// <summary>Sets the address of the server. It is called between two steps.</summary>
    public void SetAddress(Uri address) => _address = address;

    public void OnReplaced(Snapshot snapshot)
    {
        _id = LocalClients.IdOf(snapshot.Identity.ServerId);
        _lastDrivers = snapshot.Nodes.Find(_id)?.Record.Drivers;
        // A machine that is off skips the registration, because a registration would start it.
        Enter(states.Of(_id).IsOff ? Stage.Ready : Stage.Coming);
    }

    public void OnCommitted(Snapshot snapshot, IReadOnlyList<StateChange> changes)
    {
        if (!changes.IdsIn(StateTable.Nodes).Contains(_id))
        {
            return;
        }

        if (snapshot.Nodes.Find(_id) is { } row)
        {
            _lastDrivers = row.Record.Drivers;
        }
        else if (_stage is not (Stage.Coming or Stage.Returning))
        {
            Enter(Stage.Returning);
        }
    }

    public async ValueTask<StepResult> StepAsync(SimulationContext context)
    {
        if (_address is null || _stage is Stage.Ready)
        {
            return StepResult.Idle;
        }

        if (_stage is Stage.Registered)
        {
            Expect(await agents.ReportStatusAsync(_id, NodeStatus.Ready));
            LogRegistered(_log, _id);
            Enter(Stage.Ready);
            return StepResult.Acted;
        }

        _due ??= DueAfter(context.Now);
        if (context.Now < _due)
        {
            return StepResult.Until(_due);
        }

        var node = DriverHealth.Restore(LocalClients.CreateNode(_id, mode.Settings, _address), _lastDrivers);
        // The agent starts together with the server. It keeps running when the state is replaced.
        Expect(await registrar.RegisterAsync([node], restartsAgents: !_hasStarted));
        _hasStarted = true;
        Enter(Stage.Registered);
        return StepResult.Acted;
    }

    private static void Expect<T>(Outcome<T> outcome)
    {
        if (!outcome.Succeeded(out _, out var error))
        {
            throw new InvalidOperationException(error.Text);
        }
    }

    private DateTimeOffset DueAfter(DateTimeOffset now)
    {
        if (_stage is Stage.Returning)
        {
            return now + ReturnDelay;
        }
        // If the clock stands still, the registration must not wait for it.
        return settings.Clock.Mode is ClockMode.Manual
            ? now
            : new(now.Ticks - (now.Ticks % TimeSpan.TicksPerSecond) + TimeSpan.TicksPerSecond, now.Offset);
    }

    private void Enter(Stage stage)
    {
        _stage = stage;
        _due = null;
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "node registration complete: node_id={Node}")]
    private static partial void LogRegistered(ILogger logger, UuidKey node);
}
