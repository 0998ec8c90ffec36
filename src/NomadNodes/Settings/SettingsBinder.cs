using Microsoft.Extensions.Configuration;

namespace NomadNodes.Settings;

/// <summary>Binds a configuration to the settings. This class contains the names of all settings.</summary>
public static class SettingsBinder
{
    /// <summary>
    /// Binds a configuration. Returns the settings and the validation errors. If there are errors, the settings must not be used.
    /// </summary>
    public static (ServerSettings Settings, IReadOnlyList<string> Faults) Bind(IConfiguration configuration) =>
        Bind(new SettingsReader(configuration));

    /// <summary>Gets the sorted names of all settings.</summary>
    internal static IReadOnlyList<string> Names()
    {
        var reader = new SettingsReader(new ConfigurationBuilder().Build());
        Bind(reader);
        return [.. reader.Keys];
    }

    internal static (ServerSettings Settings, IReadOnlyList<string> Errors) Bind(SettingsReader reader)
    {
        var defaults = new ServerSettings();
        var settings = new ServerSettings
        {
            Http = BindHttp(reader, defaults.Http),
            Data = new DataSettings
            {
                Directory = reader.Text("Data:Directory", defaults.Data.Directory),
                Synchronous = reader.Choice("Data:Synchronous", defaults.Data.Synchronous),
            },
            Agent = new AgentSettings
            {
                Name = reader.Text("Agent:Name", defaults.Agent.Name),
                Region = reader.Text("Agent:Region", defaults.Agent.Region),
                Datacenter = reader.Text("Agent:Datacenter", defaults.Agent.Datacenter),
                GivenVersion = reader.Text("Agent:Version", "") is { Length: > 0 } version ? version : null,
            },
            Client = BindClient(reader, defaults.Client),
            Simulation = BindSimulation(reader, defaults.Simulation),
            Clock = BindClock(reader, defaults.Clock),
            Seeds = new SeedSettings { Directory = reader.Text("Seeds:Directory", defaults.Seeds.Directory) },
            Events = new EventSettings { BufferSize = ToInt(reader.Number("Events:BufferSize", defaults.Events.BufferSize)) },
            Journal = new JournalSettings { GivenCapacity = reader.NumberOrNull("Journal:Capacity") is { } given ? ToInt(given) : null },
            History = new HistorySettings { Capacity = ToInt(reader.Number("History:Capacity", defaults.History.Capacity)) },
            Acl = new AclSettings { Enabled = reader.Switch("Acl:Enabled", defaults.Acl.Enabled) },
            Integrations = new IntegrationSettings
            {
                Vault = reader.Switch("Integrations:Vault", defaults.Integrations.Vault),
                Consul = reader.Switch("Integrations:Consul", defaults.Integrations.Consul),
            },
            Telemetry = new TelemetrySettings
            {
                PrometheusMetrics = reader.Switch("Telemetry:PrometheusMetrics", defaults.Telemetry.PrometheusMetrics),
                PublishNodeMetrics = reader.Switch("Telemetry:PublishNodeMetrics", defaults.Telemetry.PublishNodeMetrics),
                PublishAllocationMetrics = reader.Switch("Telemetry:PublishAllocationMetrics", defaults.Telemetry.PublishAllocationMetrics),
            },
            Control = BindControl(reader, defaults.Control),
            Log = new LogSettings
            {
                Level = reader.Choice("Log:Level", defaults.Log.Level),
                Json = reader.Switch("Log:Json", defaults.Log.Json),
                Form = reader.Choice("Log:Form", defaults.Log.Form),
            },
            Seed = reader.Text("Seed", defaults.Seed),
            GivenEdition = reader.ChoiceOrNull<Edition>("Edition"),
            NomadVersion = reader.Text("NomadVersion", "") is { Length: > 0 } emulated ? emulated : defaults.NomadVersion,
        };
        reader.RejectUnknownKeys();
        return (settings, [.. reader.Errors, .. SettingsCheck.FaultsOf(settings)]);
    }

    private static HttpSettings BindHttp(SettingsReader reader, HttpSettings defaults) => new()
    {
        Address = reader.Text("Http:Address", defaults.Address),
        Port = ToInt(reader.Number("Http:Port", defaults.Port)),
        MaxBodyBytes = reader.Number("Http:Limits:MaxBodyBytes", defaults.MaxBodyBytes),
        MaxConnections = reader.Number("Http:Limits:MaxConnections", defaults.MaxConnections),
        GivenMaxConnectionsPerClient = reader.NumberOrNull("Http:Limits:MaxConnectionsPerClient"),
        Tls = new TlsSettings
        {
            Directory = reader.Text("Http:Tls:Directory", defaults.Tls.Directory),
            CertFile = reader.Text("Http:Tls:CertFile", defaults.Tls.CertFile),
            KeyFile = reader.Text("Http:Tls:KeyFile", defaults.Tls.KeyFile),
            CaFile = reader.Text("Http:Tls:CaFile", defaults.Tls.CaFile),
            VerifyClient = reader.Switch("Http:Tls:VerifyClient", defaults.Tls.VerifyClient),
        },
    };

    private static ClientSettings BindClient(SettingsReader reader, ClientSettings defaults) => new()
    {
        Enabled = reader.Switch("Client:Enabled", defaults.Enabled),
        NodePool = reader.Text("Client:NodePool", defaults.NodePool),
        NodeClass = reader.Text("Client:NodeClass", defaults.NodeClass),
        Meta = reader.List("Client:Meta"),
    };

    private static SimulationSettings BindSimulation(SettingsReader reader, SimulationSettings defaults) => new()
    {
        Mode = reader.Choice("Simulation:Mode", defaults.Mode),
        Seed = reader.NumberOrNull("Simulation:Seed"),
        DrainDelay = reader.Duration("Simulation:DrainDelay", defaults.DrainDelay),
        SchedulingDelay = reader.DurationOrNull("Simulation:SchedulingDelay"),
        StartDelay = reader.Duration("Simulation:StartDelay", defaults.StartDelay),
        HealthyDelay = reader.DurationOrNull("Simulation:HealthyDelay"),
        StopDelay = reader.Duration("Simulation:StopDelay", defaults.StopDelay),
        MaxKillTimeout = reader.Duration("Simulation:MaxKillTimeout", defaults.MaxKillTimeout),
        UseJobTimes = reader.SwitchOrNull("Simulation:UseJobTimes"),
        BatchDuration = reader.DurationOrNull("Simulation:BatchDuration"),
        Jitter = reader.Fraction("Simulation:Jitter", defaults.Jitter),
        MinHeartbeatTtl = reader.Duration("Simulation:MinHeartbeatTtl", defaults.MinHeartbeatTtl),
        HeartbeatGrace = reader.Duration("Simulation:HeartbeatGrace", defaults.HeartbeatGrace),
        MaxHeartbeatsPerSecond = reader.Fraction("Simulation:MaxHeartbeatsPerSecond", defaults.MaxHeartbeatsPerSecond),
        RejoinAfterPurge = reader.SwitchOrNull("Simulation:RejoinAfterPurge"),
        MetaDelay = reader.DurationOrNull("Simulation:MetaDelay"),
        Realistic = reader.SwitchOrNull("Simulation:Realistic"),
        NodeGcThreshold = reader.Duration("Simulation:NodeGcThreshold", defaults.NodeGcThreshold),
        JobGcThreshold = reader.Duration("Simulation:JobGcThreshold", defaults.JobGcThreshold),
        JobGcInterval = reader.Duration("Simulation:JobGcInterval", defaults.JobGcInterval),
        EvalGcThreshold = reader.Duration("Simulation:EvalGcThreshold", defaults.EvalGcThreshold),
        BatchEvalGcThreshold = reader.Duration("Simulation:BatchEvalGcThreshold", defaults.BatchEvalGcThreshold),
        DeploymentGcThreshold = reader.Duration("Simulation:DeploymentGcThreshold", defaults.DeploymentGcThreshold),
        AclTokenGcThreshold = reader.Duration("Simulation:AclTokenGcThreshold", defaults.AclTokenGcThreshold),
    };

    private static ClockSettings BindClock(SettingsReader reader, ClockSettings defaults) => new()
    {
        Mode = reader.Choice("Clock:Mode", defaults.Mode),
        Scale = reader.Fraction("Clock:Scale", defaults.Scale),
        Start = reader.Time("Clock:Start", defaults.Start),
        Waits = reader.Choice("Clock:Waits", defaults.Waits),
    };

    private static ControlSettings BindControl(SettingsReader reader, ControlSettings defaults) => new()
    {
        Access = reader.Choice("Control:Access", defaults.Access),
        Token = reader.Text("Control:Token", defaults.Token),
        Hosts = reader.List("Control:Hosts"),
        MaxSnapshots = ToInt(reader.Number("Control:MaxSnapshots", defaults.MaxSnapshots)),
        MaxClusters = ToInt(reader.Number("Control:MaxClusters", defaults.MaxClusters)),
    };

    // A number that is too large stays outside the allowed range, so the validation reports it.
    private static int ToInt(long number) => (int)Math.Clamp(number, int.MinValue, int.MaxValue);
}
