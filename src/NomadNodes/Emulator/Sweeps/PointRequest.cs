using FluentValidation;
using NomadNodes.Emulator.Binding;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Sweeps;

/// <summary>The body of POST /_emulator/sweep/point.</summary>
internal sealed class PointRequest : IControlRequest<PointRequest>
{
    private const int LongestName = 100;

    public static IValidator<PointRequest> Rules { get; } = new Validator();

    /// <summary>What has just happened, such as "after the launch".</summary>
    public string Name { get; set; } = "";

    public static PointRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors) => ControlBody.ParseObject(body, errors, Rules);

    private sealed class Validator : AbstractValidator<PointRequest>
    {
        // The name becomes a part of a run's name, in which # begins the number.
        public Validator() => RuleFor(request => request.Name)
            .Must(name => name is { Length: > 0 and <= LongestName } && !name.Any(one => one == '#' || char.IsControl(one)))
            .WithMessage($"Name: must have 1 to {LongestName} characters, without # and control characters, as in 'after the launch'.");
    }
}
