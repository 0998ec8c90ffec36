using System.Net;
using NomadNodes.Model;

namespace NomadNodes.Settings;

/// <summary>Validates settings. All errors are reported together, each with the allowed values.</summary>
internal static class SettingsCheck
{
    // Each cluster has a separate thread.
    private const int MaxClusters = 10_000;
    private const int MaxEventBuffer = 1_000_000;

    private const int MaxJournal = 100_000;
    private const int MaxHistory = 1_000_000;

    private const double MinClockScale = 0.001;
    private const double MaxClockScale = 1_000_000;
    private const double MinHeartbeatRate = 0.1;

    private static readonly TimeSpan MaxSchedulingDelay = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan MaxHeartbeatTime = TimeSpan.FromHours(240);

    public static IReadOnlyList<string> FaultsOf(ServerSettings settings)
    {
        var errors = new List<string>();
        void Expect(bool holds, string error)
        {
            if (!holds)
            {
                errors.Add(error);
            }
        }

        var http = settings.Http;
        Expect(
            ParseAddress(http.Address) is not null,
            $"Http:Address: '{http.Address}' is not an IP address (such as 127.0.0.1, 0.0.0.0, ::1) or localhost.");
        Expect(http.Port is >= 0 and <= 65535, $"Http:Port: {http.Port} is not between 0 (any free port) and 65535.");
        Expect(http.MaxBodyBytes > 0, $"Http:Limits:MaxBodyBytes: {http.MaxBodyBytes} is too small. Use 1 or more.");
        Expect(http.MaxConnections > 0, $"Http:Limits:MaxConnections: {http.MaxConnections} is too small. Use 1 or more.");
        Expect(
            http.MaxConnectionsPerClient >= 0,
            $"Http:Limits:MaxConnectionsPerClient: {http.MaxConnectionsPerClient} is negative. Use 1 or more, or 0 for no limit.");
        errors.AddRange(http.Tls.Directory.Length > 0 ? ErrorsOfTlsFolder(http.Tls, settings.Agent.Region) : ErrorsOfTlsFiles(http.Tls));
        Expect(
            settings.Events.BufferSize is > 0 and <= MaxEventBuffer,
            $"Events:BufferSize: {settings.Events.BufferSize} is not between 1 and {MaxEventBuffer}.");
        Expect(
            settings.Journal.Capacity is >= 0 and <= MaxJournal,
            $"Journal:Capacity: {settings.Journal.Capacity} is not between 0 (no journal) and {MaxJournal}.");
        Expect(
            settings.History.Capacity is >= 0 and <= MaxHistory,
            $"History:Capacity: {settings.History.Capacity} is not between 0 and {MaxHistory}.");
        errors.AddRange(ErrorsOfSeeds(settings));
        Expect(settings.Control.MaxSnapshots >= 0, $"Control:MaxSnapshots: {settings.Control.MaxSnapshots} is negative. Use 0 or more.");
        Expect(
            settings.Control.MaxClusters is >= 0 and <= MaxClusters,
            $"Control:MaxClusters: {settings.Control.MaxClusters} is not between 0 and {MaxClusters}.");
        Expect(settings.Simulation.DrainDelay >= TimeSpan.Zero, "Simulation:DrainDelay: is negative. Use 0s or more.");
        var simulation = settings.Simulation;
        Expect(
            simulation.SchedulingDelay is not { } scheduling || (scheduling >= TimeSpan.Zero && scheduling <= MaxSchedulingDelay),
            $"Simulation:SchedulingDelay: is not between 0s and {MaxSchedulingDelay.TotalSeconds}s.");
        Expect(simulation.StartDelay >= TimeSpan.Zero, "Simulation:StartDelay: is negative. Use 0s or more.");
        Expect(simulation.HealthyDelay.GetValueOrDefault() >= TimeSpan.Zero, "Simulation:HealthyDelay: is negative. Use 0s or more.");
        Expect(simulation.StopDelay >= TimeSpan.Zero, "Simulation:StopDelay: is negative. Use 0s or more.");
        Expect(simulation.MaxKillTimeout >= TimeSpan.Zero, "Simulation:MaxKillTimeout: is negative. Use 0s or more.");
        Expect(simulation.BatchDuration.GetValueOrDefault() >= TimeSpan.Zero, "Simulation:BatchDuration: is negative. Use 0s or more.");
        Expect(simulation.Jitter is >= 0 and <= 10, $"Simulation:Jitter: {simulation.Jitter} is not between 0 and 10.");
        Expect(
            simulation.MinHeartbeatTtl > TimeSpan.Zero && simulation.MinHeartbeatTtl <= MaxHeartbeatTime,
            $"Simulation:MinHeartbeatTtl: is not above 0 and at most {MaxHeartbeatTime.TotalHours}h.");
        Expect(
            simulation.HeartbeatGrace >= TimeSpan.Zero && simulation.HeartbeatGrace <= MaxHeartbeatTime,
            $"Simulation:HeartbeatGrace: is not between 0s and {MaxHeartbeatTime.TotalHours}h.");
        Expect(
            simulation.MetaDelay is not { } metaDelay || (metaDelay >= TimeSpan.Zero && metaDelay <= MaxHeartbeatTime),
            $"Simulation:MetaDelay: is not between 0s and {MaxHeartbeatTime.TotalHours}h.");
        Expect(simulation.MaxHeartbeatsPerSecond >= MinHeartbeatRate, $"Simulation:MaxHeartbeatsPerSecond: is below {MinHeartbeatRate}.");
        Expect(simulation.JobGcInterval > TimeSpan.Zero, "Simulation:JobGcInterval: is not above 0. Use a time such as 5m.");
        Expect(IsScale(settings.Clock.Scale), $"Clock:Scale: {settings.Clock.Scale} is not {ScaleRange}.");
        Expect(
            settings.Clock.Start >= EarliestTime && settings.Clock.Start < LatestTime,
            $"Clock:Start: is not between {EarliestTime.Year} and {LatestTime.Year}.");
        var client = settings.Client;
        Expect(
            client.NodePool.Length == 0 || (NodePoolName.IsValid(client.NodePool) && client.NodePool != NodePool.All),
            $"Client:NodePool: '{client.NodePool}' is not a node pool that can hold nodes.");
        foreach (var pair in client.Meta)
        {
            Expect(pair.IndexOf('=', StringComparison.Ordinal) > 0, $"Client:Meta: '{pair}' is not valid. Write key=value, as in rack=r1.");
        }

        Expect(settings.Agent.Name.Length > 0, "Agent:Name: is empty. Give it a value.");
        Expect(settings.Agent.Region.Length > 0, "Agent:Region: is empty. Give it a value.");
        Expect(settings.Agent.Datacenter.Length > 0, "Agent:Datacenter: is empty. Give it a value.");
        Expect(
            SoftwareVersion.Parse(settings.Agent.Version, strict: true) is { GivenSegments: 3 },
            $"Agent:Version: '{settings.Agent.Version}' is not a version such as 1.10.5 or {NomadVersion.Text}. "
            + "It is only a label. To get the responses of an older Nomad, set NomadVersion instead.");
        if (EmulatedVersion.Parse(settings.NomadVersion) is null)
        {
            errors.Add(EmulatedVersion.ErrorFor(settings.NomadVersion));
        }

        return errors;
    }

    /// <summary>Gets the latest time of a cluster. Nomad's 64-bit nanoseconds end shortly afterwards.</summary>
    internal static DateTimeOffset LatestTime { get; } = new(2250, 1, 1, 0, 0, 0, TimeSpan.Zero);

    internal static string ScaleRange => $"between {MinClockScale} and {MaxClockScale}";

    private static DateTimeOffset EarliestTime { get; } = new(1970, 1, 1, 0, 0, 0, TimeSpan.Zero);

    internal static bool IsScale(double scale) => scale is >= MinClockScale and <= MaxClockScale;

    /// <summary>Returns null if the text is neither an IP address nor localhost.</summary>
    internal static IPAddress? ParseAddress(string text) =>
        text.Equals("localhost", StringComparison.OrdinalIgnoreCase) ? IPAddress.Loopback
            : IPAddress.TryParse(text, out var address) ? address : null;

    private static IEnumerable<string> ErrorsOfSeeds(ServerSettings settings)
    {
        var (seed, folder, files) = (settings.Seed, settings.Seeds.Directory, SeedFiles.Find(settings));
        // A folder inside a denied one only seems to be missing.
        if (folder.Length > 0 && !Directory.Exists(folder) && !files.IsFolderDenied)
        {
            yield return $"Seeds:Directory: the directory '{folder}' does not exist.";
        }

        if (!SeedFiles.IsBuiltIn(seed) && files.PathOrNull(seed) is null)
        {
            yield return files.FolderError
                ?? $"Seed: '{seed}' is not a file and not one of {string.Join(", ", files.Names)}.{Suggestion.Sentence(seed, files.Names)}";
        }
    }

    private static IEnumerable<string> ErrorsOfTlsFiles(TlsSettings tls)
    {
        if ((tls.CertFile.Length > 0) != (tls.KeyFile.Length > 0))
        {
            yield return "Http:Tls:CertFile, Http:Tls:KeyFile: only one is set. Set both, or neither.";
        }

        if (tls.VerifyClient && (tls.CertFile.Length == 0 || tls.CaFile.Length == 0))
        {
            yield return "Http:Tls:VerifyClient: needs Http:Tls:CertFile and Http:Tls:CaFile. Or set Http:Tls:Directory instead of them.";
        }
    }

    private static IEnumerable<string> ErrorsOfTlsFolder(TlsSettings tls, string region)
    {
        (string Name, string Value)[] files = [("CertFile", tls.CertFile), ("KeyFile", tls.KeyFile), ("CaFile", tls.CaFile)];
        foreach (var (name, _) in files.Where(file => file.Value.Length > 0))
        {
            yield return $"Http:Tls:Directory, Http:Tls:{name}: both are set. Name either the folder or the files.";
        }

        // The region is also a part of the files' names.
        if (region.Length > 0 && Uri.CheckHostName($"server.{region}.nomad") is not UriHostNameType.Dns)
        {
            yield return $"Agent:Region: '{region}' cannot be a part of the host name in a certificate of Http:Tls:Directory. "
                + "Use letters, digits and hyphens.";
        }
    }
}
