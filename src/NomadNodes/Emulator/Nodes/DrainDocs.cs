using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Nodes;

/// <summary>The API document of the endpoint that explains drains.</summary>
internal static class DrainDocs
{
    public static readonly EndpointDoc List = ControlDocs.Call(
        "List the drains, and explain why they are waiting",
        "`Stuck` is true if a drain can complete only at its deadline, or after a change of the cluster. See "
            + "[the drain never completes](troubleshooting.md#the-drain-never-completes).",
        null,
        ControlDocs.Response("The drains that are in progress.", new Example(
            """{"Drains": [{"ID": "f7476465-4d6e-c0de-26d0-e383c49be941", "Name": "nomad-4", "Deadline": "2026-01-01T01:00:00+00:00", "Stuck": true, "WaitsFor": ["web: no node for the replacement, exhausted: cpu (1)"]}]}""",
            typeof(DrainList))));
}
