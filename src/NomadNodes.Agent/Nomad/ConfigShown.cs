using System.Globalization;
using System.Text.Json.Nodes;
using NomadNodes.Model;

namespace NomadNodes.Cli.Nomad;

/// <summary>Converts a configuration to the form of <c>/v1/agent/self</c>.</summary>
internal static class ConfigShown
{
    // Nomad: the response contains this text in place of a secret.
    private const string Hidden = "<redacted>";

    private static readonly string[] Secrets = ["token", "replication_token", "circonus_api_token", "intro_token", "encrypt"];

    public static JsonObject Of(ConfigTree tree) => Of(ConfigSchema.Root, tree);

    private static JsonObject Of(ConfigBlock block, ConfigTree tree)
    {
        var shown = new JsonObject();
        foreach (var key in block.Keys.Where(key => key.Member.Length > 0))
        {
            if (tree.Leaves.TryGetValue(key.Name, out var leaf) && !leaf.IsZero)
            {
                shown[key.Member] = ValueOf(key, leaf);
            }
            else if (tree.Branches.TryGetValue(key.Name, out var branch))
            {
                shown[key.Member] = key.Kind switch
                {
                    ConfigKind.Map =>
                        new JsonObject(branch.Leaves.Select(pair => KeyValuePair.Create(pair.Key, (JsonNode?)pair.Value.Text))),
                    ConfigKind.Labelled => new JsonArray([.. branch.Branches.Select(one => Labelled(key, one.Key, one.Value))]),
                    _ => Of(key.Block!, branch),
                };
            }
        }

        return shown;
    }

    private static JsonObject Labelled(ConfigKey key, string label, ConfigTree tree)
    {
        var shown = Of(key.Block!, tree);
        shown.Insert(0, "Name", label);
        return shown;
    }

    private static JsonNode? ValueOf(ConfigKey key, ConfigLeaf leaf) => key.Kind switch
    {
        _ when Secrets.Contains(key.Name) => Hidden,
        ConfigKind.Switch => GoBool.IsTrue(leaf.Text),
        ConfigKind.Number => long.Parse(leaf.Text, CultureInfo.InvariantCulture),
        ConfigKind.Fraction => double.Parse(leaf.Text, CultureInfo.InvariantCulture),
        ConfigKind.Duration when GoDuration.TryParse(leaf.Text, out var nanoseconds, out _) => nanoseconds,
        ConfigKind.Texts => new JsonArray([.. (leaf.Items ?? []).Select(item => (JsonNode?)item)]),
        _ => leaf.Text,
    };
}
