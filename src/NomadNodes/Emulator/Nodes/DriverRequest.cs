using FluentValidation;
using NomadNodes.Emulator.Binding;
using NomadNodes.Model;
using NomadNodes.Nodes;

namespace NomadNodes.Emulator.Nodes;

/// <summary>The body of PUT /_emulator/node/:id/driver.</summary>
internal sealed class DriverRequest : IControlRequest<DriverRequest>
{
    public static IValidator<DriverRequest> Rules { get; } = new Validator();

    public string? Name { get; set; }

    public bool? Healthy { get; set; }

    public bool? Detected { get; set; }

    public string? HealthDescription { get; set; }

    public static DriverRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors) => ControlBody.ParseObject(body, errors, Rules);

    public DriverHealth ToHealth()
    {
        var (name, detected, healthy) = (Name!, Detected ?? true, Healthy ?? false);
        return new(name, detected, healthy, HealthDescription ?? DriverHealth.UsualDescription(name, detected, healthy));
    }

    private sealed class Validator : AbstractValidator<DriverRequest>
    {
        public Validator()
        {
            RuleFor(request => request.Name).NotEmpty().WithMessage("Name: is missing. Name a driver of the node, such as docker.");
            RuleFor(request => request.Healthy)
                .NotNull()
                .Unless(request => request.Detected is false)
                .WithMessage("Healthy: is missing. Use true or false.");
            RuleFor(request => request.Detected)
                .NotEqual(false)
                .When(request => request.Healthy is true)
                .WithMessage("Detected: a healthy driver is always detected. Leave out Detected, or set Healthy to false.");
        }
    }
}
