using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.State;

namespace NomadNodes.Agent;

/// <summary>
/// The workers that process evaluations, as the agent reports them. Their number and types have no effect on the scheduler.
/// </summary>
internal sealed class AgentSchedulers(AgentSelf self, ClusterLifetime lifetime) : IStatefulService
{
    private const string Core = "_core";

    // The limit of this server, because the response contains each worker.
    private const int MaxWorkers = 1024;

    private static readonly string[] AllTypes = ["batch", "system", "sysbatch", "service", Core];
    private static readonly WorkerConfiguration Initial = new(1, AllTypes);

    private volatile WorkerConfiguration _workers = Initial;

    /// <summary>Writes the workers as JSON.</summary>
    public byte[] Workers() => WireBytes.Of(this, static (w, schedulers) =>
    {
        var (count, types) = schedulers._workers;
        w.BeginObject();
        w.Name("schedulers"u8);
        w.BeginArray();
        for (var i = 0; i < count; i++)
        {
            w.BeginObject();
            w.List("enabled_schedulers"u8, types);
            w.Member("id"u8, schedulers.WorkerId(i));
            w.Member("started"u8, schedulers.Started);
            w.Member("status"u8, "Started");
            w.Member("workload_status"u8, "WaitingToDequeue");
            w.EndObject();
        }

        w.EndArray();
        w.Member("server_id"u8, schedulers.ServerName);
        w.EndObject();
    });

    /// <summary>Writes the number of workers and their types as JSON.</summary>
    public byte[] Configuration() => WireBytes.Of(this, static (w, schedulers) =>
    {
        var (count, types) = schedulers._workers;
        w.BeginObject();
        w.List("enabled_schedulers"u8, types);
        w.Member("num_schedulers"u8, (long)count);
        w.Member("server_id"u8, schedulers.ServerName);
        w.EndObject();
    });

    /// <summary>Returns null if the configuration is valid. Nomad: a configuration must contain the type _core.</summary>
    public ApiError? Configure(SchedulerWorkersRequest request)
    {
        if (request.Count is < 0 or > MaxWorkers || request.Types is not { } types || !types.Contains(Core) || types.Except(AllTypes).Any())
        {
            return ServerErrors.InvalidWorkers;
        }

        _workers = new WorkerConfiguration((int)request.Count, [.. types]);
        return null;
    }

    /// <summary>Nomad: the workers belong to the agent and not to the stored state, so only a reset and a restart change them.</summary>
    public void OnReplaced(Replacement replacement) => _workers = replacement.Kind is ReplacementKind.Reset ? Initial : _workers;

    private Timestamp Started => Timestamp.FromDateTimeOffset(lifetime.StartedAt);

    private string ServerName => self.MemberName;

    private string WorkerId(int number) =>
        HashedId.Of(number == 0 ? $"nomadnodes scheduler of {self.Id}" : $"nomadnodes scheduler {number} of {self.Id}").ToString();

    private sealed record WorkerConfiguration(int Count, IReadOnlyList<string> Types);
}

/// <summary>The body of PUT /v1/agent/schedulers/config.</summary>
internal sealed class SchedulerWorkersRequest
{
    public static readonly GoObject<SchedulerWorkersRequest> Form =
        new GoObject<SchedulerWorkersRequest>("agent.schedulerWorkerConfigRequest")
            .Int("num_schedulers", (r, v) => r.Count = v)
            .Member("enabled_schedulers", GoKinds.Strings, r => r.Types, (r, v) => r.Types = v);

    public long Count { get; private set; }

    public List<string>? Types { get; private set; }
}
