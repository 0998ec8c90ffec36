using FluentValidation;
using NomadNodes.Emulator.Binding;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Emulator.Replacements;

/// <summary>The body of POST /_emulator/reset.</summary>
internal sealed class ResetRequest : ModeRequest
{
    public static IValidator<ResetRequest> Rules { get; } = new Validator();

    [Choice<ClockWaits>]
    public string? Waits { get; set; }

    [Takes("the content of a seed file, as a string")]
    public string? Document { get; set; }

    [Takes("a UUID")]
    public string? BootstrapSecret { get; set; }

    public ClockWaits? ParseWaits() => Parse<ClockWaits>(Waits);

    private sealed class Validator : ModeValidator<ResetRequest>
    {
        public Validator()
        {
            RuleFor(request => request.Waits).MustBeChoice(typeof(ClockWaits), nameof(Waits));
            RuleFor(request => request.Document)
                .Must((request, document) => document is null || request.Seed is null)
                .WithMessage("Document: the body has a Seed too. Leave one of them out.");
            RuleFor(request => request.BootstrapSecret)
                .Must(secret => secret is null || UuidKey.IsCanonical(secret))
                .WithMessage("BootstrapSecret: is not a valid UUID.");
        }
    }
}
