using FluentValidation;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Journal;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Faults;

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
        AddTroubleRules();
        AddCombinationRules();
    }

    private void AddRequestRules()
    {
        RuleFor(rule => rule.Name).Must(name => name is null || IsName(name))
            .WithMessage($"Name: '{{PropertyValue}}' is not a valid name. Use up to {LongestName} letters, digits, '-', '_' and '.'.");
        RuleFor(rule => rule.Method).Custom((method, context) => Report(context, SelectorCheck.OfMethod("Method", method)));
        RuleFor(rule => rule.Path).Custom((path, context) => Report(context, SelectorCheck.OfPathForm("Path", path)));
        RuleFor(rule => rule.Path).Must(path => path is null || !EmulatorPaths.Contains(path))
            .WithMessage(
                "Path: '{PropertyValue}' is not a path of Nomad's API. Faults affect only requests to Nomad's API, such as /v1/nodes.");
        RuleFor(rule => rule.Token).Must(token => token is null || UuidKey.IsCanonical(token))
            .WithMessage("Token: is not the accessor ID of an ACL token. Use a UUID, not the token's secret.");
        RuleFor(rule => rule).Custom((rule, context) => NamedCondition.ErrorsOf(rule.Query, nameof(rule.Query))
            .Concat(NamedCondition.ErrorsOf(rule.RequestHeaders, nameof(rule.RequestHeaders)))
            .ToList()
            .ForEach(context.AddFailure));
        RuleFor(rule => rule.BodyPointer).Must(pointer => pointer is null || JsonPointer.Parse(pointer) is not null)
            .WithMessage("BodyPointer: '{PropertyValue}' is not a valid JSON pointer. Use a form such as /DrainSpec/Deadline.");
        RuleFor(rule => rule.EqualTo).Must((rule, value) => value is null || rule.BodyPointer is not null)
            .WithMessage("EqualTo: needs a BodyPointer, such as /Eligibility.");
        RuleFor(rule => rule.Probability)
            .Must(share => share is null or (>= 0 and <= 1))
            .WithMessage("Probability: {PropertyValue} is not between 0 and 1.");
        RuleFor(rule => rule.Skip).Must(skip => skip is null or >= 0).WithMessage("Skip: {PropertyValue} is negative. Use 0 or more.");
        RuleFor(rule => rule.Count).Must(count => count is null or > 0).WithMessage("Count: {PropertyValue} is too small. Use 1 or more.");
        RuleFor(rule => rule.For).Must(ConditionRequest.IsSpan).WithMessage(ConditionRequest.NoSpan);
    }

    private void AddTroubleRules()
    {
        RuleFor(rule => rule.Condition).Custom((condition, context) =>
        {
            foreach (var error in condition is null ? [] : ConditionRequest.Rules.Validate(condition).Errors)
            {
                context.AddFailure($"Condition.{error.ErrorMessage}");
            }
        });
        RuleFor(rule => rule.Condition)
            .Must(condition => condition is not { Follower: false, Lagging: false, NoQuorum: false, For: null })
            .WithMessage("Condition: starts nothing. Set Follower, Lagging or NoQuorum.");
        RuleFor(rule => rule.Condition)
            .Must(condition => condition is not { Election: true })
            .WithMessage("Condition.Election: has no effect. Set Election in the rule itself.");
    }

    private void AddResponseRules()
    {
        RuleFor(rule => rule.Delay).Must(IsDelay).WithMessage("Delay: '{PropertyValue}' " + NoDuration);
        RuleFor(rule => rule.ResponseDelay).Must(IsDelay).WithMessage("ResponseDelay: '{PropertyValue}' " + NoDuration);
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
        RuleFor(rule => rule.BytesPerSecond)
            .Must(rate => rate is null or > 0)
            .WithMessage("BytesPerSecond: {PropertyValue} is too small. Use 1 or more.");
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
        RuleFor(rule => rule.AfterWrite)
            .Must((rule, after) => after is not true || rule.Status is not null || rule.NoLeader is true || rule.Drop is true)
            .WithMessage("AfterWrite: needs the error to send. Set Status, NoLeader or Drop.");
        RuleFor(rule => rule.AfterWrite)
            .Must((rule, after) => after is not true || rule.Method?.ToUpperInvariant() is not ("GET" or RequestSelector.Watch))
            .WithMessage(rule => $"AfterWrite: applies only to writes, so Method cannot be {rule.Method?.ToUpperInvariant()}.");
        RuleFor(rule => rule.Drop).Must((rule, drop) => drop is not true || !ChangesResponse(rule))
            .WithMessage("Drop: sends no response, so it can be combined only with Delay, Jitter and AfterWrite.");
        RuleFor(rule => rule).Must(HasEffect)
            .WithMessage(
                "The rule has no effect. Set at least one of Delay, Jitter, Status, Headers, Drop, Truncate, Index, IndexOffset, "
                    + "KnownLeader, LastContact, NoLeader, BytesPerSecond, ResponseDelay, Election, Condition.");
    }

    private static void Report(ValidationContext<FaultRequest> context, string? error)
    {
        if (error is not null)
        {
            context.AddFailure(error);
        }
    }

    private static bool HasEffect(FaultRequest rule) =>
        rule is not { Drop: not true, Delay: null, Jitter: null, Election: not true, Condition: null } || ChangesResponse(rule);

    private static bool ChangesResponse(FaultRequest rule) =>
        rule is not
        {
            Status: null,
            Text: null,
            Headers: null or { Count: 0 },
            Truncate: null,
            BytesPerSecond: null,
            ResponseDelay: null,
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
