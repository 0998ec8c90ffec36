using System.Text.Json;
using System.Text.Json.Nodes;
using NomadNodes.Http;

namespace NomadNodes.Cli.Export;

/// <summary>
/// Replaces values in jobs that can be secret: the values of environment variables, the texts of templates, the headers and options of
/// artifacts, the headers of checks, the metadata of a dispatch, all values whose name looks like that of a credential, and the secrets in
/// URLs. The names are kept. Several threads can redact different jobs.
/// </summary>
/// <param name="keeps">Whether to keep all values.</param>
internal sealed class JobSecrets(bool keeps)
{
    private static readonly HashSet<string> SecretMembers = new(StringComparer.OrdinalIgnoreCase)
    {
        "Env", "EmbeddedTmpl", "GetterHeaders", "GetterOptions", "Header", "auth",
    };

    private int _redacted;

    /// <summary>Gets the number of replaced values.</summary>
    public int Redacted => _redacted;

    /// <summary>Gets whether a name belongs to a secret. Unlike the journal, whose values tests read, a seed also hides all keys.</summary>
    public static bool IsSecretName(string name) => SecretNames.Name(name) || EndsWithKey(name);

    public void Redact(JsonObject job)
    {
        if (!keeps)
        {
            RedactDispatch(job);
            Visit(job, Scope.Job);
        }
    }

    // A caller can send only the keys that the job declares. The other keys are those of the parent.
    private void RedactDispatch(JsonObject job)
    {
        if (!job.IsTrue("Dispatched") || job["Meta"] is not JsonObject meta)
        {
            return;
        }

        var parameters = job["ParameterizedJob"];
        foreach (var key in parameters.Items("MetaRequired").Concat(parameters.Items("MetaOptional")).Select(key => key.ToString()))
        {
            RedactValue(meta[key], Scope.Secret, other => meta[key] = other);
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
        else if (scope is Scope.ConfigSecret && scalar.GetValueKind() is JsonValueKind.Number)
        {
            Interlocked.Increment(ref _redacted);
            replace(SecretNames.Redacted);
        }
        else if (scalar.TryGetValue<string>(out var text) && text.Length > 0)
        {
            var shown = scope is Scope.Secret or Scope.ConfigSecret ? SecretNames.Redacted : AddressSecrets.Redact(text);
            if (shown != text)
            {
                Interlocked.Increment(ref _redacted);
                replace(shown);
            }
        }
    }

    private static Scope ScopeOf(string name, Scope outer) => (outer, name) switch
    {
        (Scope.Secret or Scope.ConfigSecret, _) => outer,
        (Scope.BlockNames, _) => Scope.Job,
        (Scope.Metadata, _) => IsSecretName(name) ? Scope.ConfigSecret : outer,
        (Scope.Job, "Meta" or "CanaryMeta") or (Scope.Config, "labels") => Scope.Metadata,
        (Scope.Job, "Config") => Scope.Config,
        (Scope.Job, "Policy") => Scope.Policy,
        (Scope.Job, "Volumes" or "TaggedAddresses" or "EnvoyGatewayBindAddresses") or (Scope.Policy, "check") => Scope.BlockNames,
        // These blocks say where a secret is. Their Env and Config can contain one.
        (Scope.Job, "Secrets") => Scope.Job,
        _ when !SecretMembers.Contains(name) && !IsSecretName(name) => outer,
        (Scope.Config, _) => Scope.ConfigSecret,
        _ => Scope.Secret,
    };

    /// <summary>Gets whether the last word is "key", as in license_key and LicenseKey, but not in monkey.</summary>
    private static bool EndsWithKey(string name) =>
        name.EndsWith("key", StringComparison.OrdinalIgnoreCase)
        && (name.Length == 3 || !char.IsLetter(name[^4]) || name.EndsWith("Key", StringComparison.Ordinal));

    /// <summary>The meaning of the names in an object.</summary>
    private enum Scope
    {
        /// <summary>Nomad's members.</summary>
        Job,

        /// <summary>Names that the user has given to blocks, such as volumes. They say nothing about the values.</summary>
        BlockNames,

        /// <summary>The keys of metadata and of a container's labels. There, env or auth is not Nomad's member of that name.</summary>
        Metadata,

        /// <summary>The options of a driver or provider, which can have any form.</summary>
        Config,

        /// <summary>The options of a scaling policy.</summary>
        Policy,

        /// <summary>Names inside a secret value.</summary>
        Secret,

        /// <summary>Names inside a secret option. Unlike Nomad's own numbers, such as SecretsMB, its numbers can be passwords.</summary>
        ConfigSecret,
    }
}
