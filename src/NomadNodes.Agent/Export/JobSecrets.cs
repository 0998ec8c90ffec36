using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace NomadNodes.Cli.Export;

/// <summary>
/// Replaces values in jobs that can be secret: the values of environment variables, the texts of templates, the headers and options of
/// artifacts, the headers of checks, and all values whose name looks like that of a credential. The names are kept.
/// </summary>
/// <param name="keeps">Whether to keep all values.</param>
internal sealed partial class JobSecrets(bool keeps)
{
    public const string Replacement = "redacted";

    private static readonly HashSet<string> SecretMembers = new(StringComparer.OrdinalIgnoreCase)
    {
        "Env", "EmbeddedTmpl", "GetterHeaders", "GetterOptions", "Header", "auth",
    };

    /// <summary>Gets the number of replaced values.</summary>
    public int Redacted { get; private set; }

    public void Redact(JsonObject job)
    {
        if (!keeps)
        {
            Visit(job, isSecret: false);
        }
    }

    private void Visit(JsonNode? node, bool isSecret)
    {
        switch (node)
        {
            case JsonObject members:
                foreach (var (name, value) in members.ToList())
                {
                    RedactValue(value, isSecret || HasSecretName(name), other => members[name] = other);
                }

                break;
            case JsonArray list:
                for (var i = 0; i < list.Count; i++)
                {
                    RedactValue(list[i], isSecret, other => list[i] = other);
                }

                break;
        }
    }

    private void RedactValue(JsonNode? value, bool isSecret, Action<JsonNode> replace)
    {
        if (value is not JsonValue scalar)
        {
            Visit(value, isSecret);
        }
        else if (isSecret && scalar.TryGetValue<string>(out var text) && text.Length > 0)
        {
            Redacted++;
            replace(Replacement);
        }
    }

    private static bool HasSecretName(string name) => SecretMembers.Contains(name) || Credential().IsMatch(name);

    [GeneratedRegex(
        "password|passwd|secret|token|credential|private_?key|access_?key|api_?key|authorization|cookie",
        RegexOptions.IgnoreCase)]
    private static partial Regex Credential();
}
