using System.Text.Json.Nodes;

namespace NomadNodes.Testing.Builders;

/// <summary>Builds a node pool to create.</summary>
public sealed class PoolBuilder
{
    private readonly JsonObject _pool;

    internal PoolBuilder(string name) => _pool = new JsonObject { ["Name"] = name };

    /// <summary>Gets whether the test has set a member by its name.</summary>
    internal bool HasRawMembers { get; private set; }

    /// <summary>Sets the description of the pool.</summary>
    public PoolBuilder WithDescription(string description) => Set("Description", description);

    /// <summary>Adds an entry to the metadata of the pool.</summary>
    public PoolBuilder WithMeta(string key, string value)
    {
        if (_pool["Meta"] is not JsonObject meta)
        {
            _pool["Meta"] = meta = [];
        }

        meta[key] = value;
        return this;
    }

    /// <summary>Sets the scheduler configuration of the pool. A server with the community edition rejects it.</summary>
    /// <param name="algorithm"><c>binpack</c> or <c>spread</c>.</param>
    /// <param name="memoryOversubscription">Whether memory can be oversubscribed, or null to use the cluster's setting.</param>
    public PoolBuilder WithScheduler(string algorithm, bool? memoryOversubscription = null)
    {
        var scheduler = new JsonObject { ["SchedulerAlgorithm"] = algorithm };
        if (memoryOversubscription is not null)
        {
            scheduler["MemoryOversubscriptionEnabled"] = memoryOversubscription;
        }

        return Set("SchedulerConfiguration", scheduler);
    }

    /// <summary>Sets a member of the pool by its name in Nomad's API. The handle rejects a misspelled name.</summary>
    public PoolBuilder With(string member, JsonNode? value)
    {
        HasRawMembers = true;
        return Set(member, value);
    }

    internal JsonNode ToJson() => _pool.DeepClone();

    private PoolBuilder Set(string member, JsonNode? value)
    {
        _pool[member] = value;
        return this;
    }
}
