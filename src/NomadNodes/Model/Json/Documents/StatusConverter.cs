using System.Text.Json;
using System.Text.Json.Serialization;

namespace NomadNodes.Model;

/// <summary>
/// Reads Nomad's statuses without regard to letter case, like settings. Other texts do not change, so that the validation reports them.
/// </summary>
internal sealed class StatusConverter : JsonConverter<string>
{
    private static readonly HashSet<string> Known = new(
        [
            .. NodeStatus.All, NodeEligibility.Eligible, NodeEligibility.Ineligible,
            AllocClientStatus.Pending,
            AllocClientStatus.Running,
            AllocClientStatus.Complete,
            AllocClientStatus.Failed,
            AllocClientStatus.Lost,
            AllocClientStatus.Unknown,
            AllocDesiredStatus.Run, AllocDesiredStatus.Stop, AllocDesiredStatus.Evict,
        ],
        StringComparer.OrdinalIgnoreCase);

    public override string? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        if (reader.TokenType != JsonTokenType.String)
        {
            throw new JsonException();
        }

        return Canonical(reader.GetString()!);
    }

    public static string Canonical(string text) => Known.TryGetValue(text, out var status) ? status : text;

    public override void Write(Utf8JsonWriter writer, string value, JsonSerializerOptions options) => writer.WriteStringValue(value);
}
