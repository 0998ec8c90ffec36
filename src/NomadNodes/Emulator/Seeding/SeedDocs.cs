using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Seeding;

/// <summary>The API document of the endpoints for seeds.</summary>
internal static class SeedDocs
{
    public static readonly EndpointDoc List = ControlDocs.Call(
        "List the seeds",
        "The response lists the [seeds](seed-a-cluster.md#choose-the-seed) that a reset and a new cluster accept. `Default` is the seed "
            + "that a reset uses if its body names none.",
        null,
        ControlDocs.Response("The names.", """{"Seeds": ["demo", "empty"], "Default": "demo"}"""),
        "Seeds:Directory: '/seeds' cannot be read: Access to the path '/seeds' is denied.");

    public static readonly EndpointDoc Schema = ControlDocs.Call(
        "Get the JSON schema of seeds and exported states",
        "An editor can use the schema to check a seed while you [write it](seed-a-cluster.md#write-a-seed).",
        null,
        new ResponseDoc(200, "The schema.", "application/schema+json", """{"$schema": "https://json-schema.org/draft/2020-12/schema"}"""));
}
