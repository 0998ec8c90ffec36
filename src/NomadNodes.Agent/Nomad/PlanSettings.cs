using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Cli.Nomad;

/// <summary>Converts the configuration of an agent to settings of NomadNodes.</summary>
internal static class PlanSettings
{
    private static readonly (string Key, string[] Path)[] Same =
    [
        ("Http:Address", ["bind_addr"]),
        ("Http:Address", ["addresses", "http"]),
        ("Http:Port", ["ports", "http"]),
        ("Http:Limits:MaxConnectionsPerClient", ["limits", "http_max_conns_per_client"]),
        ("Agent:Name", ["name"]),
        ("Agent:Region", ["region"]),
        ("Agent:Datacenter", ["datacenter"]),
        ("Log:Level", ["log_level"]),
        ("Simulation:MinHeartbeatTtl", ["server", "min_heartbeat_ttl"]),
        ("Simulation:HeartbeatGrace", ["server", "heartbeat_grace"]),
        ("Simulation:MaxHeartbeatsPerSecond", ["server", "max_heartbeats_per_second"]),
        ("Simulation:NodeGcThreshold", ["server", "node_gc_threshold"]),
        ("Simulation:JobGcThreshold", ["server", "job_gc_threshold"]),
        ("Simulation:JobGcInterval", ["server", "job_gc_interval"]),
        ("Simulation:EvalGcThreshold", ["server", "eval_gc_threshold"]),
        ("Simulation:BatchEvalGcThreshold", ["server", "batch_eval_gc_threshold"]),
        ("Simulation:DeploymentGcThreshold", ["server", "deployment_gc_threshold"]),
        ("Simulation:AclTokenGcThreshold", ["server", "acl_token_gc_threshold"]),
        ("Events:BufferSize", ["server", "event_buffer_size"]),
        ("Client:NodePool", ["client", "node_pool"]),
        ("Client:NodeClass", ["client", "node_class"]),
    ];

    private static readonly (string Key, string Name)[] Telemetry =
    [
        ("Telemetry:PrometheusMetrics", "prometheus_metrics"),
        ("Telemetry:PublishNodeMetrics", "publish_node_metrics"),
        ("Telemetry:PublishAllocationMetrics", "publish_allocation_metrics"),
    ];

    /// <summary>Creates the settings.</summary>
    /// <param name="plan">The configuration of the agent.</param>
    /// <param name="hostName">The name of the machine. Nomad: it is the default name of an agent.</param>
    public static NomadSettings Of(AgentPlan plan, string hostName) => new(DefaultsOf(plan, hostName), ValuesOf(plan));

    /// <summary>Creates the settings that only Nomad's configuration can contain.</summary>
    public static AgentFileSettings FileSettingsOf(ConfigTree tree) => new()
    {
        Shown = ConfigShown.Of(tree),
        SharesMembers = true,
        ResponseHeaders = TextsOf(tree, "http_api_response_headers"),
        Scheduler = SchedulerOf(tree),
        Jobs = new JobLimits(
            tree.NumberOrNull("server", "job_max_count") switch
            {
                null => JobLimits.Default.MaxCount,
                0 => long.MaxValue,
                var most => most.Value,
            },
            tree.NumberOrNull("server", "job_max_priority") ?? JobLimits.Default.MaxPriority,
            tree.NumberOrNull("server", "job_default_priority") ?? JobLimits.Default.DefaultPriority,
            tree.Text("server", "job_max_source_size") is { } size && GoByteSize.TryParse(size, out var bytes, out _)
                ? bytes
                : JobLimits.Default.MaxSourceBytes),
        Advertised = AgentAddresses.Advertised(tree),
        Client = PlanClient.Of(tree),
    };

    private static Dictionary<string, string> TextsOf(ConfigTree tree, string name) =>
        (tree.Branches.GetValueOrDefault(name)?.Leaves ?? new Dictionary<string, ConfigLeaf>())
            .ToDictionary(pair => pair.Key, pair => pair.Value.Text);

    private static OperatorSchedulerConfiguration? SchedulerOf(ConfigTree tree)
    {
        if (!tree.TryFind(["server", "default_scheduler_config"], out var configuration))
        {
            return null;
        }

        return new OperatorSchedulerConfiguration
        {
            SchedulerAlgorithm = configuration.Text("scheduler_algorithm") ?? OperatorSchedulerConfiguration.Binpack,
            MemoryOversubscriptionEnabled = configuration.IsOn("memory_oversubscription_enabled"),
            RejectJobRegistration = configuration.IsOn("reject_job_registration"),
            PauseEvalBroker = configuration.IsOn("pause_eval_broker"),
            NodeLimitForFeasibilityChecks = configuration.NumberOrNull("node_limit_for_feasibility_checks") ?? 0,
            PreemptionConfig = new()
            {
                SystemSchedulerEnabled = configuration.IsOn("preemption_config", "system_scheduler_enabled"),
                SysBatchSchedulerEnabled = configuration.IsOn("preemption_config", "sysbatch_scheduler_enabled"),
                BatchSchedulerEnabled = configuration.IsOn("preemption_config", "batch_scheduler_enabled"),
                ServiceSchedulerEnabled = configuration.IsOn("preemption_config", "service_scheduler_enabled"),
            },
        };
    }

    private static Dictionary<string, string?> DefaultsOf(AgentPlan plan, string hostName) => new()
    {
        ["Http:Address"] = plan.Line.IsDev ? "127.0.0.1" : "0.0.0.0",
        ["Agent:Name"] = hostName,
        ["Edition"] = "community",
        ["Seed"] = "empty",
        ["Integrations:Vault"] = "false",
        ["Integrations:Consul"] = "false",
        ["Log:Form"] = "nomad",
        ["Log:Level"] = plan.Line.IsDev ? "debug" : "info",
    };

    private static Dictionary<string, string?> ValuesOf(AgentPlan plan)
    {
        var values = new Dictionary<string, string?>();
        foreach (var (key, path) in Same)
        {
            if (plan.Tree.Text(path) is { } text)
            {
                values[key] = text;
            }
        }

        if (plan.Tree.IsOn("log_json"))
        {
            values["Log:Json"] = "true";
        }

        if (plan.Tree.IsOn("acl", "enabled"))
        {
            values["Acl:Enabled"] = "true";
        }

        if (plan.Tree.IsOn("vault", "enabled"))
        {
            values["Integrations:Vault"] = "true";
        }

        if (plan.Tree.TryFind(["consul"], out _))
        {
            values["Integrations:Consul"] = "true";
        }

        if (plan.IsClient)
        {
            values["Client:Enabled"] = "true";
        }

        AddMaxKillTimeout(plan.Tree, values);
        AddData(plan, values);
        AddTelemetry(plan, values);
        AddTls(plan.Tree, values);
        AddMeta(plan.Tree, values);
        return values;
    }

    // Nomad: a negative limit kills at once, and an agent without a client ignores a malformed one.
    private static void AddMaxKillTimeout(ConfigTree tree, Dictionary<string, string?> values)
    {
        if (tree.Text("client", "max_kill_timeout") is { } text && GoDuration.TryParse(text, out var nanoseconds, out _))
        {
            values["Simulation:MaxKillTimeout"] = nanoseconds < 0 ? "0s" : text;
        }
    }

    // Nomad: an agent in development mode does not store its data.
    private static void AddData(AgentPlan plan, Dictionary<string, string?> values)
    {
        if (plan.Line.IsDev)
        {
            values["Data:Directory"] = "";
        }
        else if (plan.Tree.Text("data_dir") is { } directory)
        {
            values["Data:Directory"] = directory;
        }
    }

    // Nomad: an agent in development mode publishes all metrics.
    private static void AddTelemetry(AgentPlan plan, Dictionary<string, string?> values)
    {
        foreach (var (key, name) in Telemetry)
        {
            if (plan.Line.IsDev || plan.Tree.IsOn("telemetry", name))
            {
                values[key] = "true";
            }
        }
    }

    private static void AddTls(ConfigTree tree, Dictionary<string, string?> values)
    {
        if (!tree.IsOn("tls", "http"))
        {
            return;
        }

        values["Http:Tls:CertFile"] = tree.Text("tls", "cert_file");
        values["Http:Tls:KeyFile"] = tree.Text("tls", "key_file");
        values["Http:Tls:CaFile"] = tree.Text("tls", "ca_file");
        values["Http:Tls:VerifyClient"] = tree.IsOn("tls", "verify_https_client") ? "true" : "false";
    }

    private static void AddMeta(ConfigTree tree, Dictionary<string, string?> values)
    {
        if (!tree.TryFind(["client", "meta"], out var meta))
        {
            return;
        }

        var number = 0;
        foreach (var (key, value) in meta.Leaves)
        {
            values[$"Client:Meta:{number++}"] = $"{key}={value.Text}";
        }
    }
}
