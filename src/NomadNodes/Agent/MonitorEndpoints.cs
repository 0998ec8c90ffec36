using Microsoft.AspNetCore.Http;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Nodes;

namespace NomadNodes.Agent;

/// <summary>The endpoint that streams the server's log. See https://developer.hashicorp.com/nomad/api-docs/agent#stream-logs.</summary>
internal sealed class MonitorEndpoints(LogTap log, AgentTargets targets, CancellationToken stopping)
{
    /// <summary>Nomad: the endpoint's own parameters are validated before the common ones.</summary>
    public void Map(EndpointMap map) =>
        map.Read(
            "/v1/agent/monitor",
            static context => MonitorRequest.Bind(GoQuery.Parse(RawTarget.Of(context))),
            MonitorAsync,
            () => MonitorDocs.Monitor);

    private ValueTask<Response> MonitorAsync(ReadRequest request, MonitorRequest monitor)
    {
        if (!request.Authorize(Permission.AgentRead, out var error)
            || (error = targets.Validate(monitor.NodeId, monitor.ServerId)) is not null)
        {
            return ValueTask.FromResult<Response>(error);
        }

        return ValueTask.FromResult(Response.Custom(context => SendAsync(context, monitor)));
    }

    private async Task SendAsync(HttpContext context, MonitorRequest monitor)
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, stopping);
        using var listener = log.Listen(monitor.Level, monitor.IsJson);
        await SendAsync(FrameStream.Begin(context, monitor.IsPlain), listener, ending.Token);
    }

    private static async Task SendAsync(FrameStream frames, LogListener listener, CancellationToken ending)
    {
        if (!await frames.BeginAsync())
        {
            return;
        }

        while (await listener.NextAsync(ending) is { } line)
        {
            if (!await frames.WriteAsync(line))
            {
                return;
            }
        }
    }
}

/// <summary>The API document of the endpoint for the log.</summary>
internal static class MonitorDocs
{
    public static readonly EndpointDoc Monitor = new("Stream the server's log")
    {
        Description = "The stream contains new lines until the connection ends. Its level does not depend on the level of the server's "
            + "log. There are no separators between frames. The request requires agent:read.",
        Parameters =
        [
            ParameterDoc.Text(
                "log_level",
                "The minimum level of the lines: trace, debug, info, warn or error. The default is info.",
                "debug"),
            ParameterDoc.Switch("log_json", "Whether each line is a JSON object.", "true"),
            ParameterDoc.Switch("plain", "Whether the lines are sent as plain text and not in frames.", "true"),
            .. AgentDocs.Target,
        ],
        Responses =
        [
            new ResponseDoc(
                200,
                "The lines in base64 or, with plain=true, as text.",
                ResponseDoc.Json,
                """{"Data": "MjAyNi0xMS0yMlQwMTo0NToyNC45MzdaIFtERUJVR10gaHR0cDogR0VUIC92MS9ub2Rlcwo="}"""),
            CommonDocs.Error("The log level is unknown", MonitorErrors.UnknownLevel("loud")),
            CommonDocs.Error("log_json is not a boolean", MonitorErrors.BadLogJson("strconv.ParseBool: parsing \"x\": invalid syntax")),
            CommonDocs.Error("plain is not a boolean", MonitorErrors.BadPlain("strconv.ParseBool: parsing \"x\": invalid syntax")),
            CommonDocs.Error("Both a node and a server are specified", MonitorErrors.TwoTargets),
            CommonDocs.Error("The node does not exist", ClientErrors.UnknownNode(400, NodeExamples.NodeId)),
            CommonDocs.Error("The server does not exist", MonitorErrors.UnknownServer("x")),
        ],
    };
}
