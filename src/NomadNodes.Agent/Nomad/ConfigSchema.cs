using static NomadNodes.Cli.Nomad.ConfigKind;

namespace NomadNodes.Cli.Nomad;

/// <summary>
/// The schema of an agent's configuration by block. <c>name=Member</c> contains the name in <c>/v1/agent/self</c> if it differs. A question
/// mark marks keys for which false, 0 and "" are normal values.
/// </summary>
internal static class ConfigSchema
{
    private static readonly ConfigBlock Anything = new() { IgnoresUnknownKeys = true };

    private static readonly ConfigBlock Acl = new(
        Keys(Switch, "enabled"),
        Keys(Duration, "token_ttl", "policy_ttl", "role_ttl", "token_min_expiration_ttl", "token_max_expiration_ttl"),
        Keys(Text, "replication_token"));

    private static readonly ConfigBlock Addresses = new(Keys(Text, "http", "rpc", "serf"));

    private static readonly ConfigBlock Autopilot = new(
        Keys(Switch, "cleanup_dead_servers?", "enable_redundancy_zones?", "disable_upgrade_migration?", "enable_custom_upgrades?"),
        Keys(Duration, "server_stabilization_time", "last_contact_threshold"),
        Keys(Number, "max_trailing_logs", "min_quorum"));

    private static readonly ConfigBlock ServerJoin = new(
        Keys(Texts, "start_join", "retry_join"),
        Keys(Number, "retry_max=RetryMaxAttempts"),
        Keys(Duration, "retry_interval"));

    private static readonly ConfigBlock Reserved = new(
        Keys(Number, "cpu", "memory=MemoryMB", "disk=DiskMB"),
        Keys(Text, "reserved_ports", "cores"));

    private static readonly ConfigBlock HostVolume = new(Keys(Text, "path=Path"), Keys(Switch, "read_only=ReadOnly"));

    private static readonly ConfigBlock HostNetwork = new(Keys(Text, "cidr=CIDR", "interface=Interface", "reserved_ports=ReservedPorts"));

    private static readonly ConfigBlock Artifact = new(
        Keys(
            Text,
            "http_read_timeout",
            "http_max_size",
            "gcs_timeout",
            "git_timeout",
            "hg_timeout",
            "s3_timeout",
            "decompression_size_limit",
            "set_environment_variables"),
        Keys(Number, "decompression_file_count_limit?"),
        Keys(Switch, "disable_artifact_inspection?", "disable_filesystem_isolation?"),
        Keys(Texts, "filesystem_isolation_extra_paths"))
    {
        IgnoresUnknownKeys = true,
    };

    private static readonly ConfigBlock Client = new(
        Keys(
            Switch,
            "enabled",
            "cpu_disable_dmidecode",
            "disable_remote_exec",
            "no_host_uuid?",
            "default_ineligible",
            "bridge_network_hairpin_mode",
            "gc_volumes_on_node_gc"),
        Keys(Switch, "nomad_service_discovery?", "bind_wildcard_default_host_network?"),
        Keys(
            Text,
            "state_dir",
            "alloc_dir",
            "alloc_mounts_dir",
            "common_plugin_dir",
            "host_volumes_dir",
            "host_volume_plugin_dir",
            "node_class",
            "node_pool",
            "intro_token"),
        Keys(
            Text,
            "network_interface",
            "preferred_address_family",
            "reservable_cores",
            "max_kill_timeout",
            "cni_path",
            "cni_config_dir",
            "cgroup_parent",
            "log_file"),
        Keys(Text, "bridge_network_name", "bridge_network_subnet", "bridge_network_subnet_ipv6"),
        Keys(Texts, "servers"),
        Keys(Map, "options", "meta", "chroot_env"),
        Keys(
            Number,
            "network_speed",
            "cpu_total_compute=CpuCompute",
            "memory_total_mb=MemoryMB",
            "disk_total_mb",
            "disk_free_mb",
            "node_max_allocs"),
        Keys(Number, "client_max_port", "client_min_port", "max_dynamic_port", "min_dynamic_port", "gc_parallel_destroys", "gc_max_allocs"),
        Keys(Fraction, "gc_disk_usage_threshold", "gc_inode_usage_threshold"),
        Keys(Duration, "gc_interval"),
        Blocks(Reserved, "reserved"),
        Blocks(ServerJoin, "server_join"),
        Blocks(Artifact, "artifact"),
        Blocks(Anything, "template", "drain_on_shutdown", "users"),
        Labelled(HostVolume, "host_volume=HostVolumes"),
        Labelled(HostNetwork, "host_network=HostNetworks"),
        Labelled(Anything, "fingerprint"));

    private static readonly ConfigBlock Preemption = new(
        Keys(Switch, "system_scheduler_enabled=SystemSchedulerEnabled", "sysbatch_scheduler_enabled=SysBatchSchedulerEnabled"),
        Keys(Switch, "batch_scheduler_enabled=BatchSchedulerEnabled", "service_scheduler_enabled=ServiceSchedulerEnabled"));

    private static readonly ConfigBlock Scheduler = new(
        Keys(Text, "scheduler_algorithm=SchedulerAlgorithm"),
        Keys(
            Switch,
            "memory_oversubscription_enabled=MemoryOversubscriptionEnabled",
            "reject_job_registration=RejectJobRegistration",
            "pause_eval_broker=PauseEvalBroker"),
        Keys(Number, "node_limit_for_feasibility_checks=NodeLimitForFeasibilityChecks"),
        Blocks(Preemption, "preemption_config=PreemptionConfig"));

    private static readonly ConfigBlock Server = new(
        Keys(Switch, "enabled", "rejoin_after_leave", "non_voting_server", "enable_event_broker?"),
        Keys(
            Number,
            "bootstrap_expect",
            "raft_protocol",
            "raft_multiplier?",
            "raft_snapshot_threshold?",
            "raft_trailing_logs?",
            "num_schedulers?"),
        Keys(
            Number,
            "event_buffer_size",
            "job_default_priority?",
            "job_max_priority?",
            "job_max_count?",
            "job_tracked_versions?",
            "retry_max=RetryMaxAttempts"),
        Keys(Fraction, "max_heartbeats_per_second", "deployment_query_rate_limit"),
        Keys(Duration, "heartbeat_grace", "min_heartbeat_ttl", "failover_heartbeat_ttl", "retry_interval"),
        Keys(
            Text,
            "authoritative_region",
            "data_dir",
            "encrypt",
            "license_path",
            "license_env",
            "oidc_issuer",
            "redundancy_zone",
            "upgrade_version",
            "start_timeout",
            "log_file"),
        Keys(
            Text,
            "node_gc_threshold",
            "job_gc_interval",
            "job_gc_threshold",
            "eval_gc_threshold",
            "batch_eval_gc_threshold",
            "deployment_gc_threshold"),
        Keys(Text, "csi_volume_claim_gc_interval", "csi_volume_claim_gc_threshold", "csi_plugin_gc_threshold", "acl_token_gc_threshold"),
        Keys(
            Text,
            "root_key_gc_interval",
            "root_key_gc_threshold",
            "root_key_rotation_threshold",
            "job_max_source_size?",
            "raft_snapshot_interval"),
        Keys(Texts, "enabled_schedulers", "start_join", "retry_join"),
        Blocks(Scheduler, "default_scheduler_config"),
        Blocks(ServerJoin, "server_join"),
        Blocks(new(Keys(Switch, "enabled"), Keys(Number, "node_threshold"), Keys(Duration, "node_window")), "plan_rejection_tracker"),
        Blocks(
            new(Keys(Switch, "fuzzy_enabled?"), Keys(Number, "limit_query", "limit_results", "min_term_length"))
            {
                IgnoresUnknownKeys = true,
            },
            "search"),
        Blocks(
            new(Keys(Duration, "default_identity_ttl", "max_identity_ttl"), Keys(Text, "enforcement")) { IgnoresUnknownKeys = true },
            "client_introduction"),
        Blocks(Anything, "raft_boltdb", "raft_logstore"));

    private static readonly ConfigBlock Telemetry = new(
        Keys(
            Switch,
            "prometheus_metrics",
            "publish_node_metrics",
            "publish_allocation_metrics",
            "disable_hostname",
            "use_node_name",
            "filter_default?"),
        Keys(
            Switch,
            "disable_dispatched_job_summary_metrics",
            "disable_quota_utilization_metrics",
            "disable_rpc_rate_metrics_labels",
            "disable_allocation_hook_metrics"),
        Keys(Switch, "include_alloc_metadata_in_metrics", "disable_tagged_metrics", "backwards_compatible_metrics"),
        Keys(Text, "collection_interval", "in_memory_collection_interval", "in_memory_retention_period"),
        Keys(Text, "statsd_address=StatsdAddr", "statsite_address=StatsiteAddr", "datadog_address=DataDogAddr"),
        Keys(
            Text,
            "circonus_api_token",
            "circonus_api_app",
            "circonus_api_url",
            "circonus_submission_interval",
            "circonus_submission_url=CirconusCheckSubmissionURL"),
        Keys(
            Text,
            "circonus_check_id",
            "circonus_check_force_metric_activation",
            "circonus_check_instance_id",
            "circonus_check_search_tag",
            "circonus_check_display_name"),
        Keys(Text, "circonus_check_tags", "circonus_broker_id", "circonus_broker_select_tag"),
        Keys(Texts, "datadog_tags", "prefix_filter", "allowed_metadata_keys_in_metrics"));

    private static readonly ConfigBlock Tls = new(
        Keys(
            Switch,
            "http=EnableHTTP",
            "rpc=EnableRPC",
            "verify_server_hostname",
            "verify_https_client",
            "rpc_upgrade_mode",
            "tls_prefer_server_cipher_suites"),
        Keys(Text, "ca_file", "cert_file", "key_file", "tls_cipher_suites", "tls_min_version"));

    private static readonly ConfigBlock Consul = new(
        Keys(
            Text,
            "name",
            "address=Addr",
            "auth",
            "token",
            "namespace",
            "ca_file",
            "cert_file",
            "key_file",
            "grpc_address=GRPCAddr",
            "grpc_ca_file"),
        Keys(
            Text,
            "server_service_name",
            "server_http_check_name",
            "server_serf_check_name",
            "server_rpc_check_name",
            "client_service_name",
            "client_http_check_name"),
        Keys(Text, "service_auth_method=ServiceIdentityAuthMethod", "task_auth_method=TaskIdentityAuthMethod", "timeout="),
        Keys(Texts, "tags"),
        Keys(
            Number,
            "server_failures_before_critical",
            "server_failures_before_warning",
            "client_failures_before_critical",
            "client_failures_before_warning"),
        Keys(
            Switch,
            "auto_advertise?",
            "checks_use_advertise?",
            "server_auto_join?",
            "client_auto_join?",
            "ssl=EnableSSL?",
            "verify_ssl?",
            "share_ssl?",
            "allow_unauthenticated?"),
        Blocks(Anything, "service_identity", "task_identity"));

    private static readonly ConfigBlock Vault = new(
        Keys(Switch, "enabled?", "tls_skip_verify?", "allow_unauthenticated?"),
        Keys(Text, "name", "address=Addr", "token", "namespace", "create_from_role=Role", "task_token_ttl", "jwt_auth_backend_path"),
        Keys(Text, "ca_file=TLSCaFile", "ca_path=TLSCaPath", "cert_file=TLSCertFile", "key_file=TLSKeyFile", "tls_server_name"),
        Blocks(Anything, "default_identity"));

    private static readonly ConfigBlock Limits = new(
        Keys(Text, "https_handshake_timeout", "rpc_handshake_timeout"),
        Keys(Number, "http_max_conns_per_client?", "rpc_max_conns_per_client?"))
    {
        IgnoresUnknownKeys = true,
    };

    private static readonly ConfigBlock Ui = new(
        Keys(Switch, "enabled", "show_cli_hints?"),
        Blocks(new(Keys(Text, "ui_url=BaseUIURL")) { IgnoresUnknownKeys = true }, "consul", "vault"),
        Blocks(new(Keys(Text, "text", "background_color", "text_color")) { IgnoresUnknownKeys = true }, "label"),
        Blocks(Anything, "content_security_policy"))
    {
        IgnoresUnknownKeys = true,
    };

    /// <summary>Gets the schema of a whole file.</summary>
    public static ConfigBlock Root { get; } = new(
        Keys(
            Text,
            "region",
            "datacenter",
            "name=NodeName",
            "data_dir",
            "plugin_dir",
            "log_level",
            "bind_addr",
            "log_file",
            "log_rotate_duration",
            "syslog_facility"),
        Keys(
            Switch,
            "log_json",
            "log_include_location",
            "enable_debug",
            "leave_on_interrupt=LeaveOnInt",
            "leave_on_terminate=LeaveOnTerm",
            "enable_syslog"),
        Keys(Switch, "disable_update_check?", "disable_anonymous_signature"),
        Keys(Switch, "http_disable_http2", "http_disable_websocket_origin_check"),
        Keys(Number, "log_rotate_bytes", "log_rotate_max_files"),
        Keys(Map, "http_api_response_headers"),
        Blocks(new(Keys(Number, "http", "rpc", "serf")), "ports"),
        Blocks(Addresses, "addresses", "advertise=AdvertiseAddrs"),
        Repeated(Client, "client"),
        Repeated(Server, "server"),
        Blocks(Acl, "acl"),
        Repeated(Telemetry, "telemetry"),
        Blocks(Limits, "limits"),
        Repeated(Consul, "consul=Consuls"),
        Repeated(Vault, "vault=Vaults"),
        Blocks(Ui, "ui"),
        Blocks(Tls, "tls=TLSConfig"),
        Blocks(Autopilot, "autopilot"),
        Blocks(new(Keys(Switch, "enabled"), Keys(Text, "level")), "eventlog"),
        Blocks(Anything, "audit", "reporting", "rpc", "sentinel"),
        Labelled(new(Keys(Switch, "active"), Keys(Text, "name")) { IgnoresUnknownKeys = true }, "keyring="),
        Labelled(Anything, "plugin="))
    {
        // Nomad: these keys belong to the blocks client, server and telemetry. HCL's JSON form also moves some of their members to the top
        // level, so they are ignored there.
        IgnoredKeys =
        [
            "options", "meta", "chroot_env", "servers", "server_join", "template",
            "enabled_schedulers", "start_join", "retry_join", "datadog_tags",
        ],
    };

    private static IEnumerable<ConfigKey> Keys(ConfigKind kind, params string[] names) => names.Select(name =>
    {
        var parts = name.TrimEnd('?').Split('=');
        return new ConfigKey(parts[0], kind, parts[^1]) { TakesZero = name.EndsWith('?') };
    });

    private static IEnumerable<ConfigKey> Blocks(ConfigBlock block, params string[] names) =>
        Keys(Block, names).Select(key => key with { Block = block });

    private static IEnumerable<ConfigKey> Repeated(ConfigBlock block, string name) =>
        Blocks(block, name).Select(key => key with { MayRepeat = true });

    private static IEnumerable<ConfigKey> Labelled(ConfigBlock block, string name) =>
        Keys(ConfigKind.Labelled, name).Select(key => key with { Block = block, MayRepeat = true });
}

/// <summary>A key in the schema of a configuration block.</summary>
/// <param name="Name">The name in Nomad's documentation. Files can use any letter case.</param>
/// <param name="Kind">The type of the value.</param>
/// <param name="Member">The name in the <c>config</c> member of <c>/v1/agent/self</c>, if it differs in more than the spelling.</param>
internal sealed record ConfigKey(string Name, ConfigKind Kind, string Member)
{
    /// <summary>Gets the schema of the block, or of each of the blocks.</summary>
    public ConfigBlock? Block { get; init; }

    /// <summary>
    /// Gets whether false, 0 and "" are normal values. Nomad: for other keys, they count as missing and do not replace a value from an
    /// earlier file.
    /// </summary>
    public bool TakesZero { get; init; }

    /// <summary>Gets whether the key can occur more than once in a file.</summary>
    public bool MayRepeat { get; init; }
}

/// <summary>The type of a value in a configuration.</summary>
internal enum ConfigKind
{
    Text,

    Switch,

    Number,

    Fraction,

    /// <summary>A duration with units. Nomad: some durations are parsed when the file is loaded.</summary>
    Duration,

    /// <summary>A list of texts.</summary>
    Texts,

    /// <summary>Texts with keys that the user chooses.</summary>
    Map,

    /// <summary>A block that can occur once.</summary>
    Block,

    /// <summary>Blocks with different labels.</summary>
    Labelled,
}

/// <summary>The schema of a configuration block.</summary>
internal sealed class ConfigBlock
{
    public ConfigBlock(params IEnumerable<ConfigKey>[] keys) => Keys = [.. keys.SelectMany(group => group)];

    public IReadOnlyList<ConfigKey> Keys { get; }

    /// <summary>Gets whether unknown keys are ignored. Otherwise, they are an error.</summary>
    public bool IgnoresUnknownKeys { get; init; }

    /// <summary>Gets the keys that are accepted, but have no effect here.</summary>
    public IReadOnlyList<string> IgnoredKeys { get; init; } = [];

    /// <summary>Finds a key by its name in any letter case.</summary>
    public ConfigKey? FindOrNull(string name) => Keys.FirstOrDefault(key => key.Name.Equals(name, StringComparison.OrdinalIgnoreCase));
}
