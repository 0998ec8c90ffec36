using NomadNodes.Cli;
using NomadNodes.Cli.Nomad;
using NomadNodes.Settings;

namespace NomadNodes.Tests.Program.Nomad;

/// <summary>From Nomad's flags and files to the settings of the server.</summary>
public sealed class PlanSettingsTests : IDisposable
{
    private readonly string _prefix = $"TEST_{Guid.NewGuid():N}_";
    private readonly string _folder = Directory.CreateTempSubdirectory("nomadnodes-test-").FullName;

    public static TheoryData<string, string, Func<ServerSettings, object>, object> Cases() => new()
    {
        { "-dev", "", s => s.Http.Address, "127.0.0.1" },
        { "-dev", "", s => s.Data.Directory, "" },
        { "-dev -data-dir /var/x", "", s => s.Data.Directory, "" },
        { "-dev", "", s => s.Client.Enabled, true },
        { "-dev", "client { enabled = false }", s => s.Client.Enabled, true },
        { "-dev", "", s => s.Log.Level, LogDetail.Debug },
        { "-dev", "log_level = \"ERROR\"", s => s.Log.Level, LogDetail.Error },
        { "-dev", "", s => s.Log.Form, LogForm.Nomad },
        { "-dev", "", s => s.Seed, "empty" },
        { "-dev", "", s => s.Edition, Edition.Community },
        { "-dev", "", s => s.Integrations, new IntegrationSettings { Vault = false, Consul = false } },
        { "-dev-vault", "", s => s.Integrations, new IntegrationSettings { Vault = true, Consul = false } },
        { "-dev-consul", "", s => s.Integrations, new IntegrationSettings { Vault = false, Consul = true } },
        { "-dev", "vault { enabled = true } consul { address = \"127.0.0.1:8500\" }", s => s.Integrations, new IntegrationSettings() },
        { "-dev", "", s => s.Agent.Name, "host-1" },
        { "-dev", "", s => s.Http.Port, 4646 },
        { "-dev", "", s => s.Http.MaxConnectionsPerClient, 0L },
        { "-dev", "limits { http_max_conns_per_client = 5 }", s => s.Http.MaxConnectionsPerClient, 5L },
        { "-dev -bind ::1", "", s => s.Http.Address, "::1" },
        { "-dev -bind 10.0.0.1", "bind_addr = \"10.0.0.2\"", s => s.Http.Address, "10.0.0.1" },
        { "-dev -bind 10.0.0.1", "addresses { http = \"10.0.0.2\" }", s => s.Http.Address, "10.0.0.2" },
        { "-dev --Http:Address 10.0.0.3", "addresses { http = \"10.0.0.2\" }", s => s.Http.Address, "10.0.0.3" },
        { "-server -data-dir /var/x", "", s => s.Http.Address, "0.0.0.0" },
        { "-server -data-dir /var/x", "", s => s.Client.Enabled, false },
        { "-server --Data:Directory data", "", s => s.Data.Directory, "data" },
        { "-server -data-dir /var/x", "", s => s.Data.Directory, "/var/x" },
        { "-server -data-dir /var/x", "", s => s.Log.Level, LogDetail.Info },
        { "-server -client -data-dir /var/x", "", s => s.Client.Enabled, true },
        { "-data-dir /var/x", "server { enabled = true } client { enabled = true }", s => s.Client.Enabled, true },
        { "-server -data-dir /var/x", "ports { http = 4700 }", s => s.Http.Port, 4700 },
        { "-server --Http:Port 0 -data-dir /var/x", "ports { http = 4700 }", s => s.Http.Port, 0 },
        { "-dev -acl-enabled", "", s => s.Acl.Enabled, true },
        { "-dev", "acl { enabled = true }", s => s.Acl.Enabled, true },
        { "-dev", "client { max_kill_timeout = \"5m\" }", s => s.Simulation.MaxKillTimeout.TotalSeconds, 300.0 },
        { "-dev", "client { max_kill_timeout = \"-1s\" }", s => s.Simulation.MaxKillTimeout.TotalSeconds, 0.0 },
        { "-server -data-dir /var/x", "client { max_kill_timeout = \"x\" }", s => s.Simulation.MaxKillTimeout.TotalSeconds, 30.0 },
        { "-dev", "http_disable_http2 = true http_disable_websocket_origin_check = true name = \"n\"", s => s.Agent.Name, "n" },
        { "-dev -log-json", "", s => s.Log.Json, true },
        { "-dev -region eu -dc dc2 -node n", "", s => $"{s.Agent.Region} {s.Agent.Datacenter} {s.Agent.Name}", "eu dc2 n" },
        {
            "-dev",
            "server { heartbeat_grace = \"1m\" min_heartbeat_ttl = \"2s\" max_heartbeats_per_second = 1.5 }",
            s => $"{s.Simulation.HeartbeatGrace} {s.Simulation.MinHeartbeatTtl} {s.Simulation.MaxHeartbeatsPerSecond}",
            "00:01:00 00:00:02 1.5"
        },
        {
            "-dev",
            """
            server {
              node_gc_threshold = "1m" job_gc_threshold = "2m" job_gc_interval = "3m" eval_gc_threshold = "4m"
              batch_eval_gc_threshold = "5m" deployment_gc_threshold = "6m" acl_token_gc_threshold = "7m"
            }
            """,
            s => s.Simulation,
            new SimulationSettings
            {
                NodeGcThreshold = TimeSpan.FromMinutes(1),
                JobGcThreshold = TimeSpan.FromMinutes(2),
                JobGcInterval = TimeSpan.FromMinutes(3),
                EvalGcThreshold = TimeSpan.FromMinutes(4),
                BatchEvalGcThreshold = TimeSpan.FromMinutes(5),
                DeploymentGcThreshold = TimeSpan.FromMinutes(6),
                AclTokenGcThreshold = TimeSpan.FromMinutes(7),
            }
        },
        { "-server -data-dir /var/x", "", s => s.Telemetry, new TelemetrySettings() },
        {
            "-server -data-dir /var/x",
            "telemetry { prometheus_metrics = true }",
            s => s.Telemetry,
            new TelemetrySettings { PrometheusMetrics = true }
        },
        {
            "-server -data-dir /var/x",
            "telemetry { publish_node_metrics = true publish_allocation_metrics = true }",
            s => s.Telemetry,
            new TelemetrySettings { PublishNodeMetrics = true, PublishAllocationMetrics = true }
        },
        {
            "-dev",
            "",
            s => s.Telemetry,
            new TelemetrySettings { PrometheusMetrics = true, PublishNodeMetrics = true, PublishAllocationMetrics = true }
        },
        { "-dev", "server { event_buffer_size = 7 }", s => s.Events.BufferSize, 7 },
        {
            "-dev -meta a=1",
            "client { node_class = \"c\" node_pool = \"p\" meta { a = 2 B = \"x=y\" } }",
            s => $"{s.Client.NodeClass} {s.Client.NodePool} {string.Join(' ', s.Client.Meta)}",
            "c p a=1 B=x=y"
        },
        { "-dev -Seed demo -Edition enterprise", "", s => $"{s.Seed} {s.Edition}", "demo Enterprise" },
        {
            "-dev",
            "tls { http = true cert_file = \"FILE\" key_file = \"FILE\" ca_file = \"FILE\" }",
            s =>
                s.Http.Tls.CertFile == s.Http.Tls.KeyFile
                && s.Http.Tls.KeyFile == s.Http.Tls.CaFile
                && s.Http.Tls.CaFile.EndsWith("agent", StringComparison.Ordinal),
            true
        },
        {
            "-dev",
            "tls { http = true cert_file = \"FILE\" key_file = \"FILE\" ca_file = \"FILE\" verify_https_client = true }",
            s => s.Http.Tls.VerifyClient,
            true
        },
        { "-dev", "tls { rpc = true cert_file = \"FILE\" key_file = \"FILE\" }", s => s.Http.Tls, new TlsSettings() },
    };

    [Theory]
    [MemberData(nameof(Cases), DisableDiscoveryEnumeration = true)]
    public void Setting_FollowsFromFlagsAndFile(string flags, string file, Func<ServerSettings, object> read, object expected)
    {
        var (settings, errors) = Read(flags, file);

        Assert.Empty(errors);
        Assert.Equal(expected, read(settings));
    }

    [Fact]
    public void LimitOfAllocations_FollowsFromTheFile()
    {
        var path = Path.Combine(_folder, "agent");
        File.WriteAllText(path, "client { node_max_allocs = 9 }");

        var plan = AgentPlan.Make(AgentCommandLine.Parse(["-config", path, "-dev"]));

        Assert.Equal(9, PlanClient.Of(plan.Tree).MaxAllocs);
    }

    [Fact]
    public void Environment_OutranksWhatAnAgentIsByItself_AndNomadsFilesOutrankTheEnvironment()
    {
        Environment.SetEnvironmentVariable($"{_prefix}Http__Address", "10.0.0.9");
        Environment.SetEnvironmentVariable($"{_prefix}Edition", "enterprise");

        Assert.Equal(("10.0.0.9", Edition.Enterprise), Of(Read("-dev", "").Settings));
        Assert.Equal(("10.0.0.8", Edition.Enterprise), Of(Read("-dev", "bind_addr = \"10.0.0.8\"").Settings));

        static (string Address, Edition Edition) Of(ServerSettings settings) => (settings.Http.Address, settings.Edition);
    }

    [Theory]
    [InlineData("-dev --Nope:x=1", "", "Nope: is not a setting.")]
    [InlineData("-dev", "tls { http = true }", null)]
    [InlineData(
        "-dev",
        "tls { http = true cert_file = \"FILE\" }",
        "Http:Tls:CertFile, Http:Tls:KeyFile: only one is set. Set both, or neither.")]
    [InlineData(
        "-dev",
        "tls { http = true cert_file = \"FILE\" key_file = \"FILE\" verify_https_client = true }",
        "Http:Tls:VerifyClient: needs Http:Tls:CertFile and Http:Tls:CaFile. Or set Http:Tls:Directory instead of them.")]
    public void WrongValue_IsAnErrorOfTheSetting(string flags, string file, string? error)
    {
        var (_, errors) = Read(flags, file);

        if (error is null)
        {
            Assert.Empty(errors);
        }
        else
        {
            Assert.StartsWith(error, Assert.Single(errors), StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("", "", "Must specify either server, client or dev mode for the agent.")]
    [InlineData("-dev=false", "server { enabled = false }", "Must specify either server, client or dev mode for the agent.")]
    [InlineData("-dev -log-level loud", "", "Invalid log level: LOUD. Valid log levels are: [TRACE DEBUG INFO WARN ERROR OFF]")]
    [InlineData("-dev -node-pool all", "", "Invalid node pool: node is not allowed to register in node pool \"all\"")]
    [InlineData("-server", "", "Must specify \"data_dir\" config option or \"data-dir\" CLI flag")]
    [InlineData(
        "-server -data-dir /x -bind 127.0.0.1",
        "",
        "Failed to parse HTTP advertise address (, 127.0.0.1, 4646, false): Defaulting advertise to localhost is unsafe, "
            + "please set advertise manually")]
    [InlineData(
        "-dev",
        "server { job_default_priority = 101 }",
        "Error starting agent: server config setup failed: job_default_priority cannot be 101. Must be between 50 and 100")]
    [InlineData(
        "-dev",
        "server { job_gc_threshold = \"4\" }",
        "Error starting agent: server config setup failed: time: missing unit in duration \"4\"")]
    [InlineData(
        "-dev",
        "client { reserved { reserved_ports = \"9-5\" } }",
        "reserved.reserved_ports \"9-5\" invalid: 9-5 is not a range of ports")]
    [InlineData("-client -data-dir /x", "", "A client without a server is not supported. Start it with -server or -dev.")]
    [InlineData("-server -data-dir relative", "", "data-dir must be given as an absolute path: got relative")]
    public void Agent_IsRejected_IfItCannotRunLikeThat(string flags, string file, string error) =>
        Assert.Equal(error, Assert.Throws<AgentConfigException>(() => Read(flags, file)).Message);

    public void Dispose()
    {
        Environment.SetEnvironmentVariable($"{_prefix}Http__Address", null);
        Environment.SetEnvironmentVariable($"{_prefix}Edition", null);
        Directory.Delete(_folder, recursive: true);
    }

    private (ServerSettings Settings, IReadOnlyList<string> Errors) Read(string flags, string file)
    {
        var path = Path.Combine(_folder, "agent");
        // In HCL, a backslash begins an escape.
        File.WriteAllText(path, file.Replace("FILE", path.Replace('\\', '/'), StringComparison.Ordinal));
        var line = AgentCommandLine.Parse(["-config", path, .. flags.Split(' ', StringSplitOptions.RemoveEmptyEntries)]);
        Assert.Null(line.Error);
        return SettingsSources.Read([.. line.Settings], _folder, _prefix, PlanSettings.Of(AgentPlan.Make(line), "host-1"));
    }
}
