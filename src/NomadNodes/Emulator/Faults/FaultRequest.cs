using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using NomadNodes.Emulator.Binding;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Faults;

/// <summary>A fault rule in a request. Durations are texts in Go's form.</summary>
internal class FaultRequest
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Name { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [Takes("a method in quotes, such as \"GET\"")]
    public string? Method { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [Takes("a path in quotes, such as \"/v1/nodes\"")]
    public string? Path { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [Takes("a route in quotes, such as \"/v1/node/:id\"")]
    public string? Route { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [Takes("the accessor ID of an ACL token in quotes")]
    public string? Token { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [HoldsNulls]
    public Dictionary<string, string?>? Query { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [HoldsNulls]
    public Dictionary<string, string?>? RequestHeaders { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [Takes("a JSON pointer in quotes, such as \"/Eligibility\"")]
    public string? BodyPointer { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? EqualTo { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? Probability { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Skip { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Count { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [Duration]
    public string? For { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [Duration]
    public string? Delay { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [Duration]
    public string? Jitter { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [Takes("a whole number from 200 to 599, such as 503")]
    public int? Status { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Text { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Dictionary<string, string>? Headers { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? Drop { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? Truncate { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ulong? Index { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? IndexOffset { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? KnownLeader { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [Duration]
    public string? LastContact { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? NoLeader { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? AfterWrite { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? BytesPerSecond { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [Duration]
    public string? ResponseDelay { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? Election { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ConditionRequest? Condition { get; set; }

    /// <summary>Creates the rule. The request must be valid.</summary>
    public FaultRule ToRule() => new()
    {
        Name = Name ?? "",
        Method = Method,
        Path = Path,
        Route = Route,
        Token = Token,
        Query = Query,
        RequestHeaders = RequestHeaders,
        BodyPointer = BodyPointer,
        EqualTo = EqualTo,
        Probability = Probability ?? 1,
        Skip = Skip ?? 0,
        Count = Count,
        For = DurationText.Parse(For),
        Delay = DurationText.Parse(Delay) ?? TimeSpan.Zero,
        Jitter = DurationText.Parse(Jitter) ?? TimeSpan.Zero,
        Status = Status,
        Text = Text,
        Headers = Headers ?? [],
        Drop = Drop ?? false,
        Truncate = Truncate,
        Index = Index,
        IndexOffset = IndexOffset,
        KnownLeader = KnownLeader,
        LastContact = DurationText.Parse(LastContact),
        NoLeader = NoLeader ?? false,
        AfterWrite = AfterWrite ?? false,
        BytesPerSecond = BytesPerSecond,
        ResponseDelay = DurationText.Parse(ResponseDelay) ?? TimeSpan.Zero,
        Election = Election ?? false,
        Condition = Condition,
    };
}

/// <summary>The body of PUT and POST /_emulator/faults: one rule, a list of rules, or <c>{"Faults": […]}</c>.</summary>
internal sealed record FaultsRequest(IReadOnlyList<FaultRule> Rules) : IControlRequest<FaultsRequest>
{
    private const string List = "Faults";

    private static readonly FaultValidator Validator = new();
    private static readonly JsonTypeInfo<FaultRequest> Type = ControlJson.Options.GetTypeInfo<FaultRequest>();
    private static readonly string[] Members = [.. Type.Properties.Select(member => member.Name)];
    private static readonly string[] ConditionMembers =
        [.. ControlJson.Options.GetTypeInfo<ConditionRequest>().Properties.Select(member => member.Name)];

    /// <summary>Gets the fields of both forms of an object.</summary>
    public static IReadOnlyList<string> Fields => [List, .. Members];

    public static FaultsRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors)
    {
        if (!body.IsEmpty)
        {
            return CheckedJson.Parse(body, errors, Read) is { } rules ? new FaultsRequest(rules) : null;
        }

        errors.Add("The body is empty. Send a rule, a list of rules, or {\"Faults\": […]}.");
        return null;
    }

    private static List<FaultRule>? Read(JsonElement root, DocumentErrors errors)
    {
        if (root.ValueKind == JsonValueKind.Array)
        {
            return ReadList(root, errors);
        }

        if (root.ValueKind != JsonValueKind.Object)
        {
            errors.Add("The body is not a JSON object or list.");
            return null;
        }

        if (CheckedJson.FindMember(root, List) is not { } list)
        {
            return Read(root, "", errors) is { } rule ? [rule] : null;
        }

        CheckedJson.RejectOthers(root, [List], errors);
        if (list.ValueKind == JsonValueKind.Array)
        {
            return ReadList(list, errors);
        }

        errors.Add("Faults: is not a list.");
        return null;
    }

    private static List<FaultRule> ReadList(JsonElement list, DocumentErrors errors) =>
        [.. list.EnumerateArray().Select((element, i) => Read(element, $"{List}[{i}]", errors)).OfType<FaultRule>()];

    private static FaultRule? Read(JsonElement element, string place, DocumentErrors errors)
    {
        var wrong = new List<string>();
        if (element.ValueKind == JsonValueKind.Object)
        {
            CheckedJson.RejectOthers(element, Members, wrong);
            if (CheckedJson.FindMember(element, nameof(FaultRequest.Condition)) is { ValueKind: JsonValueKind.Object } condition)
            {
                var unknown = new List<string>();
                CheckedJson.RejectOthers(condition, ConditionMembers, unknown);
                wrong.AddRange(unknown.Select(error => $"Condition.{error}"));
            }
        }

        var request = CheckedJson.Read(element, Type, place, errors);
        if (request is not null)
        {
            wrong.AddRange(Validator.Validate(request).Errors.Select(error => error.ErrorMessage));
        }

        errors.AddRange(wrong.Select(error => place.Length == 0 ? error : $"{place}.{error}"));
        return request?.ToRule();
    }
}

/// <summary>A fault rule in a response, with its name and the number of matched requests.</summary>
internal sealed class FaultView : FaultRequest
{
    [JsonPropertyOrder(1)]
    public long Matched { get; init; }

    [JsonPropertyOrder(1)]
    public long Applied { get; init; }

    public static FaultView Of(FaultCount count) => Of(count.Rule, count.Matched, count.Applied);

    private static FaultView Of(FaultRule rule, long matched, long applied) => new()
    {
        Name = rule.Name,
        Method = rule.Method,
        Path = rule.Path,
        Route = rule.Route,
        Token = rule.Token,
        Query = rule.Query,
        RequestHeaders = rule.RequestHeaders,
        BodyPointer = rule.BodyPointer,
        EqualTo = rule.EqualTo,
        Probability = rule.Probability < 1 ? rule.Probability : null,
        Skip = rule.Skip > 0 ? rule.Skip : null,
        Count = rule.Count,
        For = rule.For is { } span ? DurationText.Of(span) : null,
        Delay = rule.Delay > TimeSpan.Zero ? DurationText.Of(rule.Delay) : null,
        Jitter = rule.Jitter > TimeSpan.Zero ? DurationText.Of(rule.Jitter) : null,
        Status = rule.Status,
        Text = rule.Text,
        Headers = rule.Headers.Count > 0 ? new Dictionary<string, string>(rule.Headers) : null,
        Drop = rule.Drop ? true : null,
        Truncate = rule.Truncate,
        Index = rule.Index,
        IndexOffset = rule.IndexOffset,
        KnownLeader = rule.KnownLeader,
        LastContact = rule.LastContact is { } contact ? DurationText.Of(contact) : null,
        NoLeader = rule.NoLeader ? true : null,
        AfterWrite = rule.AfterWrite ? true : null,
        BytesPerSecond = rule.BytesPerSecond,
        ResponseDelay = rule.ResponseDelay > TimeSpan.Zero ? DurationText.Of(rule.ResponseDelay) : null,
        Election = rule.Election ? true : null,
        Condition = rule.Condition,
        Matched = matched,
        Applied = applied,
    };
}
