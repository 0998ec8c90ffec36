using FluentValidation;
using NomadNodes.Emulator.Binding;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Emulator.Clock;

/// <summary>The body of PUT /_emulator/clock. Missing members do not change.</summary>
internal sealed class ClockRequest : IControlRequest<ClockRequest>
{
    public static IValidator<ClockRequest> Rules { get; } = new Validator();

    [Choice<ClockMode>]
    public string? Mode { get; set; }

    public double? Scale { get; set; }

    [Takes("a time in the form of RFC 3339, such as \"2026-01-31T12:00:00Z\"")]
    public string? Now { get; set; }

    /// <summary>The time that ends blocking queries: real, or virtual for the cluster's clock.</summary>
    [Choice<ClockWaits>]
    public string? Waits { get; set; }

    /// <summary>With virtual Waits: the shortest real time after which a blocking query ends if the clock stands still.</summary>
    [Duration]
    public string? RealTimeAfter { get; set; }

    public ClockWaits? ParsedWaits => Waits is null ? null : (ClockWaits?)ChoiceNames.Parse(typeof(ClockWaits), Waits);

    public ClockMode? ParsedMode => Mode is null ? null : (ClockMode?)ChoiceNames.Parse(typeof(ClockMode), Mode);

    public DateTimeOffset? ParsedNow => Now is null ? null : ClockTime.Parse(Now);

    public static ClockRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors) => ControlBody.ParseObject(body, errors, Rules);

    private sealed class Validator : AbstractValidator<ClockRequest>
    {
        public Validator()
        {
            RuleFor(request => request.Mode).MustBeChoice(typeof(ClockMode), nameof(Mode));
            RuleFor(request => request.Waits).MustBeChoice(typeof(ClockWaits), nameof(Waits));
            RuleFor(request => request.RealTimeAfter).Must(after => after is null || DurationText.Parse(after) is not null)
                .WithMessage("RealTimeAfter: '{PropertyValue}' is not a valid duration. Use 0s or more, such as 10s.")
                .Must((request, after) => after is null || request.ParsedWaits is ClockWaits.Virtual)
                .WithMessage("RealTimeAfter: needs Waits with the value virtual.");
            RuleFor(request => request.Scale).Must(scale => scale is null || SettingsCheck.IsScale(scale.Value))
                .WithMessage($"Scale: {{PropertyValue}} is not {SettingsCheck.ScaleRange}.");
            RuleFor(request => request.Now).Must(now => now is null || ClockTime.Parse(now) is not null)
                .WithMessage("Now: '{PropertyValue}' is not a valid time. Write it as 2026-01-01T00:00:00Z.");
        }
    }
}

/// <summary>The body of POST /_emulator/clock/advance.</summary>
internal sealed class AdvanceRequest : IControlRequest<AdvanceRequest>
{
    private const string Next = "next";

    public static IValidator<AdvanceRequest> Rules { get; } = new Validator();

    [Duration]
    public string? By { get; set; }

    /// <summary>"next": the time at which something happens next.</summary>
    public string? To { get; set; }

    /// <summary>Gets the duration. The request must be valid.</summary>
    public TimeSpan ParsedBy => DurationText.Parse(By) ?? TimeSpan.Zero;

    public static AdvanceRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors) => ControlBody.ParseObject(body, errors, Rules);

    private sealed class Validator : AbstractValidator<AdvanceRequest>
    {
        public Validator()
        {
            RuleFor(request => request.By)
                .Must(by => DurationText.Parse(by) is not null)
                .When(request => request.To is null || request.By is not null)
                .WithMessage((_, by) => ErrorFor(by));
            RuleFor(request => request.To)
                .Must(to => to is null or Next)
                .WithMessage("To: '{PropertyValue}' is not known. Use next, or By with a duration.");
        }

        private static string ErrorFor(string? by)
        {
            if (by is null)
            {
                return "By: is missing. Use 500ms, 90s or 1h30m.";
            }

            return GoDuration.TryParse(by, out _, out _)
                ? $"By: '{by}' is negative. Use 0s or more."
                : $"By: '{by}' is not a valid duration. Use 500ms, 90s or 1h30m.";
        }
    }
}
