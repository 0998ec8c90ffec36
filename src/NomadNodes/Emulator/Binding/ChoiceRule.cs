using FluentValidation;
using NomadNodes.Settings;

namespace NomadNodes.Emulator.Binding;

internal static class ChoiceRule
{
    /// <summary>The text must be null or the name of an enum value. Letter case is ignored.</summary>
    public static void MustBeChoice<T>(this IRuleBuilder<T, string?> rule, Type type, string member) =>
        rule.Must(text => text is null || ChoiceNames.Parse(type, text) is not null)
            .WithMessage((_, text) => ChoiceNames.ErrorFor(type, member, text!));
}
