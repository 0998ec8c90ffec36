using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Cli.Export;

/// <summary>Replaces the values of a seed that can be secret, and counts them. Several threads can redact different jobs.</summary>
/// <param name="keepsAll">Whether to keep all values.</param>
/// <param name="keptKeys">The keys of metadata, tags and scaling policies whose values stay.</param>
internal sealed partial class SeedSecrets(bool keepsAll, IReadOnlyCollection<string> keptKeys)
{
    // The references of jobs to nodes, such as meta.rack.
    private readonly ConcurrentDictionary<string, bool> _references = new();
    private readonly ConcurrentDictionary<string, bool> _redactedKeys = new();
    private int _redacted;

    /// <summary>Gets the number of replaced values.</summary>
    public int Redacted => _redacted;

    /// <summary>Gets the keys of the replaced values that <c>--keep</c> can keep, as far as the seed shows them.</summary>
    public IEnumerable<string> RedactedKeys => _redactedKeys.Keys;

    public void RedactJob(JsonObject job)
    {
        Visit(job, JobTexts.Job);
        // A copy cannot need what only a redacted value has referred to, such as the password in an environment variable.
        foreach (var reference in StringsIn(job).SelectMany(text => NodeReference().Matches(text)))
        {
            _references.TryAdd(reference.Groups[1].Value, true);
        }
    }

    /// <summary>Redacts the metadata of a node, except the keys that jobs refer to. So it must follow the redaction of all jobs.</summary>
    /// <returns>Whether the node has changed.</returns>
    public bool RedactNode(JsonObject node)
    {
        var before = _redacted;
        foreach (var layer in node.Where(member => member.Key.EndsWith(nameof(Node.Meta), StringComparison.Ordinal)))
        {
            Visit(layer.Value, TextRule.Map(key => RuleOf("meta", key)));
        }

        Visit(node[nameof(Node.Attributes)], TextRule.Map(key => CloudMetadata.Includes(key) ? RuleOf("attr", key) : TextRule.Kept));
        return _redacted > before;

        TextRule RuleOf(string map, string key) => _references.ContainsKey($"{map}.{key}") ? TextRule.Kept : TextRule.Metadata.Of(key);
    }

    /// <summary>Redacts the metadata of a node pool or a namespace. Nomad: a job cannot refer to it.</summary>
    public void RedactMetadataOf(JsonObject record) => Visit(record["Meta"], TextRule.Metadata);

    private static IEnumerable<string> StringsIn(JsonNode? node) => node switch
    {
        JsonObject members => members.SelectMany(member => StringsIn(member.Value)),
        JsonArray list => list.SelectMany(StringsIn),
        JsonValue scalar when scalar.TryGetValue<string>(out var text) => [text],
        _ => [],
    };

    private void Visit(JsonNode? node, TextRule rule)
    {
        if (keepsAll)
        {
            return;
        }

        switch (node)
        {
            case JsonObject members:
                foreach (var (name, value) in members.ToList())
                {
                    RedactValue(value, rule.Of(name), other => members[name] = other);
                }

                break;
            case JsonArray list:
                for (var i = 0; i < list.Count; i++)
                {
                    RedactValue(list[i], rule, other => list[i] = other);
                }

                break;
        }
    }

    private void RedactValue(JsonNode? value, TextRule rule, Action<JsonNode> replace)
    {
        if (value is not JsonValue scalar)
        {
            Visit(value, rule);
        }
        else if (rule.RedactsNumbers && scalar.GetValueKind() is JsonValueKind.Number)
        {
            Interlocked.Increment(ref _redacted);
            replace(SecretNames.Redacted);
        }
        else if (scalar.TryGetValue<string>(out var text) && text.Length > 0 && rule.Redact(text) is var shown && shown != text)
        {
            if (rule.KeyOf?.Invoke(text) is { Length: > 0 } key)
            {
                if (keptKeys.Contains(key))
                {
                    return;
                }

                if (rule.KeepsKey(text))
                {
                    _redactedKeys.TryAdd(key, true);
                }
            }

            Interlocked.Increment(ref _redacted);
            replace(shown);
        }
    }

    [GeneratedRegex(@"\$\{((?:meta|attr)\.[^}]+)\}")]
    private static partial Regex NodeReference();
}
