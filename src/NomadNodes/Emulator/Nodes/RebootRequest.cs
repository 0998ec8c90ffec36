using System.Runtime.InteropServices;
using System.Text.Json;
using NomadNodes.Model;
using NomadNodes.Nodes;

namespace NomadNodes.Emulator;

/// <summary>The body of PUT /_emulator/node/:id/reboot: <c>{"JoinAfter": "90s", "ReadyAfter": "10s", "Meta": {…}}</c>.</summary>
/// <param name="Times">The times of the boot. A missing one is zero.</param>
/// <param name="Meta">The new static metadata, or null to keep it.</param>
/// <param name="ByService">True if the tested service has ordered the reboot, and false if it is the test's own trouble.</param>
internal sealed record RebootRequest(BootTimes Times, IReadOnlyDictionary<string, string>? Meta, bool? ByService)
    : IControlRequest<RebootRequest>
{
    private static readonly string[] Members = [.. BootMembers.Names, nameof(Meta), nameof(ByService)];

    public static RebootRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors) =>
        body.IsEmpty ? new RebootRequest(BootTimes.None, Meta: null, ByService: null) : CheckedJson.Parse(body, errors, Read);

    private static RebootRequest? Read(JsonElement root, DocumentErrors errors)
    {
        if (root.ValueKind != JsonValueKind.Object)
        {
            errors.Add("The body is not a JSON object.");
            return null;
        }

        CheckedJson.RejectOthers(root, Members, errors);
        var boot = BootMembers.Read(root, "", errors);
        var byService = TerminateRequest.ReadByService(root, errors);
        if (errors.Count > 0)
        {
            return null;
        }

        // The metadata has the rules and the errors that it has in a registration.
        var node = CheckedJson.Read(MetaOf(root), ModelJson.Default.Node, "", errors);
        return new RebootRequest(new BootTimes(boot.JoinAfter ?? TimeSpan.Zero, boot.ReadyAfter ?? TimeSpan.Zero), node?.Meta, byService);
    }

    private static JsonElement MetaOf(JsonElement root) => CheckedJson.FindMember(root, nameof(Meta)) is { } meta
        ? JsonElement.Parse([.. "{\"Meta\":"u8, .. JsonMarshal.GetRawUtf8Value(meta), .. "}"u8])
        : JsonElement.Parse("{}");
}
