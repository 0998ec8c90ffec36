using NomadNodes.Http;

namespace NomadNodes.Events;

/// <summary>The API document of the event stream.</summary>
internal static class EventDocs
{
    public static readonly EndpointDoc Stream = new("Stream events")
    {
        AcceptsAnyRegion = true,
        AcceptsAnyToken = true,
        Description = "Each line is a JSON object: `{}` at once and every 30 s, and one line for each write with matching events. The "
            + "stream continues until the client closes it. There are no events of variables, and "
            + "[a few other details](compatibility.md#other-endpoints) differ from a real server.",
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
