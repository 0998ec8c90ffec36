using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator;

/// <summary>The endpoints that export and import the state: GET and PUT /_emulator/state.</summary>
internal static class StateControl
{
    public static void MapState(this IEndpointRouteBuilder control, ClusterServices cluster)
    {
        control.MapGet("/state", context => WriteAsync(context, cluster.Emulator.States.Export)).Describe(() => StateDocs.Export);
        control.MapPut("/state", context => ImportAsync(context, cluster.Emulator.States)).Describe(() => StateDocs.Import);
    }

    /// <summary>
    /// Responds with an exported state. Secrets are included only on request, because documents are stored in files and shared with others.
    /// </summary>
    public static Task WriteAsync(HttpContext context, Func<bool, StateDocument> export)
    {
        var secrets = context.Request.Query["secrets"].ToString();
        if (secrets is not ("" or "true" or "false"))
        {
            return ControlJson.RejectAsync(context, ["secrets: is not true or false."]);
        }

        context.Response.ContentType = "application/json";
        return JsonSerializer.SerializeAsync(
            context.Response.Body, export(secrets == "true"), ModelJson.Default.StateDocument, context.RequestAborted);
    }

    private static async Task ImportAsync(HttpContext context, ClusterStates states)
    {
        if (await ControlBody.ReadOrRejectAsync(context) is not { } body)
        {
            return;
        }

        var errors = ControlBody.ErrorsOf(context);
        if (StateDocumentReader.Read(body, errors) is { } document)
        {
            await ControlJson.WriteIndexAsync(context, await states.ImportAsync(document));
        }
        else
        {
            await ControlJson.RejectAsync(context, errors);
        }
    }
}

/// <summary>The endpoint that returns the JSON schema of seeds, for editors and validators: GET /_emulator/schema/seed.json.</summary>
internal static class SchemaControl
{
    private const string Resource = "NomadNodes.Seeds.seed.schema.json";

    private static readonly EndpointDoc Doc = ControlDocs.Call(
        "Get the JSON schema of seeds and exported states",
        "",
        null,
        ControlDocs.Response("The schema.", """{"$schema": "https://json-schema.org/draft/2020-12/schema"}"""));

    public static void MapSchema(this IEndpointRouteBuilder control) => control.MapGet("/schema/seed.json", WriteAsync).Describe(() => Doc);

    private static async Task WriteAsync(HttpContext context)
    {
        context.Response.ContentType = "application/schema+json";
        await using var schema = typeof(SchemaControl).Assembly.GetManifestResourceStream(Resource)
            ?? throw new InvalidOperationException("The schema of seeds is not in the assembly.");
        await schema.CopyToAsync(context.Response.Body, context.RequestAborted);
    }
}

/// <summary>The API document of export and import.</summary>
internal static class StateDocs
{
    public static readonly EndpointDoc Export = new("Export the whole state as one document")
    {
        Description =
            "Any server can import it. On import without secrets, existing nodes and tokens keep theirs, and others get new ones.",
        Parameters = [ControlDocs.Secrets, ControlDocs.Token],
        Responses =
        [
            ControlDocs.Response("The state.", new Example("""{"Index": 21, "NodePools": [], "Nodes": []}""", typeof(StateDocument))),
            ControlDocs.Invalid("secrets: is not true or false."),
            ControlDocs.Rejected,
        ],
    };

    public static readonly EndpointDoc Import = new("Replace the whole state")
    {
        Description = "An exported document, or a seed with node pools, nodes, namespaces, jobs and allocations.",
        Parameters = [ControlDocs.Token],
        Body = new BodyDoc(
            "The state.",
            new Example(
                """{"NodePools": [{"Name": "gpu"}], "Nodes": [{"ID": "1ac61e33-a465-2ace-f63f-cffa1285e7eb", "Name": "mew", "Datacenter": "dc1", "NodePool": "gpu"}]}""",
                typeof(StateDocument))),
        Responses = [ControlDocs.Index("Done."), ControlDocs.Invalid("Nodes[0].ID: 'x' is not a valid UUID."), ControlDocs.Rejected],
    };
}
