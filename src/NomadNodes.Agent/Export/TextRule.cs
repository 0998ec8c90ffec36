using NomadNodes.Http;
using NomadNodes.Nodes;

namespace NomadNodes.Cli.Export;

/// <summary>Says what a seed keeps of a value. The names of its fields always stay.</summary>
/// <param name="redact">Returns what remains of a string.</param>
/// <param name="ruleOfField">Returns the rule for a field of an object. By default, each field is <see cref="Unknown"/>.</param>
internal sealed class TextRule(Func<string, string> redact, Func<string, TextRule>? ruleOfField = null)
{
    /// <summary>Gets the rule for a value without a decision, such as a field of a newer Nomad. It keeps no string.</summary>
    public static TextRule Unknown { get; } = new(Replace);

    /// <summary>Gets the rule for free text. HCL sends a password without quotes as a number, so it keeps no number either.</summary>
    public static TextRule Redacted { get; } = new(Replace, _ => Redacted!) { RedactsNumbers = true };

    public static TextRule Kept { get; } = new(text => text);

    /// <summary>Gets the rule for metadata. It is free text, except for switches and the keys that Nomad sets.</summary>
    public static TextRule Metadata { get; } = Map(key => LocalClients.StandardMeta.Any(standard => standard.Key == key)
        ? Kept
        : new(text => text is "true" or "false" ? text : Replace(text), _ => Redacted) { RedactsNumbers = true, KeyOf = _ => key });

    public bool RedactsNumbers { get; private init; }

    /// <summary>Gets the key by which <c>--keep</c> names a string. It is null if that option does not apply.</summary>
    public Func<string, string>? KeyOf { get; init; }

    /// <summary>Gets whether the key of a redacted string stays in the seed. Any other key can be secret, and is never printed.</summary>
    public Func<string, bool> KeepsKey { get; init; } = _ => true;

    /// <summary>Creates the rule for an object with known fields. Other fields are <see cref="Unknown"/>.</summary>
    public static TextRule Block(params (TextRule Rule, string[] Names)[] fields)
    {
        // Nomad: the letter case of a field's name does not matter.
        var rules = fields
            .SelectMany(group => group.Names.Select(name => KeyValuePair.Create(name, group.Rule)))
            .ToDictionary(StringComparer.OrdinalIgnoreCase);
        return Map(name => rules.GetValueOrDefault(name, Unknown));
    }

    /// <summary>Creates the rule for an object whose names the user has chosen.</summary>
    public static TextRule Map(Func<string, TextRule> ruleOfField) => new(Replace, ruleOfField);

    public string Redact(string text) => redact(text);

    public TextRule Of(string name) => ruleOfField?.Invoke(name) ?? Unknown;

    private static string Replace(string text) => SecretNames.Redacted;
}
