using Microsoft.AspNetCore.Http;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Events;

/// <summary>The endpoint of the event stream. See https://developer.hashicorp.com/nomad/api-docs/events.</summary>
internal sealed class EventStreamEndpoints(EventStreams events)
{
    public void Map(EndpointMap map) => map.Read("/v1/event/stream", ReadTopics, Stream, () => EventDocs.Stream);

    /// <summary>Nomad: first the index is read as a signed number, then the topics, and then the common parameters.</summary>
    private static Outcome<TopicSelection> ReadTopics(HttpContext context)
    {
        var query = GoQuery.Parse(RawTarget.Of(context));
        return query.Get("index") is { Length: > 0 } index && !GoInt.TryAtoi(index, out _, out var reason)
            ? EventErrors.InvalidIndex(reason)
            : TopicSelection.Parse(query.All("topic"));
    }

    /// <summary>Nomad: the stream begins for every caller. A caller without the permission receives no events.</summary>
    private Response Stream(ReadRequest request, TopicSelection topics)
    {
        var stream = new EventStreamRequest(request.ValidateRegion(out _), request.Options.Index, topics, request.Namespace, request.Token);
        return Response.Custom(context => SendAsync(context, stream));
    }

    private async Task SendAsync(HttpContext context, EventStreamRequest request)
    {
        var lines = LineStream.Begin(context);
        using var stream = events.Open(request, lines.CutOff);
        if (stream.IsSilent)
        {
            await lines.SendHeadersAsync();
        }

        await using var gone = context.RequestAborted.UnsafeRegister(static stream => ((EventStream)stream!).End(), stream);
        await stream.SendAsync(lines.WriteAsync);
    }
}

/// <summary>The API document of the event stream.</summary>
internal static class EventDocs
{
    public static readonly EndpointDoc Stream = new("Stream events")
    {
        AcceptsAnyRegion = true,
        AcceptsAnyToken = true,
        Description = "Each line is a JSON object: `{}` at once and every 30 s, and one line for each write with matching events. "
            + "The stream continues until the client closes it.",
        Parameters =
        [
            ParameterDoc.Text(
                "topic",
                "A topic in the form Topic or Topic:key. The parameter can be repeated. The default is all topics.",
                "Node"),
            ParameterDoc.Number(
                "index",
                "Begin with the first write that has at least this index. With 0, the stream begins with the oldest event in memory.",
                "0"),
            ParameterDoc.Text("namespace", "The namespace of the events. Nodes and node pools have none.", "default"),
        ],
        Responses =
        [
            new ResponseDoc(
                200,
                "The stream.",
                ResponseDoc.Json,
                """{"Index": 42, "Events": [{"Topic": "Node", "Type": "NodeEligibility", "Key": "f7476465-4d6e-c0de-26d0-e383c49be941", "Namespace": "", "FilterKeys": null, "Index": 42, "Payload": {"Node": {}}}]}"""),
            ResponseDoc.Error(400, "index is not a number", "Unable to parse index: strconv.Atoi: parsing \"abc\": invalid syntax"),
            ResponseDoc.Error(
                400,
                "A topic contains more than one colon",
                "Invalid topic query: error parsing topics: Invalid key value pair for topic, topic: Node:*:*"),
        ],
    };
}
