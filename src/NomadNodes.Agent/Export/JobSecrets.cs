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
            Visit(job, Scope.Job);
        }
    }

    private void Visit(JsonNode? node, Scope scope)
    {
        switch (node)
        {
            case JsonObject members:
                foreach (var (name, value) in members.ToList())
                {
                    RedactValue(value, ScopeOf(name, scope), other => members[name] = other);
                }

                break;
            case JsonArray list:
                for (var i = 0; i < list.Count; i++)
                {
                    RedactValue(list[i], scope, other => list[i] = other);
                }

                break;
        }
    }

    private void RedactValue(JsonNode? value, Scope scope, Action<JsonNode> replace)
    {
        if (value is not JsonValue scalar)
        {
            Visit(value, scope);
        }
        else if (scope is Scope.Secret && scalar.TryGetValue<string>(out var text) && text.Length > 0)
        {
            Redacted++;
            replace(Replacement);
        }
    }

    private static Scope ScopeOf(string name, Scope outer) => (outer, name) switch
    {
        (Scope.Secret, _) => Scope.Secret,
        (Scope.Labels, _) => Scope.Job,
        (Scope.Job, "Config") => Scope.Config,
        (Scope.Job, "Policy") => Scope.Policy,
        (Scope.Job, "Volumes" or "TaggedAddresses" or "EnvoyGatewayBindAddresses") or (Scope.Policy, "check") => Scope.Labels,
        // These blocks say where a secret is. Their Env and Config can contain one.
        (Scope.Job, "Secrets") => Scope.Job,
        _ => HasSecretName(name) ? Scope.Secret : outer,
    };

    private static bool HasSecretName(string name) => SecretMembers.Contains(name) || Credential().IsMatch(name);

    [GeneratedRegex(
        "password|passwd|secret|token|credential|private_?key|access_?key|api_?key|authorization|cookie",
        RegexOptions.IgnoreCase)]
    private static partial Regex Credential();

    /// <summary>The meaning of the names in an object.</summary>
    private enum Scope
    {
        /// <summary>Nomad's members, or the keys of metadata.</summary>
        Job,

        /// <summary>Names that the user has given to blocks, such as volumes. They say nothing about the values.</summary>
        Labels,

        /// <summary>The options of a driver or provider, which can have any form.</summary>
        Config,

        /// <summary>The options of a scaling policy.</summary>
        Policy,

        /// <summary>Names inside a secret value.</summary>
        Secret,
    }
}
