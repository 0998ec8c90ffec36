using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using FluentValidation;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Primitives;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator;

/// <summary>The endpoints that manage fault rules under /_emulator/faults.</summary>
internal static class FaultControl
{
    public static void MapFaults(this IEndpointRouteBuilder control, FaultRules rules)
    {
        var faults = control.MapGroup("/faults");
        faults.MapGet("/", context => ListAsync(context, rules)).Describe(() => FaultDocs.List);
        faults.MapPut("/", context => ChangeAsync(context, rules, rules.Replace)).Describe(() => FaultDocs.Replace);
        faults.MapPost("/", context => ChangeAsync(context, rules, rules.Add)).Describe(() => FaultDocs.Add);
        faults.MapDelete("/", context => ClearAsync(context, rules)).Describe(() => FaultDocs.Clear);
        faults.MapDelete("/{id}", context => RemoveAsync(context, rules)).Describe(() => FaultDocs.Remove);
    }

    private static Task ListAsync(HttpContext context, FaultRules rules) =>
        ControlJson.WriteAsync(context, new { Faults = rules.List().Select(FaultView.Of) });

    private static async Task ChangeAsync(HttpContext context, FaultRules rules, Func<IReadOnlyList<FaultRule>, ApiError?> change)
    {
        if (await ControlBody.ReadOrRejectAsync(context) is not { } body)
        {
            return;
        }

        var errors = ControlBody.ErrorsOf(context);
        if (FaultsRequest.Parse(body, errors) is not { } sent)
        {
            await ControlJson.RejectAsync(context, errors);
        }
        else if (change(sent) is { } error)
        {
            await ControlJson.RejectAsync(context, error);
        }
        else
        {
            await ListAsync(context, rules);
        }
    }

    private static Task ClearAsync(HttpContext context, FaultRules rules)
    {
        rules.Clear();
        return ListAsync(context, rules);
    }

    private static Task RemoveAsync(HttpContext context, FaultRules rules)
    {
        var name = (string)context.Request.RouteValues["id"]!;
        return rules.Remove(name)
            ? ListAsync(context, rules)
            : ControlJson.RejectAsync(context, FaultErrors.NotFound(name, [.. rules.List().Select(count => count.Rule.Name)]));
    }
}

/// <summary>A fault rule in a request. Durations are texts in Go's form.</summary>
internal class FaultRequest
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Name { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Method { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Path { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Token { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? Probability { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Skip { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Count { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Delay { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Jitter { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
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
    public string? LastContact { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? NoLeader { get; set; }

    /// <summary>Creates the rule. The request must be valid.</summary>
    public FaultRule ToRule() => new()
    {
        Name = Name ?? "",
        Method = Method,
        Path = Path,
        Token = Token,
        Probability = Probability ?? 1,
        Skip = Skip ?? 0,
        Count = Count,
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
    };
}

/// <summary>The body of PUT and POST /_emulator/faults: one rule, a list of rules, or <c>{"Faults": […]}</c>.</summary>
internal static class FaultsRequest
{
    private const string List = "Faults";

    private static readonly FaultValidator Validator = new();
    private static readonly JsonTypeInfo<FaultRequest> Type =
        (JsonTypeInfo<FaultRequest>)ControlJson.Options.GetTypeInfo(typeof(FaultRequest));
    private static readonly string[] Members = [.. Type.Properties.Select(member => member.Name)];

    /// <returns>The rules, or null if there are errors.</returns>
    public static IReadOnlyList<FaultRule>? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors)
    {
        if (!body.IsEmpty)
        {
            return CheckedJson.Parse<List<FaultRule>>(body, errors, Read);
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
        Token = rule.Token,
        Probability = rule.Probability < 1 ? rule.Probability : null,
        Skip = rule.Skip > 0 ? rule.Skip : null,
        Count = rule.Count,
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
        Matched = matched,
        Applied = applied,
    };
}

/// <summary>Validates a fault rule.</summary>
internal sealed class FaultValidator : AbstractValidator<FaultRequest>
{
    private const int LongestName = 100;
    private const int LongestText = 64 * 1024;
    private const string NoDuration = "is not a valid duration. Use 0s to 24h, such as 250ms or 1m30s.";

    private static readonly TimeSpan LongestDelay = TimeSpan.FromHours(24);

    public FaultValidator()
    {
        AddRequestRules();
        AddResponseRules();
        Include(new FaultHeadersValidator());
        AddCombinationRules();
    }

    private void AddRequestRules()
    {
        RuleFor(rule => rule.Name).Must(name => name is null || IsName(name))
            .WithMessage($"Name: '{{PropertyValue}}' is not a valid name. Use up to {LongestName} letters, digits, '-', '_' and '.'.");
        RuleFor(rule => rule.Method).Must(method => method is null || (method.Length > 0 && method.All(char.IsAsciiLetter)))
            .WithMessage("Method: '{PropertyValue}' is not a valid HTTP method. Use GET, PUT, POST or DELETE.");
        RuleFor(rule => rule.Path).Must(path => path is null || (path.Length > 0 && path[0] is '/' or '*' && !path.Contains('?')))
            .WithMessage(
                "Path: '{PropertyValue}' is not a valid path. Use a path without a query, such as /v1/node/*, where * matches any text.");
        RuleFor(rule => rule.Path).Must(path => path is null || !MuxTable.IsEmulatorPath(path))
            .WithMessage(
                "Path: '{PropertyValue}' is not a path of Nomad's API. Faults affect only requests to Nomad's API, such as /v1/nodes.");
        RuleFor(rule => rule.Token).Must(token => token is null || UuidKey.IsCanonical(token))
            .WithMessage("Token: is not the accessor ID of an ACL token. Use a UUID, not the token's secret.");
        RuleFor(rule => rule.Probability)
            .Must(share => share is null or (>= 0 and <= 1))
            .WithMessage("Probability: {PropertyValue} is not between 0 and 1.");
        RuleFor(rule => rule.Skip).Must(skip => skip is null or >= 0).WithMessage("Skip: {PropertyValue} is negative. Use 0 or more.");
        RuleFor(rule => rule.Count).Must(count => count is null or > 0).WithMessage("Count: {PropertyValue} is too small. Use 1 or more.");
    }

    private void AddResponseRules()
    {
        RuleFor(rule => rule.Delay).Must(IsDelay).WithMessage("Delay: '{PropertyValue}' " + NoDuration);
        RuleFor(rule => rule.Jitter).Must(IsDelay).WithMessage("Jitter: '{PropertyValue}' " + NoDuration);
        RuleFor(rule => rule.Status)
            .Must(status => status is null or (>= 200 and <= 599))
            .WithMessage("Status: {PropertyValue} is not between 200 and 599.");
        RuleFor(rule => rule.Text)
            .Must(text => text is null || text.Length <= LongestText)
            .WithMessage($"Text: is longer than {LongestText} characters.");
        RuleFor(rule => rule.Truncate)
            .Must(length => length is null or >= 0)
            .WithMessage("Truncate: {PropertyValue} is negative. Use 0 or more.");
        RuleFor(rule => rule.LastContact).Must(time => time is null || DurationText.Parse(time) is not null)
            .WithMessage("LastContact: '{PropertyValue}' is not a valid duration. Use 0s or more, such as 5s.");
    }

    private void AddCombinationRules()
    {
        RuleFor(rule => rule.Text).Must((rule, text) => text is null || (rule.Status is { } status && FaultText.MayHaveBody(status)))
            .WithMessage("Text: needs a Status whose responses have a body, such as 503.");
        RuleFor(rule => rule.IndexOffset)
            .Must((rule, offset) => offset is null || rule.Index is null)
            .WithMessage("IndexOffset: cannot be combined with Index. Leave one of them out.");
        RuleFor(rule => rule.NoLeader)
            .Must((rule, none) => none is not true || rule.Status is null)
            .WithMessage("NoLeader: cannot be combined with Status. Leave one of them out.");
        RuleFor(rule => rule.Drop).Must((rule, drop) => drop is not true || !ChangesResponse(rule))
            .WithMessage("Drop: sends no response, so it can be combined only with Delay and Jitter.");
        RuleFor(rule => rule).Must(rule => rule.Drop is true || rule.Delay is not null || rule.Jitter is not null || ChangesResponse(rule))
            .WithMessage(
                "The rule has no effect. Set at least one of Delay, Jitter, Status, Headers, Drop, Truncate, Index, IndexOffset, "
                    + "KnownLeader, LastContact, NoLeader.");
    }

    private static bool ChangesResponse(FaultRequest rule) =>
        rule is not
        {
            Status: null,
            Text: null,
            Headers: null or { Count: 0 },
            Truncate: null,
            Index: null,
            IndexOffset: null,
            KnownLeader: null,
            LastContact: null,
            NoLeader: null or false,
        };

    private static bool IsDelay(string? text) => text is null || DurationText.Parse(text) <= LongestDelay;

    private static bool IsName(string name) =>
        name.Length is > 0 and <= LongestName && name.All(one => char.IsAsciiLetterOrDigit(one) || one is '-' or '_' or '.');
}

/// <summary>Validates the headers of a fault rule.</summary>
internal sealed class FaultHeadersValidator : AbstractValidator<FaultRequest>
{
    private const int MaxHeaders = 50;
    private const int LongestValue = 8 * 1024;
    private const string Signs = "!#$%&'*+-.^_`|~";

    // The server sets these headers. With other values, clients could not read the response.
    private static readonly string[] Framing = ["Content-Length", "Transfer-Encoding"];

    public FaultHeadersValidator()
    {
        RuleFor(rule => rule.Headers)
            .Must(headers => headers is null || headers.Count <= MaxHeaders)
            .WithMessage($"Headers: has more than {MaxHeaders} entries.");
        RuleForEach(rule => rule.Headers)
            .Must(header => IsName(header.Key))
            .WithMessage((_, header) => $"Headers: '{header.Key}' is not a valid header name.");
        RuleForEach(rule => rule.Headers).Must(header => !Framing.Contains(header.Key, StringComparer.OrdinalIgnoreCase))
            .WithMessage((_, header) =>
                $"Headers.{header.Key}: cannot be set, because the server frames the body. Use Truncate to cut the body off.");
        RuleForEach(rule => rule.Headers)
            .Must(header => header.Value.Length <= LongestValue && header.Value.All(one => one is '\t' or (>= ' ' and <= '~')))
            .WithMessage((_, header) =>
                $"Headers.{header.Key}: is not a valid header value. Use one line of up to {LongestValue} printable ASCII characters.");
    }

    private static bool IsName(string name) => name.Length > 0 && name.All(one => char.IsAsciiLetterOrDigit(one) || Signs.Contains(one));
}

/// <summary>Writes the responses that fault rules return in place of the server's response.</summary>
internal static class FaultText
{
    private static readonly StringValues PlainText = "text/plain";
    private static readonly StringValues Close = "close";

    /// <summary>Returns null if the rule does not replace the response.</summary>
    internal static RequestDelegate? Of(FaultRule rule)
    {
        if (rule.NoLeader)
        {
            return context => SendAsync(context, RequestErrors.NoLeader);
        }

        if (rule.Status is not { } status)
        {
            return null;
        }

        if (status == StatusCodes.Status429TooManyRequests && rule.Text is null)
        {
            return RejectAsync;
        }

        return context => SendAsync(context, new ApiError(status, rule.Text ?? ReasonPhrases.GetReasonPhrase(status)));
    }

    /// <summary>Gets whether responses with the status can have a body.</summary>
    internal static bool MayHaveBody(int status) =>
        status is not (StatusCodes.Status204NoContent or StatusCodes.Status205ResetContent or StatusCodes.Status304NotModified);

    private static Task SendAsync(HttpContext context, ApiError error)
    {
        ResponseWriter.Prepare(context.Response);
        if (MayHaveBody(error.Status))
        {
            return ResponseWriter.WriteErrorAsync(context, error);
        }

        context.Response.StatusCode = error.Status;
        return Task.CompletedTask;
    }

    /// <summary>Nomad: if a client has too many connections, the server closes them before it reads a request.</summary>
    private static Task RejectAsync(HttpContext context)
    {
        context.Response.StatusCode = RequestErrors.TooManyConnections.Status;
        context.Response.Headers.ContentType = PlainText;
        context.Response.Headers.Connection = Close;
        return BodySender.SendPlainAsync(context, new SingleBody(RawText.Bytes(RequestErrors.TooManyConnections.Text)));
    }
}

/// <summary>A request feature that writes errors in another form than Nomad's plain text.</summary>
/// <param name="WriteAsync">Writes the whole response.</param>
internal sealed record FaultForm(Func<HttpContext, ApiError, Task> WriteAsync);

/// <summary>The errors of fault rules.</summary>
internal static class FaultErrors
{
    public static ApiError NameTaken(string name) => new(400, $"Name: '{name}' is the name of another rule.");

    public static ApiError NotFound(string name, IReadOnlyCollection<string> names) => new(404, Suggestion.NotFound("rule", name, names));

    public static ApiError TooMany(int most) => new(400, $"There are too many rules. The limit is {most}.");
}

/// <summary>The API document of the endpoints that manage fault rules.</summary>
internal static class FaultDocs
{
    private const string Members =
        "Requests to match: Method, Path (* matches any text; the default is every path of Nomad's API), Token (an accessor ID), "
        + "Probability, Skip, Count. "
        + "Effects: Delay, Jitter, Status with Text, NoLeader, Drop, Truncate, Index or IndexOffset, KnownLeader, LastContact, Headers.";

    private static readonly BodyDoc Rules = new(
        "One rule, a list of rules, or an object with Faults. Name is generated if it is left out.",
        new Example(
            """{"Name": "busy", "Method": "GET", "Path": "/v1/node/*", "Count": 3, "Status": 503, "Text": "busy", "Headers": {"Retry-After": "1"}}""",
            typeof(FaultRequest)));

    private static readonly ResponseDoc All = ControlDocs.Response(
        "All current rules.", """{"Faults": [{"Name": "slow", "Path": "/v1/nodes", "Delay": "250ms", "Matched": 4, "Applied": 4}]}""");

    public static readonly EndpointDoc List = ControlDocs.Call(
        "List the fault rules", "With the number of requests that matched each rule (Matched) and that it affected (Applied).", null, All);

    public static readonly EndpointDoc Replace = ControlDocs.Call(
        "Replace the fault rules", "These rules replace all others. " + Members, Rules, All, Fault);

    public static readonly EndpointDoc Add = ControlDocs.Call(
        "Add fault rules",
        "They come after the existing ones. Only the first rule that applies to a request has an effect. " + Members,
        Rules,
        All,
        Fault);

    public static readonly EndpointDoc Clear = ControlDocs.Call(
        "Remove all fault rules", "Requests that a rule delays continue at once.", null, All);

    public static readonly EndpointDoc Remove = new("Remove one fault rule")
    {
        Parameters = [ParameterDoc.Path("id", "The rule's name.", "slow"), ControlDocs.Token],
        Responses =
        [
            All,
            new ResponseDoc(
                404,
                "The rule does not exist",
                ResponseDoc.Json,
                new Example("""{"Errors": ["The rule 'slow' does not exist. There are no rules."]}""", typeof(ErrorsResponse))),
            ControlDocs.Rejected,
        ],
    };

    private static string Fault => "Delay: 'soon' is not a valid duration. Use 0s to 24h, such as 250ms or 1m30s.";
}
