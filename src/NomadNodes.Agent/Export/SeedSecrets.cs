using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Cli.Export;

/// <summary>Replaces the values of a seed that can be secret, and counts them. Several threads can redact different jobs.</summary>
/// <param name="keeps">Whether to keep all values.</param>
internal sealed partial class SeedSecrets(bool keeps)
{
    private readonly ConcurrentDictionary<string, bool> _nodeKeysOfJobs = new();
    private int _redacted;

    /// <summary>Gets the number of replaced values.</summary>
    public int Redacted => _redacted;

    public void RedactJob(JsonObject job)
    {
        if (!keeps)
        {
            RedactDispatch(job);
            Visit(job, JobTexts.Job);
            NoteNodeKeys(job);
        }
    }

    /// <summary>Redacts the metadata of a node, except the keys that jobs refer to. So it must follow the redaction of all jobs.</summary>
    /// <returns>Whether the node has changed.</returns>
    public bool RedactNode(JsonObject node)
    {
        var before = _redacted;
        foreach (var layer in node.Where(member => member.Key.EndsWith(nameof(Node.Meta), StringComparison.Ordinal)))
        {
            RedactMetadata(layer.Value, key => !_nodeKeysOfJobs.ContainsKey(key));
        }

        return _redacted > before;
    }

    /// <summary>Redacts the metadata and the description of a node pool or a namespace. Nomad: a job cannot refer to them.</summary>
    public void RedactMetadataOf(JsonObject record)
    {
        if (!keeps)
        {
            Visit(record["Meta"], TextRule.Metadata);
            RedactValue(record["Description"], TextRule.Searched, other => record["Description"] = other);
        }
    }

    private void RedactMetadata(JsonNode? metadata, Func<string, bool> mayChange)
    {
        if (keeps || metadata is not JsonObject values)
        {
            return;
        }

        foreach (var (key, value) in values.Where(pair => mayChange(pair.Key)).ToList())
        {
            RedactValue(value, TextRule.Metadata.Of(key), other => values[key] = other);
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
            RedactValue(meta[key], TextRule.Redacted, other => meta[key] = other);
        }
    }

    private void Visit(JsonNode? node, TextRule rule)
    {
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
                    RedactValue(list[i], rule.OfElements, other => list[i] = other);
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
        else if (scalar.TryGetValue<string>(out var text) && text.Length > 0)
        {
            var shown = rule.Redact(text);
            if (shown != text)
            {
                Interlocked.Increment(ref _redacted);
                replace(shown);
            }
        }
    }

    [GeneratedRegex(@"\$\{meta\.([^}]+)\}")]
    private static partial Regex NodeMetadataReference();
}
