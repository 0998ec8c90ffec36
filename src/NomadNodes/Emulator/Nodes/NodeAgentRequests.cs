using System.Text.Json;
using System.Text.Json.Serialization;
using FluentValidation;
using NomadNodes.Emulator.Binding;
using NomadNodes.Model;
using NomadNodes.Nodes;

namespace NomadNodes.Emulator.Nodes;

/// <summary>The body of PUT /_emulator/node/:id/silence.</summary>
internal sealed class SilenceRequest : IControlRequest<SilenceRequest>
{
    public static IValidator<SilenceRequest> Rules { get; } = new Validator();

    public bool? Silent { get; set; }

    public static SilenceRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors) => ControlBody.ParseObject(body, errors, Rules);

    private sealed class Validator : AbstractValidator<SilenceRequest>
    {
        public Validator() => RuleFor(request => request.Silent).NotNull().WithMessage("Silent: is missing. Use true or false.");
    }
}

/// <summary>The body of PUT /_emulator/node/:id/reachable.</summary>
internal sealed class ReachableRequest : IControlRequest<ReachableRequest>
{
    public static IValidator<ReachableRequest> Rules { get; } = new Validator();

    public bool? Reachable { get; set; }

    public static ReachableRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors) => ControlBody.ParseObject(body, errors, Rules);

    private sealed class Validator : AbstractValidator<ReachableRequest>
    {
        public Validator() => RuleFor(request => request.Reachable).NotNull().WithMessage("Reachable: is missing. Use true or false.");
    }
}

/// <summary>The body of PUT /_emulator/node/:id/usage.</summary>
internal sealed class UsageRequest : IControlRequest<UsageRequest>
{
    public static IValidator<UsageRequest> Rules { get; } = new Validator();

    public double? Cpu { get; set; }

    public double? Memory { get; set; }

    public double? Disk { get; set; }

    public static UsageRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors) => ControlBody.ParseObject(body, errors, Rules);

    public HostUsage ToUsage() => new(Cpu, Memory, Disk);

    private sealed class Validator : AbstractValidator<UsageRequest>
    {
        private const string NoShare = "{PropertyName}: {PropertyValue} is not between 0 and 1. Use 0.9 for 90 %.";

        public Validator()
        {
            RuleFor(request => request.Cpu).InclusiveBetween(0, 1).WithMessage(NoShare);
            RuleFor(request => request.Memory).InclusiveBetween(0, 1).WithMessage(NoShare);
            RuleFor(request => request.Disk).InclusiveBetween(0, 1).WithMessage(NoShare);
        }
    }
}

/// <summary>The body of PUT /_emulator/node/:id/status.</summary>
internal sealed class StatusRequest : IControlRequest<StatusRequest>
{
    private static readonly StatusValidator Rules = new();

    [JsonConverter(typeof(StatusConverter))]
    public string? Status { get; set; }

    public static StatusRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors) => ControlBody.ParseObject(body, errors, Rules);
}

internal sealed class StatusValidator : AbstractValidator<StatusRequest>
{
    public StatusValidator() => RuleFor(request => request.Status)
        .Must(status => status is not null && NodeStatus.All.Contains(status))
        .WithMessage((_, status) => Suggestion.NotOneOf("Status", status, NodeStatus.All));
}

/// <summary>The body of PUT /_emulator/node/:id/events: a list of node events. Timestamp is optional.</summary>
internal sealed record EventsRequest(IReadOnlyList<NodeEvent> Events) : IControlRequest<EventsRequest>
{
    private const string NoList = "The body is not a list of events. Send [{\"Message\": \"…\", \"Subsystem\": \"Driver\"}].";

    private static readonly EventValidator Rules = new();

    public static EventsRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors)
    {
        if (!body.IsEmpty)
        {
            return CheckedJson.Parse(body, errors, Read);
        }

        errors.Add(NoList);
        return null;
    }

    private static EventsRequest? Read(JsonElement root, DocumentErrors errors)
    {
        if (root.ValueKind != JsonValueKind.Array || root.GetArrayLength() == 0)
        {
            errors.Add(NoList);
            return null;
        }

        var events = CheckedJson.ReadList(root, ModelJson.Default.NodeEvent, "", errors);
        // After an error, the list is shorter, and the positions in further errors would be wrong.
        if (errors.Count == 0)
        {
            errors.AddRange(
                root.EnumerateArray().SelectMany((one, i) => Rules.Validate(one).Errors.Select(error => $"[{i}].{error.ErrorMessage}")));
        }

        return new EventsRequest(events);
    }

    // Nomad: a message can be an empty text. If it is left out, or the event has no details either, that is probably a mistake of the test.
    private sealed class EventValidator : AbstractValidator<JsonElement>
    {
        public EventValidator() => RuleFor(one => one).Must(HasMessage).WithMessage("Message: is empty. Give it a value.");

        private static bool HasMessage(JsonElement sent) =>
            sent.ValueKind == JsonValueKind.Object
            && CheckedJson.FindMember(sent, nameof(NodeEvent.Message)) is { ValueKind: JsonValueKind.String } message
            && (!message.ValueEquals(""u8) || CheckedJson.FindMember(sent, nameof(NodeEvent.Details)) is not null);
    }
}
