using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using NomadNodes.Model;

namespace NomadNodes.Cli.Export;

/// <summary>A finished record of a seed. It is kept as compact JSON, because a tree of nodes takes many times that memory.</summary>
internal sealed class SeedRecord(JsonObject record)
{
    private readonly byte[] _json = JsonSerializer.SerializeToUtf8Bytes(record);

    /// <summary>Returns a copy with one more member.</summary>
    public SeedRecord With(string member, JsonNode value)
    {
        var copy = JsonNode.Parse(_json)!.AsObject();
        copy[member] = value;
        return new SeedRecord(copy);
    }

    /// <summary>Returns a changed copy, or this record if <paramref name="change"/> returns false.</summary>
    public SeedRecord ChangedBy(Func<JsonObject, bool> change)
    {
        var copy = JsonNode.Parse(_json)!.AsObject();
        return change(copy) ? new SeedRecord(copy) : this;
    }

    public void WriteTo(Utf8JsonWriter writer)
    {
        // WriteRawValue would not indent it.
        using var document = JsonDocument.Parse(_json);
        document.WriteTo(writer);
    }
}

/// <summary>
/// Creates the records of a seed. It removes the members of other versions and editions of Nomad, about which a server would warn. This
/// type is thread-safe.
/// </summary>
internal sealed class SeedRecordFactory
{
    private readonly ConcurrentDictionary<string, bool> _unsupported = new();

    /// <summary>Gets the names of the removed members that had a value.</summary>
    public IEnumerable<string> UnsupportedMembers => _unsupported.Keys;

    /// <param name="record">The record, which this method changes.</param>
    /// <param name="type">The type as which a server reads the record.</param>
    public SeedRecord Create(JsonObject record, JsonTypeInfo type)
    {
        MemberCheck.RemoveUnknown(record, type, (name, value) =>
        {
            if (!value.IsEmpty())
            {
                _unsupported.TryAdd(name, true);
            }
        });
        return new SeedRecord(record);
    }
}
