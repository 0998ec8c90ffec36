using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Cli.Nomad;

/// <summary>Writes the output of an agent during its start. Nomad: scripts wait for the last line.</summary>
internal static class AgentOutput
{
    private const int NameWidth = 22;
    private const string DefaultRpcPort = "4647";
    private const string DefaultSerfPort = "4648";

    public static IEnumerable<string> BeforeTheStart(AgentPlan plan) =>
    [
        plan.Files.Count == 0 ? "==> No configuration files loaded" : $"==> Loaded configuration from {string.Join(", ", plan.Files)}",
        "==> Starting Nomad agent...",
    ];

    /// <summary>Gets the lines after the start.</summary>
    /// <param name="plan">The configuration of the agent.</param>
    /// <param name="app">The running server.</param>
    public static IEnumerable<string> AfterTheStart(AgentPlan plan, ServerApp app)
    {
        var settings = app.Settings;
        return
        [
            "==> Nomad agent configuration:",
            "",
            .. new (string Name, string Value)[]
            {
                ("Advertise Addrs", Endpoints(plan, Advertised(plan, app), Callable(app.Address.Host))),
                ("Bind Addrs", Endpoints(plan, $"[{app.Address.Authority}]", app.Address.Host)),
                ("Client", plan.IsClient ? "true" : "false"),
                ("Log Level", settings.Log.Level.ToString().ToUpperInvariant()),
                ("Node Id", app.ServerId),
                ("Region", $"{settings.Agent.Region} (DC: {settings.Agent.Datacenter})"),
                ("Server", "true"),
                ("Version", EmulatedVersion.Parse(settings.NomadVersion)!.Label),
            }.Select(line => $"{line.Name.PadLeft(NameWidth)}: {line.Value}"),
            "",
            "==> Nomad agent started! Log data will stream in below:",
            "",
        ];
    }

    private static string Advertised(AgentPlan plan, ServerApp app) =>
        AdvertisedAddresses.Join(AgentAddresses.Advertised(plan.Tree).Http, Callable(app.Address.Host), app.Address.Port);

    private static string Endpoints(AgentPlan plan, string http, string host) =>
        $"HTTP: {http}; RPC: {host}:{plan.Tree.Text("ports", "rpc") ?? DefaultRpcPort}; Serf: "
        + $"{host}:{plan.Tree.Text("ports", "serf") ?? DefaultSerfPort}";

    // Clients cannot connect to an address that stands for all interfaces.
    private static string Callable(string host) => host is "0.0.0.0" ? "127.0.0.1" : host is "[::]" ? "[::1]" : host;
}
