using System.Text.Json.Serialization;
using FluentValidation;
using NomadNodes.Emulator.Binding;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Faults;

/// <summary>The condition that a fault rule starts, and the body of PUT /_emulator/condition. Missing members are false.</summary>
/// <remarks>It is not in Conditions, because that folder uses the rules, which contain this type.</remarks>
internal sealed class ConditionRequest : IControlRequest<ConditionRequest>
{
    public const string NoSpan = "For: '{PropertyValue}' is not a valid duration. Use more than 0s and at most 8760h, such as 1m.";

    private static readonly TimeSpan LongestSpan = TimeSpan.FromDays(365);

    public static IValidator<ConditionRequest> Rules { get; } = new Validator();

    public bool Follower { get; set; }

    public bool Lagging { get; set; }

    public bool NoQuorum { get; set; }

    /// <summary>Whether the server notices the loss of the quorum as late as a real one, and not at once.</summary>
    public bool Gradual { get; set; }

    /// <summary>How long the condition lasts on the cluster's clock. By default, it has no end.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [Duration]
    public string? For { get; set; }

    /// <summary>Has no effect. It lets a client send back what GET has returned.</summary>
    public bool Election { get; set; }

    public static ConditionRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors) => ControlBody.ParseObject(body, errors, Rules);

    public static bool IsSpan(string? text) => text is null || (DurationText.Parse(text) is { Ticks: > 0 } span && span <= LongestSpan);

    private sealed class Validator : AbstractValidator<ConditionRequest>
    {
        public Validator()
        {
            RuleFor(request => request.Gradual)
                .Must((request, gradual) => !gradual || request.NoQuorum)
                .WithMessage("Gradual: says how the quorum is lost. Set NoQuorum, too.");
            RuleFor(request => request.For).Must(IsSpan).WithMessage(NoSpan);
            RuleFor(request => request.For)
                .Must((request, span) => span is null || request.Follower || request.Lagging || request.NoQuorum)
                .WithMessage("For: says how long a condition lasts. Set Follower, Lagging or NoQuorum, too.");
        }
    }
}
