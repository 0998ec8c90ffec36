using FluentValidation;
using NomadNodes.Emulator.Binding;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Emulator.Replacements;

/// <summary>The options of a reset or a new cluster. Null stands for the value in the server's settings.</summary>
internal class ModeRequest
{
    [Takes("the name of a seed, such as \"demo\" or \"empty\"")]
    public string? Seed { get; set; }

    [Choice<SimulationMode>]
    public string? Simulation { get; set; }

    [Choice<Edition>]
    public string? Edition { get; set; }

    public bool? Acl { get; set; }

    [Takes("a version in quotes, such as \"1.9\"")]
    public string? NomadVersion { get; set; }

    public bool? UseJobTimes { get; set; }

    public bool? Realistic { get; set; }

    /// <summary>Creates the options. The request must be valid.</summary>
    public ModeOverrides ToOverrides() => new(Seed, Parse<SimulationMode>(Simulation), Parse<Edition>(Edition), Acl)
    {
        Version = NomadVersion is null ? null : EmulatedVersion.Parse(NomadVersion),
        UseJobTimes = UseJobTimes,
        Realistic = Realistic,
    };

    protected static T? Parse<T>(string? text)
        where T : struct, Enum => text is null ? null : (T?)ChoiceNames.Parse(typeof(T), text);
}

/// <summary>Validates the options except the seed, which is validated when it is read.</summary>
internal class ModeValidator<T> : AbstractValidator<T>
    where T : ModeRequest
{
    public ModeValidator()
    {
        RuleFor(request => request.Simulation).MustBeChoice(typeof(SimulationMode), nameof(ModeRequest.Simulation));
        RuleFor(request => request.Edition).MustBeChoice(typeof(Edition), nameof(ModeRequest.Edition));
        RuleFor(request => request.NomadVersion)
            .Must(text => text is null || EmulatedVersion.Parse(text) is not null)
            .WithMessage((_, text) => EmulatedVersion.ErrorFor(text!));
    }
}
