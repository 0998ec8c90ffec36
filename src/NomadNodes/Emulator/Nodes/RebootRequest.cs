using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Seeding;
using NomadNodes.Model;
using NomadNodes.Nodes;

namespace NomadNodes.Emulator.Nodes;

/// <summary>The body of PUT /_emulator/node/:id/reboot: <c>{"JoinAfter": "90s", "ReadyAfter": "10s", "Meta": {…}}</c>.</summary>
/// <param name="Boot">The times of the boot that the body has.</param>
/// <param name="Meta">The new static metadata, or null to keep it.</param>
/// <param name="ExtraAttributes">The attributes that are added or changed, or null.</param>
/// <param name="ByService">False if the reboot is the test's own failure. Otherwise, the tested service has ordered it.</param>
internal sealed record RebootRequest(
    BootMembers Boot, IReadOnlyDictionary<string, string>? Meta, IReadOnlyDictionary<string, string>? ExtraAttributes, bool? ByService)
    : IControlRequest<RebootRequest>
{
    public static readonly string[] Members = [.. BootMembers.Names, nameof(Meta), nameof(ExtraAttributes), nameof(ByService)];

    // The node goes down in this time, as that of a real machine does. So a service that does not wait for it is found.
    private static readonly TimeSpan ServiceReboot = TimeSpan.FromMinutes(1);

    public static RebootRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors) =>
        body.IsEmpty
            ? new RebootRequest(new BootMembers(JoinAfter: null, ReadyAfter: null), Meta: null, ExtraAttributes: null, ByService: null)
            : CheckedJson.Parse(body, errors, Read);

    /// <summary>Gets the times of the boot. A missing one is zero, except for the JoinAfter of a reboot that the service orders.</summary>
    public BootTimes Times =>
        new(Boot.JoinAfter ?? (ByService is false ? TimeSpan.Zero : ServiceReboot), Boot.ReadyAfter ?? TimeSpan.Zero);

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

        // Both maps have the rules and the errors that they have in a registration.
        var meta = CheckedJson.Read(Only(nameof(Meta), root), ModelJson.Default.Node, "", errors)?.Meta;
        var attributes = DocumentNode.Complete(new Node(), Only(nameof(ExtraAttributes), root), "", errors).Attributes;
        return new RebootRequest(boot, meta, attributes, byService);
    }

    /// <summary>Returns an object with at most this one field.</summary>
    private static JsonElement Only(string name, JsonElement root) => CheckedJson.FindMember(root, name) is { } value
        ? JsonElement.Parse(
            [.. Encoding.UTF8.GetBytes($"{{\"{name}\":"), .. JsonMarshal.GetRawUtf8Value(value), .. "}"u8], CheckedJson.Tolerant)
        : JsonElement.Parse("{}");
}
