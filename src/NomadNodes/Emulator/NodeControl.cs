using System.Text.Json;
using System.Text.Json.Serialization;
using FluentValidation;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Errors;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Simulation;

namespace NomadNodes.Emulator;

/// <summary>The endpoints that replace the RPC calls of node agents: registrations, statuses, events, heartbeats and removal.</summary>
internal static class NodeControl
{
    private static readonly StatusValidator StatusRules = new();

    public static void MapAgents(this IEndpointRouteBuilder control, ClusterServices cluster, ClockDriver clock)
    {
        control.MapPut("/nodes", context => RegisterAsync(context, cluster.Nodes.Agents)).Describe(() => NodeControlDocs.Register);
        var node = control.MapGroup("/node/{id}");
        node.MapGet("/", context => ControlNode.ShowAsync(context, cluster.Nodes.Agents.FindAsync)).Describe(() => NodeControlDocs.Show);
        node.MapPut("/status", context => StatusAsync(context, cluster.Nodes.Agents)).Describe(() => NodeControlDocs.Status);
        node.MapPut("/events", context => EventsAsync(context, cluster.Nodes.Agents)).Describe(() => NodeControlDocs.Events);
        node.MapPut("/heartbeat", context => HeartbeatAsync(context, cluster.Nodes.Agents)).Describe(() => NodeControlDocs.Heartbeat);
        node.MapPut("/expire", context => ExpireAsync(context, cluster.Nodes.Agents, clock)).Describe(() => NodeControlDocs.Expire);
        node.MapPut("/silence", context => SilenceAsync(context, cluster.Nodes.Agents)).Describe(() => NodeControlDocs.Silence);
        node.MapPut("/reachable", context => ReachableAsync(context, cluster.Nodes.Agents)).Describe(() => NodeControlDocs.Reachable);
        node.MapDelete("/", context => ControlNode.ActAsync(context, cluster.Nodes.Agents.RemoveAsync))
            .Describe(() => NodeControlDocs.Remove);
    }

    private static async Task RegisterAsync(HttpContext context, NodeAgents agents)
    {
        if (await ControlBody.ReadOrRejectAsync(context) is not { } body)
        {
            return;
        }

        var errors = ControlBody.ErrorsOf(context);
        var request = NodesRequest.Parse(body, errors);
        if (request is not null)
        {
            errors.AddRange(NodeValidation.ValidateSent(request.Nodes, request.IsAlone));
        }

        if (request is null || errors.Count > 0)
        {
            await ControlJson.RejectAsync(context, errors);
            return;
        }

        var outcome = await agents.RegisterAsync(request.Nodes, request.Fill);
        if (!outcome.Succeeded(out var registered, out var error))
        {
            await ControlJson.RejectAsync(context, error);
        }
        else
        {
            await ControlJson.WriteAsync(
                context,
                new { registered.Index, Nodes = registered.Nodes.Select(node => new { node.ID, node.SecretID }) });
        }
    }

    private static async Task StatusAsync(HttpContext context, NodeAgents agents)
    {
        if (await ControlBody.ReadOrRejectAsync(context, StatusRules) is not { } request)
        {
            return;
        }

        await ControlNode.ActAsync(context, id => agents.ReportStatusAsync(id, request.Status!));
    }

    private static async Task EventsAsync(HttpContext context, NodeAgents agents)
    {
        if (await ControlBody.ReadOrRejectAsync(context) is not { } body)
        {
            return;
        }

        var errors = ControlBody.ErrorsOf(context);
        if (EventsRequest.Parse(body, errors) is { } events)
        {
            await ControlNode.ActAsync(context, id => agents.AddEventsAsync(id, events));
        }
        else
        {
            await ControlJson.RejectAsync(context, errors);
        }
    }

    private static async Task HeartbeatAsync(HttpContext context, NodeAgents agents)
    {
        if (await ControlBody.ReadOrRejectAsync<NoRequest>(context) is not null)
        {
            await ControlNode.ActAsync(context, agents.HeartbeatAsync);
        }
    }

    // On a real cluster, seconds pass between a missed heartbeat and the next one. So the node's allocations are dealt with before the
    // response.
    private static async Task ExpireAsync(HttpContext context, NodeAgents agents, ClockDriver clock)
    {
        if (await ControlBody.ReadOrRejectAsync<NoRequest>(context) is not null)
        {
            await ControlNode.ActAsync(context, async id =>
            {
                var index = await agents.ExpireAsync(id);
                await clock.AdvanceAsync(TimeSpan.Zero, context.RequestAborted);
                return index;
            });
        }
    }

    private static async Task SilenceAsync(HttpContext context, NodeAgents agents)
    {
        if (await ControlBody.ReadOrRejectAsync(context, SilenceRequest.Rules) is not { } request)
        {
            return;
        }

        await ControlNode.ShowAsync(context, id => agents.SetSilentAsync(id, request.Silent!.Value));
    }

    private static async Task ReachableAsync(HttpContext context, NodeAgents agents)
    {
        if (await ControlBody.ReadOrRejectAsync(context, ReachableRequest.Rules) is not { } request)
        {
            return;
        }

        await ControlNode.ShowAsync(context, id => agents.SetReachableAsync(id, request.Reachable!.Value));
    }
}

/// <summary>Handles requests for the node that the path names.</summary>
internal static class ControlNode
{
    /// <summary>Runs a write and responds with its index.</summary>
    public static async Task ActAsync(HttpContext context, Func<UuidKey, Task<Outcome<ulong>>> act)
    {
        if (await IdOrRejectAsync(context) is not { } id)
        {
            return;
        }

        var outcome = await act(id);
        if (outcome.Succeeded(out var index, out var error))
        {
            await ControlJson.WriteIndexAsync(context, index);
        }
        else
        {
            await ControlJson.RejectAsync(context, error);
        }
    }

    /// <summary>Responds with a node and the state of its agent.</summary>
    public static async Task ShowAsync(HttpContext context, Func<UuidKey, Task<Outcome<NodeAgentView>>> find)
    {
        if (await IdOrRejectAsync(context) is not { } id)
        {
            return;
        }

        if ((await find(id)).Succeeded(out var view, out var error))
        {
            await ControlJson.WriteAsync(context, Describe(view));
        }
        else
        {
            await ControlJson.RejectAsync(context, error);
        }
    }

    private static object Describe(NodeAgentView view) => new
    {
        view.Node.ID,
        view.Node.Name,
        view.Node.Status,
        view.Agent.Silent,
        view.Agent.Reachable,
        view.Agent.LastHeartbeat,
    };

    private static async Task<UuidKey?> IdOrRejectAsync(HttpContext context)
    {
        var text = (string)context.Request.RouteValues["id"]!;
        if (UuidKey.TryParse(text, out var key, out _) && key is not null)
        {
            return key;
        }

        await ControlJson.RejectAsync(
            context,
            [$"'{text}' is not a full node ID. Use all 36 characters, as in f7476465-4d6e-c0de-26d0-e383c49be941."]);
        return null;
    }
}

/// <summary>The body of requests without parameters, which can be missing or an empty object.</summary>
internal sealed class NoRequest;

/// <summary>The body of PUT /_emulator/node/:id/silence.</summary>
internal sealed class SilenceRequest
{
    public static IValidator<SilenceRequest> Rules { get; } = new Validator();

    public bool? Silent { get; set; }

    private sealed class Validator : AbstractValidator<SilenceRequest>
    {
        public Validator() => RuleFor(request => request.Silent).NotNull().WithMessage("Silent: is missing. Use true or false.");
    }
}

/// <summary>The body of PUT /_emulator/node/:id/reachable.</summary>
internal sealed class ReachableRequest
{
    public static IValidator<ReachableRequest> Rules { get; } = new Validator();

    public bool? Reachable { get; set; }

    private sealed class Validator : AbstractValidator<ReachableRequest>
    {
        public Validator() => RuleFor(request => request.Reachable).NotNull().WithMessage("Reachable: is missing. Use true or false.");
    }
}

/// <summary>The body of PUT /_emulator/node/:id/status.</summary>
internal sealed class StatusRequest
{
    [JsonConverter(typeof(StatusConverter))]
    public string? Status { get; set; }
}

internal sealed class StatusValidator : AbstractValidator<StatusRequest>
{
    public StatusValidator() => RuleFor(request => request.Status)
        .Must(status => status is not null && NodeStatus.All.Contains(status))
        .WithMessage((_, status) => Suggestion.NotOneOf("Status", status, NodeStatus.All));
}

/// <summary>The body of PUT /_emulator/node/:id/events: a list of node events. Timestamp is optional.</summary>
internal static class EventsRequest
{
    private const string NoList = "The body is not a list of events. Send [{\"Message\": \"…\", \"Subsystem\": \"Driver\"}].";

    private static readonly EventValidator Rules = new();

    /// <returns>The events, or null if there are errors.</returns>
    public static IReadOnlyList<NodeEvent>? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors)
    {
        if (!body.IsEmpty)
        {
            return CheckedJson.Parse<List<NodeEvent>>(body, errors, Read);
        }

        errors.Add(NoList);
        return null;
    }

    private static List<NodeEvent>? Read(JsonElement root, DocumentErrors errors)
    {
        if (root.ValueKind != JsonValueKind.Array || root.GetArrayLength() == 0)
        {
            errors.Add(NoList);
            return null;
        }

        var events = CheckedJson.ReadList(root, ModelJson.Default.NodeEvent, "", errors);
        // After an error, the list is shorter, and the positions in further errors would be wrong.
        if (errors.Count == 0)
        {
            errors.AddRange(events.SelectMany((one, i) => Rules.Validate(one).Errors.Select(error => $"[{i}].{error.ErrorMessage}")));
        }

        return events;
    }

    private sealed class EventValidator : AbstractValidator<NodeEvent>
    {
        public EventValidator() => RuleFor(one => one.Message).NotEmpty().WithMessage("Message: is empty. Give it a value.");
    }
}

/// <summary>The body of PUT /_emulator/nodes: one node, a list of nodes, or <c>{"Nodes": […], "Fill": true}</c>.</summary>
internal sealed record NodesRequest(IReadOnlyList<Node> Nodes, bool Fill, bool IsAlone = false)
{
    private static readonly string[] Members = [nameof(Nodes), nameof(Fill)];

    /// <returns>The request, or null if the body has none of these forms.</returns>
    public static NodesRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors)
    {
        if (!body.IsEmpty)
        {
            return CheckedJson.Parse(body, errors, Read);
        }

        errors.Add("The body is empty. Send a node, a list of nodes, or {\"Nodes\": […], \"Fill\": true}.");
        return null;
    }

    private static NodesRequest? Read(JsonElement root, DocumentErrors errors)
    {
        switch (root.ValueKind)
        {
            case JsonValueKind.Array:
                return new NodesRequest(DocumentNode.ReadList(root, errors), false);
            case JsonValueKind.Object when CheckedJson.FindMember(root, nameof(Nodes)) is { } nodes:
                return ReadWrapped(root, nodes, errors);
            case JsonValueKind.Object:
                return CheckedJson.Read(root, ModelJson.Default.Node, "", errors) is { } node
                    ? new NodesRequest([DocumentNode.Complete(node, root, "", errors)], false, IsAlone: true)
                    : null;
            default:
                errors.Add("The body is not a JSON object or list.");
                return null;
        }
    }

    private static NodesRequest ReadWrapped(JsonElement root, JsonElement nodes, DocumentErrors errors)
    {
        CheckedJson.RejectOthers(root, Members, errors);
        var fill = CheckedJson.FindMember(root, nameof(Fill))?.ValueKind;
        if (fill is not (null or JsonValueKind.True or JsonValueKind.False))
        {
            errors.Add("Fill: is not true or false.");
        }

        if (nodes.ValueKind == JsonValueKind.Array)
        {
            return new NodesRequest(DocumentNode.ReadList(nodes, errors), fill == JsonValueKind.True);
        }

        errors.Add("Nodes: is not a list.");
        return new NodesRequest([], false);
    }
}

/// <summary>The API document of the endpoints that act as the client of a node.</summary>
internal static class NodeControlDocs
{
    private const string View =
        """{"ID": "f7476465-4d6e-c0de-26d0-e383c49be941", "Status": "ready", "Silent": false, "Reachable": true, "LastHeartbeat": null}""";

    public static readonly EndpointDoc Show = ControlDocs.Node(
        "Show how a node's client behaves",
        "Whether it is silent, whether the server can reach it, and when it sent its last heartbeat.",
        null,
        ControlDocs.Response("The client.", View));

    public static readonly EndpointDoc Status = ControlDocs.Node(
        "Report a node's status",
        "Index is 0 if the node had this status already.",
        new BodyDoc("initializing, ready, down or disconnected.", new Example("""{"Status": "ready"}""", typeof(StatusRequest))),
        ControlDocs.Index("Done."));

    public static readonly EndpointDoc Events = ControlDocs.Node(
        "Report node events",
        "An event without a Timestamp gets the current time.",
        new BodyDoc(
            "A list of events.",
            new Example("""[{"Message": "disk full", "Subsystem": "Storage", "Details": {"volume": "data"}}]""", typeof(NodeEvent))),
        ControlDocs.Index("Done."));

    public static readonly EndpointDoc Heartbeat = ControlDocs.Node(
        "Send a heartbeat",
        "The node becomes ready, as after the heartbeat of a real client. Returns 409 for a silent node.",
        new BodyDoc("An empty object or no body.", "{}", Required: false),
        ControlDocs.Index("Done."));

    public static readonly EndpointDoc Expire = ControlDocs.Node(
        "Expire a node's heartbeat",
        "The node goes down now, as if no heartbeat had arrived within its TTL.",
        new BodyDoc("An empty object or no body.", "{}", Required: false),
        ControlDocs.Index("Done."));

    public static readonly EndpointDoc Silence = ControlDocs.Node(
        "Stop or resume a node's heartbeats",
        "A silent node goes down when its TTL is over.",
        new BodyDoc("Silent or not.", new Example("""{"Silent": true}""", typeof(SilenceRequest))),
        ControlDocs.Response("The client.", View));

    public static readonly EndpointDoc Reachable = ControlDocs.Node(
        "Make a node's client reachable or unreachable",
        "Requests that the server forwards to an unreachable client fail.",
        new BodyDoc("Reachable or not.", new Example("""{"Reachable": false}""", typeof(ReachableRequest))),
        ControlDocs.Response("The client.", View));

    public static readonly EndpointDoc Remove = ControlDocs.Node(
        "Remove a node", "Its client does not register again.", null, ControlDocs.Index("Done."));

    public static readonly EndpointDoc Register = new("Register nodes, as their clients would")
    {
        Description = "One node, a list, or an object with Nodes and Fill. Either all nodes register or none. ID, Name, Datacenter and "
            + "SecretID are generated if they are left out. With Fill, so are the attributes and resources of a typical machine.",
        Parameters = [ControlDocs.Token],
        Body = new BodyDoc(
            "The nodes.",
            new Example("""{"Nodes": [{"Name": "web-1", "NodePool": "gpu", "Status": "ready"}], "Fill": true}""", typeof(NodesRequest))),
        Responses =
        [
            ControlDocs.Response(
                "Registered. Index is that of the last node.",
                """{"Index": 22, "Nodes": [{"ID": "f7476465-4d6e-c0de-26d0-e383c49be941", "SecretID": "46b6f5b4-0d4c-4b0b-9a58-6a1c5f1d4f11"}]}"""),
            ControlDocs.Invalid("Nodes[0].Status: 'up' is not one of initializing, ready, down, disconnected."),
            ControlDocs.Rejected,
        ],
    };
}
