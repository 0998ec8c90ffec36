using FluentValidation;
using NomadNodes.Emulator.Binding;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Steps;

/// <summary>The body of POST /_emulator/clock/step.</summary>
internal sealed class StepRequest : IControlRequest<StepRequest>
{
    private static readonly TimeSpan LongestWait = TimeSpan.FromHours(1);

    public static IValidator<StepRequest> Rules { get; } = new Validator();

    /// <summary>The longest advance. With 0s, the call only waits for the service.</summary>
    [Duration]
    public string? By { get; set; }

    /// <summary>An advance before the call waits for the service. It does not stop at the next event.</summary>
    [Duration]
    public string? AdvanceFirst { get; set; }

    /// <summary>How long to wait for the service, in real time.</summary>
    [Duration]
    public string? Timeout { get; set; }

    /// <summary>The real time that the service gets where the server cannot see whether it is at work.</summary>
    [Duration]
    public string? Pause { get; set; }

    /// <summary>The real time without requests after which a service counts as waiting, even if it does not watch or poll.</summary>
    [Duration]
    public string? Silence { get; set; }

    /// <summary>The real time for which a request must repeat before the response reports it as polling.</summary>
    [Duration]
    public string? PollingAfter { get; set; }

    /// <summary>The real time within which the next step follows. Until then, real time does not end delays on the clock.</summary>
    [Duration]
    public string? NextWithin { get; set; }

    /// <summary>Whether the clock waits for a thread that has woken, once anything has slept on the clock. The default is true.</summary>
    public bool? WaitForThreads { get; set; }

    /// <summary>Whether all timers of the service follow the cluster's clock, also its timeouts. It stays set until a reset.</summary>
    public bool? AllTimersFollow { get; set; }

    /// <summary>Whether the caller crashes and restarts the service when a step reports <c>Crash</c>. It stays set.</summary>
    public bool CanRestart { get; set; }

    /// <summary>Whether the service has sent a request since that restart, so that its crash counts as tested.</summary>
    public bool RestartHasSent { get; set; }

    public TimeSpan ParsedBy => DurationText.Parse(By) ?? TimeSpan.FromDays(1);

    public TimeSpan? ParsedAdvanceFirst => DurationText.Parse(AdvanceFirst);

    public TimeSpan ParsedTimeout => DurationText.Parse(Timeout) ?? TimeSpan.FromMilliseconds(100);

    public TimeSpan ParsedPause => DurationText.Parse(Pause) ?? TimeSpan.FromMilliseconds(50);

    public TimeSpan? ParsedSilence => DurationText.Parse(Silence);

    public TimeSpan? ParsedPollingAfter => DurationText.Parse(PollingAfter);

    // The server cannot see the end of a loop of steps, so it assumes the end after this time.
    public TimeSpan ParsedNextWithin => DurationText.Parse(NextWithin) ?? TimeSpan.FromSeconds(1);

    public static StepRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors) => ControlBody.ParseObject(body, errors, Rules);

    private sealed class Validator : AbstractValidator<StepRequest>
    {
        private const string NoAdvance = "{PropertyName}: '{PropertyValue}' is not a valid duration. Use 0s, 90s or 1h30m.";
        private const string NoWait = "{PropertyName}: '{PropertyValue}' is not a valid duration. Use 0s to 1h, such as 500ms.";

        public Validator()
        {
            RuleFor(request => request.By).Must(IsAdvance).WithMessage(NoAdvance);
            RuleFor(request => request.AdvanceFirst).Must(IsAdvance).WithName(nameof(AdvanceFirst)).WithMessage(NoAdvance);
            RuleFor(request => request.Timeout).Must(IsWait).WithMessage(NoWait);
            RuleFor(request => request.Pause).Must(IsWait).WithMessage(NoWait);
            RuleFor(request => request.Silence).Must(IsWait).WithMessage(NoWait);
            RuleFor(request => request.PollingAfter).Must(IsWait).WithMessage(NoWait);
            RuleFor(request => request.NextWithin).Must(IsWait).WithMessage(NoWait);
        }

        private static bool IsAdvance(string? text) => text is null || DurationText.Parse(text) is not null;

        private static bool IsWait(string? text) => text is null || DurationText.Parse(text) <= LongestWait;
    }
}
