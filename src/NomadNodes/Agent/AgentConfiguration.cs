using System.Text.Json.Nodes;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;

namespace NomadNodes.Agent;

/// <summary>The configuration that the agent reports: Nomad's defaults with the values of this server.</summary>
internal static class AgentConfiguration
{
    private const string Resource = "NomadNodes.AgentConfiguration.json";

    /// <param name="settings">The settings of the server.</param>
    /// <param name="facts">The addresses that the server reports.</param>
    /// <param name="http">The address on which the server listens.</param>
    /// <param name="acl">Whether ACLs are enabled.</param>
    public static JsonNode Of(ServerSettings settings, ServerFacts facts, (string Host, int Port) http, bool acl)
    {
        var config = Defaults();
        var file = settings.AgentFile;
        Merge(config.AsObject(), file.Shown);
        config["Region"] = settings.Agent.Region;
        config["Datacenter"] = settings.Agent.Datacenter;
        config["NodeName"] = settings.Agent.Name;
        config["DataDir"] = settings.Data.Directory;
        config["DevMode"] = settings.Data.Directory.Length == 0;
        if (!file.Shown.ContainsKey("bind_addr"))
        {
            config["BindAddr"] = http.Host;
        }

        if (settings.Http.MaxConnectionsPerClient > 0)
        {
            config["Limits"]!["HTTPMaxConnsPerClient"] = settings.Http.MaxConnectionsPerClient;
        }

        config["ACL"]!["Enabled"] = acl;
        config["Server"]!["EventBufferSize"] = settings.Events.BufferSize;
        config["Client"]!["Enabled"] = settings.Client.Enabled;
        ShowMaxKillTimeout(config["Client"]!, settings.Simulation.MaxKillTimeout);
        config["Telemetry"]!["PrometheusMetrics"] = settings.Telemetry.PrometheusMetrics;
        config["Telemetry"]!["PublishNodeMetrics"] = settings.Telemetry.PublishNodeMetrics;
        config["Telemetry"]!["PublishAllocationMetrics"] = settings.Telemetry.PublishAllocationMetrics;
        config["Version"]!["Version"] = settings.Agent.Release;
        config["Version"]!["VersionPrerelease"] = settings.Agent.Version[settings.Agent.Release.Length..].TrimStart('-').Split('+')[0];
        config["Addresses"] = Addresses(http.Host, http.Host, http.Host);
        config["AdvertiseAddrs"] = Addresses(
            AdvertisedAddresses.Join(file.Advertised.Http, http.Host, http.Port),
            facts.RpcAddress,
            facts.SerfAddress);
        config["Ports"] = new JsonObject { ["HTTP"] = http.Port, ["RPC"] = file.Advertised.RpcPort, ["Serf"] = file.Advertised.SerfPort };
        return config;
    }

    /// <summary>Gets the configuration of a node's agent, which is only a client. The server's configuration file does not apply.</summary>
    public static JsonNode OfClient(Node node, ServerSettings settings, ServerFacts facts, (string Host, int Port) http, bool acl)
    {
        var config = Of(settings with { AgentFile = new() }, facts, http, acl);
        config["Datacenter"] = node.Datacenter;
        config["NodeName"] = node.Name;
        config["DataDir"] = "/opt/nomad/data";
        config["DevMode"] = false;
        config["AdvertiseAddrs"] = Addresses(node.HTTPAddr, http.Host, http.Host);
        config["Server"]!["Enabled"] = false;
        config["Server"]!["BootstrapExpect"] = 0;
        var client = config["Client"]!;
        client["Enabled"] = true;
        client["NodePool"] = node.NodePool;
        client["NodeClass"] = node.NodeClass;
        client["Servers"] = new JsonArray(JsonValue.Create(facts.RpcAddress));
        var meta = ClientMetadata.Of(node).Static.OrderBy(pair => pair.Key, StringComparer.Ordinal);
        client["Meta"] = new JsonObject(meta.Select(pair => KeyValuePair.Create<string, JsonNode?>(pair.Key, pair.Value)));
        return config;
    }

    /// <summary>
    /// Replaces defaults with the values of a configuration file. If the default is a list of blocks, the block of the file replaces its
    /// first element.
    /// </summary>
    private static void Merge(JsonObject config, JsonObject shown)
    {
        foreach (var (name, value) in shown)
        {
            if (config.Select(member => member.Key).FirstOrDefault(key => IsSame(key, name)) is not { } member)
            {
                continue;
            }

            var known = config[member] is JsonArray { Count: > 0 } blocks && value is JsonObject ? blocks[0] : config[member];
            // If a default is empty or null, the value of the file is used unchanged, because its keys can have any name, for example those
            // of meta.
            if (known is JsonObject { Count: > 0 } block && value is JsonObject inner)
            {
                Merge(block, inner);
            }
            else
            {
                config[member] = value?.DeepClone();
            }
        }
    }

    // Nomad: the limit is shown as the file spells it.
    private static void ShowMaxKillTimeout(JsonNode client, TimeSpan limit)
    {
        var nanoseconds = long.CreateSaturating(limit.TotalNanoseconds);
        if (GoDuration.TryParse($"{client["MaxKillTimeout"]}", out var shown, out _) && Math.Max(0, shown) != nanoseconds)
        {
            client["MaxKillTimeout"] = GoDuration.Format(nanoseconds);
        }
    }

    private static bool IsSame(string member, string name) =>
        member.Equals(name.Replace("_", "", StringComparison.Ordinal), StringComparison.OrdinalIgnoreCase);

    private static JsonNode Defaults()
    {
        using var stream = typeof(AgentConfiguration).Assembly.GetManifestResourceStream(Resource)
            ?? throw new InvalidOperationException($"The resource {Resource} is missing.");
        return JsonNode.Parse(stream)!;
    }

    private static JsonObject Addresses(string http, string rpc, string serf) => new() { ["HTTP"] = http, ["RPC"] = rpc, ["Serf"] = serf };
}
