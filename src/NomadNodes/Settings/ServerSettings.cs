using NomadNodes.Model;

namespace NomadNodes.Settings;

/// <summary>The settings of a server. They are validated at the start (<see cref="SettingsCheck"/>) and do not change afterwards.</summary>
public sealed record ServerSettings
{
    public HttpSettings Http { get; init; } = new();

    public DataSettings Data { get; init; } = new();

    public AgentSettings Agent { get; init; } = new();

    public ClientSettings Client { get; init; } = new();

    public SimulationSettings Simulation { get; init; } = new();

    public ClockSettings Clock { get; init; } = new();

    public SeedSettings Seeds { get; init; } = new();

    public EventSettings Events { get; init; } = new();

    public JournalSettings Journal { get; init; } = new();

    public HistorySettings History { get; init; } = new();

    public AclSettings Acl { get; init; } = new();

    public IntegrationSettings Integrations { get; init; } = new();

    public TelemetrySettings Telemetry { get; init; } = new();

    public ControlSettings Control { get; init; } = new();

    public LogSettings Log { get; init; } = new();

    /// <summary>
    /// Gets the initial state: <c>demo</c> (the nodes and node pools in Nomad's API documentation, and some more), <c>empty</c>, the name
    /// of a file in <see cref="SeedSettings.Directory"/> without <c>.json</c>, or the path of a file. It is used for a new state and by a
    /// reset. The default is <c>demo</c>.
    /// </summary>
    public string Seed { get; init; } = "demo";

    /// <summary>
    /// Gets the edition, which decides whether node pools accept a SchedulerConfiguration. If it is not set, it is Enterprise, and a write
    /// that the community edition rejects gets a hint.
    /// </summary>
    public Edition Edition { get => GivenEdition ?? Edition.Enterprise; init => GivenEdition = value; }

    /// <summary>Gets <see cref="Edition"/>, or null if it was not set.</summary>
    internal Edition? GivenEdition { get; init; }

    /// <summary>
    /// Gets the version of Nomad that nodes, node pools and scheduling follow: <c>1.6</c>, <c>1.7</c>, <c>1.9</c>, <c>1.11</c>,
    /// <c>2.0</c> (the default), or a full version of one of them, such as <c>1.9.7</c>. Fields, filters and redirects follow it only for
    /// nodes and node pools. All JSON has the form of that release for Linux, or with the suffix <c>-macos</c> for macOS and Windows.
    /// </summary>
    public string NomadVersion { get; init; } = EmulatedVersion.DefaultText;

    /// <summary>Gets the settings from the configuration files of <c>nomadnodes agent</c>.</summary>
    internal AgentFileSettings AgentFile { get; init; } = AgentFileSettings.None;

    internal SettingVariables Variables { get; init; } = SettingVariables.None;

    /// <summary>Gets these settings with the version that the agent reports under an emulated version.</summary>
    internal ServerSettings Reporting(EmulatedVersion version) =>
        Agent.GivenVersion is not null || Agent.Version == version.Label ? this : this with
        {
            Agent = Agent with { Version = version.Label },
        };
}

/// <summary>The settings of the HTTP server.</summary>
public sealed record HttpSettings
{
    /// <summary>Gets the address to listen on: an IP address or <c>localhost</c>.</summary>
    public string Address { get; init; } = "127.0.0.1";

    /// <summary>Gets the port to listen on. With 0, the server uses a free port and prints it.</summary>
    public int Port { get; init; } = 4646;

    /// <summary>Gets the maximum size of a request body in bytes.</summary>
    public long MaxBodyBytes { get; init; } = 64 * 1024 * 1024;

    /// <summary>Gets the maximum number of open connections.</summary>
    public long MaxConnections { get; init; } = 100_000;

    /// <summary>
    /// Gets the number of open connections from one address after which the next one gets status 429, or 0 for no limit. If it is not set,
    /// there is no limit, and more than 100 open blocking queries of one address get a hint.
    /// </summary>
    public long MaxConnectionsPerClient { get => GivenMaxConnectionsPerClient ?? 0; init => GivenMaxConnectionsPerClient = value; }

    /// <summary>Gets <see cref="MaxConnectionsPerClient"/>, or null if it was not set.</summary>
    internal long? GivenMaxConnectionsPerClient { get; init; }

    public TlsSettings Tls { get; init; } = new();
}

/// <summary>The TLS settings of the HTTP server. TLS is enabled if there is a certificate. All files are in PEM format.</summary>
public sealed record TlsSettings
{
    /// <summary>
    /// Gets the path of a folder with certificates, in place of <see cref="CertFile"/>, <see cref="KeyFile"/> and <see cref="CaFile"/>. Its
    /// files have the names that <c>nomad tls</c> gives them. If the folder is missing or empty, the server creates a CA and the
    /// certificates of a server and a client in it.
    /// </summary>
    public string Directory { get; init; } = "";

    /// <summary>
    /// Gets the path of the server's certificate and its intermediate certificates. Without it and <see cref="Directory"/>, the server uses
    /// plain HTTP.
    /// </summary>
    public string CertFile { get; init; } = "";

    /// <summary>Gets the path of the certificate's private key.</summary>
    public string KeyFile { get; init; } = "";

    /// <summary>Gets the path of the root certificates for client certificates.</summary>
    public string CaFile { get; init; } = "";

    /// <summary>Gets whether clients must have a certificate. Nomad: the setting is verify_https_client.</summary>
    public bool VerifyClient { get; init; }

    internal bool IsEnabled => Directory.Length > 0 || CertFile.Length > 0;
}

/// <summary>The settings of the data directory.</summary>
public sealed record DataSettings
{
    /// <summary>
    /// Gets the path of the data directory, which is created if it does not exist. If it is empty, the data is only in memory.
    /// </summary>
    public string Directory { get; init; } = "data";

    public Durability Synchronous { get; init; } = Durability.Full;
}

/// <summary>Which other HashiCorp products the emulated cluster has. The server never calls them.</summary>
public sealed record IntegrationSettings
{
    /// <summary>Whether the cluster has a Vault. Without one, jobs that use Vault are rejected.</summary>
    public bool Vault { get; init; } = true;

    /// <summary>Whether generated nodes have Consul, which jobs with Consul services need.</summary>
    public bool Consul { get; init; } = true;
}

/// <summary>The properties of the server that its responses contain.</summary>
public sealed record AgentSettings
{
    public string Name { get; init; } = "nomadnodes";

    public string Region { get; init; } = "global";

    public string Datacenter { get; init; } = "dc1";

    /// <summary>
    /// Gets the version of Nomad that the agent, the members and new nodes report. It is only a label. Unless it is set, they report
    /// <see cref="ServerSettings.NomadVersion"/>.
    /// </summary>
    public string Version { get => GivenVersion ?? NomadVersion.Text; init => GivenVersion = value; }

    /// <summary>Gets <see cref="Version"/>, or null if it was not set.</summary>
    internal string? GivenVersion { get; init; }

    /// <summary>Gets the version without its pre-release, which nodes report.</summary>
    internal string Release => Version.Split('-', '+')[0];
}

/// <summary>The settings of the local client. If it is enabled, the agent is both server and client.</summary>
public sealed record ClientSettings
{
    public bool Enabled { get; init; }

    /// <summary>Gets the node pool, or an empty string for the default pool.</summary>
    public string NodePool { get; init; } = "";

    public string NodeClass { get; init; } = "";

    /// <summary>Gets the metadata in the form key=value. The standard metadata of a client is added.</summary>
    public IReadOnlyList<string> Meta { get; init; } = [];
}

/// <summary>The settings of the simulation.</summary>
public sealed record SimulationSettings
{
    public SimulationMode Mode { get; init; } = SimulationMode.Auto;

    /// <summary>Gets the minimum duration of a drain on a node without allocations to move. The default is zero.</summary>
    public TimeSpan DrainDelay { get; init; }

    /// <summary>
    /// Gets the time until an idle scheduler processes an evaluation, so that a client can read a job as it was registered. It uses the
    /// cluster's clock. With null, it is 5 ms, or zero with a manual clock.
    /// </summary>
    public TimeSpan? SchedulingDelay { get; init; }

    /// <summary>Gets the time until a client starts a new allocation.</summary>
    public TimeSpan StartDelay { get; init; } = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// Gets the time until a running allocation is healthy. With <see cref="UseJobTimes"/>, a longer min_healthy_time applies instead, and
    /// an allocation that misses its healthy_deadline is unhealthy. With null, it is the min_healthy_time, or 500 ms for quick clients.
    /// </summary>
    public TimeSpan? HealthyDelay { get; init; }

    /// <summary>Gets the time until a client stops an allocation that should stop.</summary>
    public TimeSpan StopDelay { get; init; } = TimeSpan.FromMilliseconds(300);

    /// <summary>Gets the limit of all clients for the kill_timeout of a task. Nomad: the setting is max_kill_timeout.</summary>
    public TimeSpan MaxKillTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Gets whether clients obey the min_healthy_time and healthy_deadline of jobs. With null, they do if the cluster is
    /// <see cref="Realistic"/>. A reset can override this setting.
    /// </summary>
    public bool? UseJobTimes { get; init; }

    /// <summary>
    /// Gets the time that the tasks of batch jobs run if their config does not contain <c>run_for</c>. With null, it is 10 seconds, but
    /// a job keeps running if it was copied from a real cluster with its allocations, or if it runs at the start of a rehearsal.
    /// </summary>
    public TimeSpan? BatchDuration { get; init; }

    /// <summary>
    /// Gets the maximum random extension of a client's delays as a factor. With 0, delays are exact. With 1, they can be twice as long.
    /// </summary>
    public double Jitter { get; init; }

    /// <summary>
    /// Gets the seed for generated IDs, secrets and delays. With the same seed, the same requests have the same results. With null, the
    /// values are different in every run.
    /// </summary>
    public long? Seed { get; init; }

    /// <summary>
    /// Gets the minimum time until the next heartbeat is due. A random time of up to the same length is added. Nomad: the setting is
    /// min_heartbeat_ttl.
    /// </summary>
    public TimeSpan MinHeartbeatTtl { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Gets the time by which a heartbeat can be late. Nomad: the setting is heartbeat_grace.</summary>
    public TimeSpan HeartbeatGrace { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Gets the maximum rate of heartbeats. In larger clusters, the time between heartbeats is longer. Nomad: the setting is
    /// max_heartbeats_per_second.
    /// </summary>
    public double MaxHeartbeatsPerSecond { get; init; } = 50;

    /// <summary>
    /// Gets whether a purged node registers again, unless its agent is silent. With null, it does if the cluster is
    /// <see cref="Realistic"/>.
    /// </summary>
    public bool? RejoinAfterPurge { get; init; }

    /// <summary>
    /// Gets the time until the servers have a change of a client's metadata. With null, it is zero, except that a service's change
    /// takes 7 seconds if the cluster is <see cref="Realistic"/>.
    /// </summary>
    public TimeSpan? MetaDelay { get; init; }

    /// <summary>
    /// Gets whether <see cref="UseJobTimes"/>, <see cref="RejoinAfterPurge"/> and a <see cref="MetaDelay"/> apply as on a real cluster.
    /// With null, a cluster that starts with a manual or scaled clock is realistic. Each of the three settings wins over this one if
    /// it is not null. A reset can override this setting.
    /// </summary>
    public bool? Realistic { get; init; }

    /// <summary>Gets the time for which a node that is down is kept. Nomad: the setting is node_gc_threshold.</summary>
    public TimeSpan NodeGcThreshold { get; init; } = TimeSpan.FromHours(24);

    /// <summary>Gets the time for which a dead job is kept. Nomad: the setting is job_gc_threshold.</summary>
    public TimeSpan JobGcThreshold { get; init; } = TimeSpan.FromHours(4);

    /// <summary>Gets the time between two collections of dead jobs. Nomad: the setting is job_gc_interval.</summary>
    public TimeSpan JobGcInterval { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>Gets the time for which ended evaluations and allocations are kept. Nomad: the setting is eval_gc_threshold.</summary>
    public TimeSpan EvalGcThreshold { get; init; } = TimeSpan.FromHours(1);

    /// <summary>Gets the <see cref="EvalGcThreshold"/> of batch jobs. Nomad: the setting is batch_eval_gc_threshold.</summary>
    public TimeSpan BatchEvalGcThreshold { get; init; } = TimeSpan.FromHours(24);

    /// <summary>Gets the time for which a deployment is kept after its end. Nomad: the setting is deployment_gc_threshold.</summary>
    public TimeSpan DeploymentGcThreshold { get; init; } = TimeSpan.FromHours(1);

    /// <summary>Gets the time for which an expired ACL token is kept. Nomad: the setting is acl_token_gc_threshold.</summary>
    public TimeSpan AclTokenGcThreshold { get; init; } = TimeSpan.FromHours(1);

    /// <summary>Gets whether the periodic garbage collection is off. The verdict of a rehearsal needs all that has ended.</summary>
    internal bool KeepsGarbage { get; init; }

    /// <summary>Gets the batch jobs of a rehearsal whose tasks do not end without a <see cref="BatchDuration"/>, or null.</summary>
    internal IReadOnlySet<(string Namespace, string ID)>? EndlessJobs { get; init; }
}

/// <summary>The settings of the cluster's clock.</summary>
public sealed record ClockSettings
{
    public ClockMode Mode { get; init; } = ClockMode.Real;

    /// <summary>Gets the speed of a scaled clock as a multiple of real time.</summary>
    public double Scale { get; init; } = 1;

    /// <summary>Gets the time at which a manual clock starts, at the start of the server and after a reset.</summary>
    public DateTimeOffset Start { get; init; } = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>Gets the clock for the deadlines of blocking queries.</summary>
    public ClockWaits Waits { get; init; } = ClockWaits.Real;
}

/// <summary>The settings of additional seeds.</summary>
public sealed record SeedSettings
{
    /// <summary>
    /// Gets the path of a folder with seeds. Each JSON file is a seed with the name of the file without <c>.json</c>. If it is empty, there
    /// are no additional seeds.
    /// </summary>
    public string Directory { get; init; } = "";
}

/// <summary>The settings of the event stream.</summary>
public sealed record EventSettings
{
    /// <summary>Gets the number of past writes that a new stream can replay. Nomad: the latest write is stored in addition.</summary>
    public int BufferSize { get; init; } = 100;
}

/// <summary>The settings of the request journal (GET /_emulator/requests).</summary>
public sealed record JournalSettings
{
    /// <summary>
    /// Gets the maximum number of stored requests. With 0, the journal is disabled. If it is not set, the journal keeps 10,000 requests, or
    /// as many as fit into 64 MB, but at least 1,000.
    /// </summary>
    public int Capacity { get => GivenCapacity ?? 10_000; init => GivenCapacity = value; }

    /// <summary>Gets the capacity if it was set. The size of the requests then has no effect.</summary>
    internal int? GivenCapacity { get; init; }
}

/// <summary>The settings of the history of a run (GET /_emulator/history).</summary>
public sealed record HistorySettings
{
    /// <summary>Gets the maximum number of stored changes. The extremes of the history do not depend on it.</summary>
    public int Capacity { get; init; } = 10_000;
}

/// <summary>The settings of ACLs.</summary>
public sealed record AclSettings
{
    /// <summary>
    /// Gets whether requests under /v1 require tokens. All requests are then rejected until the ACLs are bootstrapped. A reset can override
    /// this setting.
    /// </summary>
    public bool Enabled { get; init; }
}

/// <summary>The settings of the metrics in /v1/metrics.</summary>
public sealed record TelemetrySettings
{
    /// <summary>
    /// Gets whether metrics are available in Prometheus' format with <c>format=prometheus</c>. Nomad: the setting is prometheus_metrics.
    /// </summary>
    public bool PrometheusMetrics { get; init; }

    /// <summary>
    /// Gets whether the metrics of all nodes are included, which are about 25 for each node. Nomad: the setting is publish_node_metrics,
    /// and each client publishes its own metrics.
    /// </summary>
    public bool PublishNodeMetrics { get; init; }

    /// <summary>Gets whether the metrics of all running tasks are included. Nomad: the setting is publish_allocation_metrics.</summary>
    public bool PublishAllocationMetrics { get; init; }
}

/// <summary>The settings of the control API under /_emulator.</summary>
public sealed record ControlSettings
{
    public ControlAccess Access { get; init; } = ControlAccess.Loopback;

    /// <summary>Gets the token. If it is not empty, requests to the control API must have it in the X-Emulator-Token header.</summary>
    public string Token { get; init; } = "";

    /// <summary>
    /// Gets the host names that the control API accepts besides localhost and IP addresses, if <see cref="Token"/> is not set. With a
    /// token, it accepts any host name, and each call needs the token.
    /// </summary>
    public IReadOnlyList<string> Hosts { get; init; } = [];

    /// <summary>Gets the maximum number of named snapshots of a cluster.</summary>
    public int MaxSnapshots { get; init; } = 100;

    /// <summary>Gets the maximum number of clusters besides the default cluster.</summary>
    public int MaxClusters { get; init; } = 100;
}

/// <summary>The settings of the log on standard output.</summary>
public sealed record LogSettings
{
    public LogDetail Level { get; init; } = LogDetail.Info;

    /// <summary>Gets whether each line is a JSON object.</summary>
    public bool Json { get; init; }

    /// <summary>Gets the format of lines that are not JSON.</summary>
    public LogForm Form { get; init; } = LogForm.Plain;
}
