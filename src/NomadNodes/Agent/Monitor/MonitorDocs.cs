using NomadNodes.Http;
using NomadNodes.Nodes;

namespace NomadNodes.Agent;

/// <summary>The API document of the endpoint for the log.</summary>
internal static class MonitorDocs
{
    public static readonly EndpointDoc Monitor = new("Stream the server's log")
    {
        Description = "The stream contains new lines until the connection ends. Its level does not depend on the level of the server's "
            + "log. There are no separators between frames. All agents have the same log. The parameter `log_include_location` is "
            + "validated, but has no effect. The request requires agent:read.",
        Parameters =
        [
            ParameterDoc.Text(
                "log_level",
                "The minimum level of the lines: trace, debug, info, warn or error. The default is info.",
                "debug").Prefilled(),
            ParameterDoc.Switch("log_json", "Whether each line is a JSON object.", "true"),
            ParameterDoc.Switch("plain", "Whether the lines are sent as plain text and not in frames.", "true").Prefilled(),
            .. AgentDocs.Target,
        ],
        Responses =
        [
            new ResponseDoc(
                200,
                "The lines in base64.",
                ResponseDoc.Json,
                """{"Data": "MjAyNi0xMS0yMlQwMTo0NToyNC45MzdaIFtERUJVR10gaHR0cDogR0VUIC92MS9ub2Rlcwo="}"""),
            new ResponseDoc(200, "The lines, with plain=true.", ResponseDoc.PlainText, "2026-11-22T01:45:24.937Z [INFO]  agent: started"),
            CommonDocs.Error("The log level is unknown", MonitorErrors.UnknownLevel("loud")),
            CommonDocs.Error("log_json is not a boolean", MonitorErrors.BadLogJson("strconv.ParseBool: parsing \"x\": invalid syntax")),
            CommonDocs.Error("plain is not a boolean", MonitorErrors.BadPlain("strconv.ParseBool: parsing \"x\": invalid syntax")),
            CommonDocs.Error("Both a node and a server are specified", MonitorErrors.TwoTargets),
            CommonDocs.Error("The node does not exist", ClientErrors.UnknownNode(400, NodeExamples.NodeId)),
            CommonDocs.Error("The server does not exist", MonitorErrors.UnknownServer("x")),
        ],
    };
}
