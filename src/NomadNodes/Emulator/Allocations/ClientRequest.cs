using System.Text.Json.Serialization;
using FluentValidation;
using NomadNodes.Emulator.Binding;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Allocations;

/// <summary>The body of PUT /_emulator/node/:id/client.</summary>
internal sealed class ClientRequest : IControlRequest<ClientRequest>
{
    public const string Run = "run";
    public const string Stop = "stop";
    public const string Set = "set";

    private static readonly string[] Steps = [Run, Stop, Set];

    private static readonly string[] Statuses =
    [
        AllocClientStatus.Pending, AllocClientStatus.Running, AllocClientStatus.Complete,
        AllocClientStatus.Failed, AllocClientStatus.Lost, AllocClientStatus.Unknown,
    ];

    public static IValidator<ClientRequest> Rules { get; } = new Validator();

    public string? Step { get; set; }

    public string? Job { get; set; }

    public string? Namespace { get; set; }

    [JsonConverter(typeof(StatusConverter))]
    public string? ClientStatus { get; set; }

    public static ClientRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors) => ControlBody.ParseObject(body, errors, Rules);

    private sealed class Validator : AbstractValidator<ClientRequest>
    {
        public Validator()
        {
            RuleFor(request => request.Step)
                .Must(step => Steps.Contains(step))
                .WithMessage((_, step) => Suggestion.NotOneOf("Step", step, Steps));
            When(request => request.Step == Set, () =>
            {
                RuleFor(request => request.Job)
                    .NotEmpty()
                    .WithMessage("Job: is missing. Send the ID of the job whose allocations on this node report the status.");
                RuleFor(request => request.ClientStatus)
                    .Must(status => Statuses.Contains(status))
                    .WithMessage((_, status) => Suggestion.NotOneOf("ClientStatus", status, Statuses));
            }).Otherwise(() =>
            {
                RuleFor(request => request.Job).Null().WithMessage("Job: is only valid with the step set. Leave it out.");
                RuleFor(request => request.Namespace).Null().WithMessage("Namespace: is only valid with the step set. Leave it out.");
                RuleFor(request => request.ClientStatus).Null().WithMessage("ClientStatus: is only valid with the step set. Leave it out.");
            });
        }
    }
}
