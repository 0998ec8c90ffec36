using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Cli.Export;

/// <summary>
/// Replaces the values of a seed that can be secret: those whose name looks like that of a credential, and the secrets in URLs. In jobs, it
/// also replaces the values of environment variables, the texts of templates, commands and their arguments, the headers and options of
/// artifacts, the headers of checks, and the metadata of a dispatch. The names are kept. Several threads can redact different jobs.
/// </summary>
/// <param name="keeps">Whether to keep all values.</param>
internal sealed partial class SeedSecrets(bool keeps)
{
    private static readonly HashSet<string> SecretMembers = new(StringComparer.OrdinalIgnoreCase)
    {
        "Env", "EmbeddedTmpl", "GetterHeaders", "GetterOptions", "Header", "auth", "Command", "Args",
    };

    // Each driver has its own names for the parts of a command line, such as template_args and jvm_options.
    private static readonly string[] CommandWords =
        ["Command", "Commands", "Cmd", "Cmds", "Args", "Arguments", "Entrypoint", "Script", "jvm_options"];

    private static readonly string[] LayersOfNodeMetadata = [nameof(Node.Meta), nameof(Node.DynamicMeta), nameof(Node.HiddenMeta)];

    private readonly ConcurrentDictionary<string, bool> _nodeKeysOfJobs = new();
    private int _redacted;

    /// <summary>Gets the number of replaced values.</summary>
    public int Redacted => _redacted;

    /// <summary>Gets whether a name belongs to a secret. Unlike the journal, whose values tests read, a seed also hides all keys.</summary>
    public static bool IsSecretName(string name) => SecretNames.Name(name) || EndsWithWord(name, "Key");

    public void RedactJob(JsonObject job)
    {
        if (!keeps)
        {
            RedactDispatch(job);
            Visit(job, Scope.Job);
            NoteNodeKeys(job);
        }
    }

    /// <summary>Redacts the metadata of a node, except the keys that jobs refer to. So it must follow the redaction of all jobs.</summary>
    /// <returns>Whether the node has changed.</returns>
    public bool RedactNode(JsonObject node)
    {
        var before = _redacted;
        foreach (var layer in LayersOfNodeMetadata)
        {
            RedactMetadata(node[layer], key => !_nodeKeysOfJobs.ContainsKey(key));
        }

        return _redacted > before;
    }

    /// <summary>Redacts the metadata of a node pool or a namespace. Nomad: a job cannot refer to it.</summary>
    public void RedactMetadataOf(JsonObject record) => RedactMetadata(record["Meta"], _ => true);

    private void RedactMetadata(JsonNode? metadata, Func<string, bool> mayChange)
    {
        if (keeps || metadata is not JsonObject values)
        {
            return;
        }

        foreach (var (key, value) in values.Where(pair => mayChange(pair.Key)).ToList())
        {
            RedactValue(value, ScopeOf(key, Scope.Metadata), other => values[key] = other);
        }
    }

    // A copy cannot need what only a redacted value has referred to, such as the password in an environment variable.
    private void NoteNodeKeys(JsonObject redactedJob)
    {
        foreach (var text in StringsIn(redactedJob))
        {
            foreach (Match reference in NodeMetadataReference().Matches(text))
            {
                _nodeKeysOfJobs.TryAdd(reference.Groups[1].Value, true);
            }
        }
    }

    private static IEnumerable<string> StringsIn(JsonNode? node) => node switch
    {
        JsonObject members => members.SelectMany(member => StringsIn(member.Value)),
        JsonArray list => list.SelectMany(StringsIn),
        JsonValue scalar when scalar.TryGetValue<string>(out var text) => [text],
        _ => [],
    };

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
        (Scope.Config, _) when CommandWords.Any(word => EndsWithWord(name, word)) => Scope.ConfigSecret,
        _ when !SecretMembers.Contains(name) && !IsSecretName(name) => outer,
        (Scope.Config, _) => Scope.ConfigSecret,
        _ => Scope.Secret,
    };

    /// <summary>Gets whether a name ends with a word, as license_key and LicenseKey do with Key, but monkey does not.</summary>
    private static bool EndsWithWord(string name, string word) =>
        name.EndsWith(word, StringComparison.OrdinalIgnoreCase)
        && (name.Length == word.Length || !char.IsLetter(name[^(word.Length + 1)]) || name.EndsWith(word, StringComparison.Ordinal));

    [GeneratedRegex(@"\$\{meta\.([^}]+)\}")]
    private static partial Regex NodeMetadataReference();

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
