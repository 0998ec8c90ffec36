using System.Text.Json;
using NomadNodes.Emulator.Binding;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Nodes;

/// <summary>The body of PUT /_emulator/node/:id/terminate.</summary>
/// <param name="ByService">False if the end is the test's own failure. Otherwise, the tested service has ordered it.</param>
internal sealed record TerminateRequest(bool? ByService) : IControlRequest<TerminateRequest>
{
    public static TerminateRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors) =>
        body.IsEmpty ? new TerminateRequest(ByService: null) : CheckedJson.Parse(body, errors, Read);

    public static bool? ReadByService(JsonElement root, DocumentErrors errors)
    {
        if (CheckedJson.FindMember(root, nameof(ByService)) is not { ValueKind: not JsonValueKind.Null } value)
        {
            return null;
        }

        if (value.ValueKind is not (JsonValueKind.True or JsonValueKind.False))
        {
            errors.Add("ByService: is not true or false.");
        }

        return value.ValueKind is JsonValueKind.True;
    }

    private static TerminateRequest? Read(JsonElement root, DocumentErrors errors)
    {
        if (root.ValueKind != JsonValueKind.Object)
        {
            errors.Add("The body is not a JSON object.");
            return null;
        }

        CheckedJson.RejectOthers(root, [nameof(ByService)], errors);
        return new TerminateRequest(ReadByService(root, errors));
    }
}
