using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace NomadNodes.Model;

/// <summary>
/// The serializer context that writes the stored form of records, which includes secrets, and reads seeds and requests to the control API.
/// Nomad's names are not case-sensitive, and unknown members are ignored. For strings and objects that always exist, null stands for the
/// empty value. Errors are JsonExceptions with a path.
/// </summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNameCaseInsensitive = true,
    ReadCommentHandling = JsonCommentHandling.Skip,
    AllowTrailingCommas = true,
    Converters = [typeof(TimestampConverter), typeof(TextMapConverter), typeof(FiniteConverter)])]
[JsonSerializable(typeof(Node))]
[JsonSerializable(typeof(NodePool))]
[JsonSerializable(typeof(Job))]
[JsonSerializable(typeof(JobSummary))]
[JsonSerializable(typeof(JobHistory))]
[JsonSerializable(typeof(ScalingPolicy))]
[JsonSerializable(typeof(JobScalingEvents))]
[JsonSerializable(typeof(ServiceRegistration))]
[JsonSerializable(typeof(JobSubmissions))]
[JsonSerializable(typeof(Allocation))]
[JsonSerializable(typeof(Evaluation))]
[JsonSerializable(typeof(Deployment))]
[JsonSerializable(typeof(Namespace))]
[JsonSerializable(typeof(OperatorSchedulerConfiguration))]
[JsonSerializable(typeof(AutopilotConfiguration))]
[JsonSerializable(typeof(Variable))]
[JsonSerializable(typeof(ACLPolicy))]
[JsonSerializable(typeof(ACLToken))]
[JsonSerializable(typeof(ACLRole))]
[JsonSerializable(typeof(ACLAuthMethod))]
[JsonSerializable(typeof(ACLBindingRule))]
[JsonSerializable(typeof(OneTimeToken))]
[JsonSerializable(typeof(StateDocument))]
[JsonSerializable(typeof(NodeEvent))]
[JsonSerializable(typeof(IReadOnlyList<Service>))]
[JsonSerializable(typeof(IReadOnlyList<Template>))]
[JsonSerializable(typeof(IReadOnlyList<TaskArtifact>))]
[JsonSerializable(typeof(IReadOnlyList<VolumeMount>))]
[JsonSerializable(typeof(IReadOnlyList<ScalingPolicy>))]
[JsonSerializable(typeof(IReadOnlyList<TaskAction>))]
[JsonSerializable(typeof(IReadOnlyDictionary<string, GroupVolume>))]
[JsonSerializable(typeof(TaskCSIPluginConfig))]
[JsonSerializable(typeof(JobUIConfig))]
internal sealed partial class ModelJson : JsonSerializerContext;

/// <summary>Rejects numbers that do not fit in a double. They would become infinity, which cannot be written again.</summary>
internal sealed class FiniteConverter : JsonConverter<double>
{
    public override double Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
        =>
        reader.TokenType == JsonTokenType.Number && reader.TryGetDouble(out var value) && double.IsFinite(value)
            ? value
            : throw new JsonException();

    public override void Write(Utf8JsonWriter writer, double value, JsonSerializerOptions options) => writer.WriteNumberValue(value);
}

/// <summary>Converts maps of strings. Nomad: a null value is an empty string, and the last one of several equal keys is used.</summary>
internal sealed class TextMapConverter : JsonConverter<IReadOnlyDictionary<string, string>>
{
    public override IReadOnlyDictionary<string, string> Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        if (reader.TokenType != JsonTokenType.StartObject)
        {
            throw new JsonException();
        }

        var map = new Dictionary<string, string>(StringComparer.Ordinal);
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var key = ReadShared(ref reader);
            reader.Read();
            map[key] = reader.TokenType switch
            {
                JsonTokenType.String => ReadShared(ref reader),
                JsonTokenType.Null => "",
                _ => throw new JsonException(),
            };
        }

        return CompactMap<string>.Of(map);
    }

    public override void Write(Utf8JsonWriter writer, IReadOnlyDictionary<string, string> value, JsonSerializerOptions options)
    {
        writer.WriteStartObject();
        foreach (var (key, text) in value)
        {
            writer.WriteString(key, text);
        }

        writer.WriteEndObject();
    }

    private static string ReadShared(ref Utf8JsonReader reader) =>
        reader.HasValueSequence || reader.ValueIsEscaped || !Ascii.IsValid(reader.ValueSpan)
            ? reader.GetString()!
            : SharedText.Of(reader.ValueSpan);
}

/// <summary>Converts times in the form of RFC 3339. Null stands for the zero time.</summary>
internal sealed class TimestampConverter : JsonConverter<Timestamp>
{
    private const int LongestText = 64;

    public override bool HandleNull => true;

    public override Timestamp Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        if (reader.TokenType == JsonTokenType.Null)
        {
            return default;
        }
        // If the exception has no message, the serializer adds the path and the type.
        if (reader.TokenType != JsonTokenType.String || reader.ValueSpan.Length > LongestText)
        {
            throw new JsonException();
        }

        Span<char> text = stackalloc char[LongestText];
        text = text[..reader.CopyString(text)];
        return Timestamp.TryParse(text, out var time) ? time : throw new JsonException();
    }

    public override void Write(Utf8JsonWriter writer, Timestamp value, JsonSerializerOptions options)
    {
        if (value.IsZero)
        {
            writer.WriteNullValue();
            return;
        }
        Span<byte> text = stackalloc byte[TimestampText.MaxLength];
        writer.WriteStringValue(text[..TimestampText.Format(value, text)]);
    }
}
