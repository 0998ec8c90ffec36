using FluentValidation;
using NomadNodes.Settings;

namespace NomadNodes.Emulator;

/// <summary>The body of POST /_emulator/reset.</summary>
internal sealed class ResetRequest : ModeRequest
{
    public static IValidator<ResetRequest> Rules { get; } = new Validator();

    [Choice<ClockWaits>]
    public string? Waits { get; set; }

    public ClockWaits? ParseWaits() => Parse<ClockWaits>(Waits);

    private sealed class Validator : ModeValidator<ResetRequest>
    {
        public Validator() => RuleFor(request => request.Waits).MustBeChoice(typeof(ClockWaits), nameof(Waits));
    }
}
