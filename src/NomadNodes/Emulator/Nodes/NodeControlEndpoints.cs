using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Simulation;

namespace NomadNodes.Emulator.Nodes;

/// <summary>The endpoints that replace the RPC calls of node agents: registrations, statuses, events, heartbeats and removal.</summary>
internal static class NodeControlEndpoints
{
    public static void MapNodeAgents(this RouteGroupBuilder control)
    {
        control.MapPut("/nodes", RegisterAsync).Describe(() => NodeControlDocs.Register);

        var node = control.MapGroup("/node/{id}");
        node.MapGet("", ShowAsync).Describe(() => NodeControlDocs.Show);
        node.MapPut("/status", SetStatusAsync).Describe(() => NodeControlDocs.Status);
        node.MapPut("/events", AddEventsAsync).Describe(() => NodeControlDocs.Events);
        node.MapPut("/driver", SetDriverAsync).Describe(() => NodeControlDocs.Driver);
        node.MapPut("/heartbeat", HeartbeatAsync).Describe(() => NodeControlDocs.Heartbeat);
        node.MapPut("/expire", ExpireAsync).Describe(() => NodeControlDocs.Expire);
        node.MapPut("/silence", SetSilentAsync).Describe(() => NodeControlDocs.Silence);
        node.MapPut("/reachable", SetReachableAsync).Describe(() => NodeControlDocs.Reachable);
        node.MapPut("/usage", SetUsageAsync).Describe(() => NodeControlDocs.Usage);
        node.MapPut("/terminate", TerminateAsync).Describe(() => NodeControlDocs.Terminate);
        node.MapPut("/reboot", RebootAsync).Describe(() => NodeControlDocs.Reboot);
        node.MapDelete("", RemoveAsync).Describe(() => NodeControlDocs.Remove);
    }

    private static async Task<ControlResult<RegistrationResponse>> RegisterAsync(ControlBody<NodesRequest> body, NodeRegistrar registrar) =>
        (await registrar.RegisterAsync(body.Value.Nodes, body.Value.Fills, body.Value.Boots)).ToResult(registered =>
            new RegistrationResponse(registered.Index, registered.Nodes.Select(node => new RegisteredNode(node.ID, node.SecretID))));

    private static async Task<ControlResult<NodeAgentResponse>> ShowAsync(NodeId node, NodeAgents agents) =>
        (await agents.FindAsync(node.Key)).ToResult(NodeAgentResponse.Of);

    private static async Task<ControlResult<IndexResponse>> SetStatusAsync(
        ControlBody<StatusRequest> body, NodeId node, NodeAgents agents) =>
        (await agents.ReportStatusAsync(node.Key, body.Value.Status!)).ToResult();

    private static async Task<ControlResult<IndexResponse>> AddEventsAsync(
        ControlBody<EventsRequest> body, NodeId node, NodeAgents agents) =>
        (await agents.AddEventsAsync(node.Key, body.Value.Events)).ToResult();

    private static async Task<ControlResult<IndexResponse>> SetDriverAsync(
        ControlBody<DriverRequest> body, NodeId node, NodeDrivers drivers) =>
        (await drivers.ReportAsync(node.Key, body.Value.ToHealth())).ToResult();

    private static async Task<ControlResult<IndexResponse>> HeartbeatAsync(ControlBody<NoRequest> _, NodeId node, NodeAgents agents) =>
        (await agents.HeartbeatAsync(node.Key)).ToResult();

    // On a real cluster, seconds pass between a missed heartbeat and the next one. The simulation therefore handles the node's allocations
    // before this call responds.
    private static async Task<ControlResult<IndexResponse>> ExpireAsync(
        ControlBody<NoRequest> _, NodeId node, NodeAgents agents, ClockDriver clock, CancellationToken aborted)
    {
        var index = await agents.ExpireAsync(node.Key);
        await clock.AdvanceAsync(TimeSpan.Zero, aborted);
        return index.ToResult();
    }

    private static async Task<ControlResult<NodeAgentResponse>> SetSilentAsync(
        ControlBody<SilenceRequest> body, NodeId node, NodeAgents agents) =>
        (await agents.SetSilentAsync(node.Key, body.Value.Silent!.Value)).ToResult(NodeAgentResponse.Of);

    private static async Task<ControlResult<NodeAgentResponse>> SetReachableAsync(
        ControlBody<ReachableRequest> body, NodeId node, NodeAgents agents) =>
        (await agents.SetReachableAsync(node.Key, body.Value.Reachable!.Value)).ToResult(NodeAgentResponse.Of);

    private static async Task<ControlResult<HostUsage>> SetUsageAsync(ControlBody<UsageRequest> body, NodeId node, NodeAgents agents) =>
        (await agents.SetUsageAsync(node.Key, body.Value.ToUsage())).ToResult(view => view.Agent.Usage);

    private static async Task<ControlResult<IndexResponse>> TerminateAsync(
        ControlBody<TerminateRequest> body, NodeId node, NodeAgents agents) =>
        (await agents.TerminateAsync(node.Key, body.Value.ByService)).ToResult();

    private static async Task<ControlResult<NodeAgentResponse>> RebootAsync(
        ControlBody<RebootRequest> body, NodeId node, NodeAgents agents)
    {
        var (_, meta, attributes, byService) = body.Value;
        return (await agents.RebootAsync(node.Key, body.Value.Times, meta, byService, attributes)).ToResult(NodeAgentResponse.Of);
    }

    private static async Task<ControlResult<IndexResponse>> RemoveAsync(NodeId node, NodeAgents agents) =>
        (await agents.RemoveAsync(node.Key)).ToResult();
}

internal sealed record RegistrationResponse(ulong Index, IEnumerable<RegisteredNode> Nodes);

internal sealed record RegisteredNode(string ID, string SecretID);

/// <summary>A node with the state of its agent.</summary>
internal sealed record NodeAgentResponse(string ID, string Name, string Status, bool Silent, bool Reachable, DateTimeOffset? LastHeartbeat)
{
    private const string Booting = "booting";

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? JoinsAt { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? ReadyAt { get; init; }

    /// <summary>Gets the node that a booting machine will register, which no other endpoint has.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public JsonElement? Node { get; init; }

    public static NodeAgentResponse Of(NodeAgentView view)
    {
        var (node, agent) = view;
        var response = new NodeAgentResponse(node.ID, node.Name, node.Status, agent.Silent, agent.Reachable, agent.LastHeartbeat);
        return agent.Phase switch
        {
            AgentPhase.Booting booting => response with
            {
                Status = Booting,
                JoinsAt = booting.JoinsAt,
                ReadyAt = booting.JoinsAt + booting.ReadyAfter,
                Node = JsonSerializer.SerializeToElement(
                    NodeCanonical.Registered(booting.Node) with { Status = Booting, SecretID = "" }, ModelJson.Default.Node),
            },
            AgentPhase.Off { Boot: { } boot } => response with { JoinsAt = boot.JoinsAt, ReadyAt = boot.JoinsAt + boot.ReadyAfter },
            AgentPhase.Starting starting => response with { ReadyAt = starting.ReadyAt },
            _ => response,
        };
    }
}
