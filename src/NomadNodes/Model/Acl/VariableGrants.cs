namespace NomadNodes.Model;

/// <summary>
/// The rules for variables. Nomad: the closest rule is chosen by namespace and path together, and the other capabilities of a namespace do
/// not matter, not even <c>deny</c>.
/// </summary>
internal sealed class VariableGrants(Dictionary<(string Namespace, string Path), Grant> grants)
{
    private readonly LabelledRules<Grant> _rules =
        new(grants.ToDictionary(rule => Join(rule.Key.Namespace, rule.Key.Path), rule => rule.Value));

    /// <summary>Gets the labels of the namespace blocks that have rules for variables.</summary>
    public IReadOnlySet<string> NamespaceLabels { get; } = grants.Keys.Select(label => label.Namespace).ToHashSet();

    /// <summary>Gets the rule that applies to a variable, or null.</summary>
    public Grant? Find(string ns, string path) => _rules.Find(Join(ns, path));

    // The path of a variable cannot contain the separator, so a star in the namespace does not match a part of the path.
    private static string Join(string ns, string path) => $"{ns}\0{path}";
}
