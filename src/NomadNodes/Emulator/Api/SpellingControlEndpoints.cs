using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Api;

/// <summary>The endpoint that finds misspelled members in Nomad's objects. Nomad's own endpoints ignore them.</summary>
internal static class SpellingControlEndpoints
{
    public static void MapSpelling(this RouteGroupBuilder control) =>
        control.MapPost("/spelling", Check).Describe(() => SpellingDocs.Check);

    private static ControlResult<Spelling> Check(ControlBody<SpellingRequest> body) => new Spelling(body.Value.Misspelled);
}

/// <param name="Misspelled">One message for each unknown member whose name is similar to a known one.</param>
internal sealed record Spelling(IReadOnlyList<string> Misspelled);

/// <summary>The body of POST /_emulator/spelling. Each member is an object or a list of objects.</summary>
internal sealed record SpellingRequest(IReadOnlyList<string> Misspelled) : IControlRequest<SpellingRequest>
{
    private static readonly Dictionary<string, JsonTypeInfo> Types = new(StringComparer.OrdinalIgnoreCase)
    {
        ["Node"] = ModelJson.Default.Node,
        ["NodePool"] = ModelJson.Default.NodePool,
        ["Job"] = ModelJson.Default.Job,
        ["Token"] = ModelJson.Default.ACLToken,
    };

    public static IReadOnlyList<string> Fields => [.. Types.Keys];

    public static SpellingRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors) => CheckedJson.Parse(body, errors, Read);

    private static SpellingRequest? Read(JsonElement root, DocumentErrors errors)
    {
        if (root.ValueKind != JsonValueKind.Object)
        {
            errors.Add("The body is not a JSON object. Send a form such as {\"Job\": {…}}.");
            return null;
        }

        CheckedJson.RejectOthers(root, Types.Keys, errors);
        var found = new DocumentErrors();
        foreach (var (name, type) in Types)
        {
            var member = CheckedJson.FindMember(root, name) ?? default;
            foreach (var element in member.ValueKind == JsonValueKind.Array ? member.EnumerateArray().ToList() : [member])
            {
                MemberCheck.Find(element, type, name, found);
            }
        }

        // An unknown member that is not similar to a known one can belong to a newer Nomad, so it is not reported.
        return new SpellingRequest(found.Misspellings);
    }
}
