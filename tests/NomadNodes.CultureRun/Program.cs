using System.Globalization;
using System.Text.Json.Nodes;
using NomadNodes.Settings;
using NomadNodes.Testing;

// CultureRun CULTURE: prints texts of the library and its server, which must be the same in each culture.
var culture = CultureInfo.GetCultureInfo(args[0], predefinedOnly: true);
CultureInfo.DefaultThreadCurrentCulture = culture;
CultureInfo.DefaultThreadCurrentUICulture = culture;

await using var nomad = await NomadServer.StartAsync(o => (o.Clock, o.SimulationSeed, o.MutualTls) = (ClockMode.Manual, 1, true));
// The path differs in each run, so it is not a part of the output.
await Console.Error.WriteAsync(nomad.EnvironmentVariables["NOMAD_CACERT"]);
using var http = nomad.CreateClient();
await nomad.Clock.AdvanceAsync(TimeSpan.FromSeconds(1.5));
Console.WriteLine($"Uptime: {JsonNode.Parse(await http.GetStringAsync("/_emulator"))?["Uptime"]}");

var node = await nomad.Nodes.AddAsync();
await nomad.Jobs.RunAsync("web", count: 2);
await nomad.Nodes.AddAsync();
// The calendar of ar-SA ends before this deadline.
await nomad.Nodes.DrainAsync(node.ID, deadline: TimeSpan.FromDays(100 * 365));
Console.WriteLine(await http.GetStringAsync("/_emulator/drains"));
await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));
Console.WriteLine(await nomad.Nodes.GetAsync(node.ID));
Console.WriteLine(string.Join('\n', (await nomad.History.GetAsync()).Changes));
await PrintFailureAsync<NomadAssertionException>(() => nomad.History.ShouldHaveBeenBelowAtMostAsync("web", TimeSpan.FromMilliseconds(1.5)));
await PrintFailureAsync<NomadTimeoutException>(() => nomad.Requests.WaitForAsync("GET", "/v1/jobs", timeout: TimeSpan.FromSeconds(0.01)));

var state = await nomad.State.ExportAsync(withSecrets: true);
await nomad.State.ImportAsync(state);
Console.WriteLine(state);

// Some cultures have another minus sign.
using var job = new StringContent("""
    {"Job": {"ID": "a", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker", "Resources": {"CPU": -5}}]}]}}
    """);
using var rejection = await http.PutAsync("/v1/jobs", job);
Console.WriteLine(await rejection.Content.ReadAsStringAsync());
await PrintFailureAsync<SettingsException>(() =>
    NomadServer.StartAsync(o => o.Adjust = settings => settings with { Clock = new() { Scale = -0.5 } }));

await PrintFailureAsync<NomadAssertionException>(() => NomadSweep.RunAsync(ReadNodesAsync, o => o.Failures = [SweepFailures.Error]));

var timer = new TaskCompletionSource<string>();
using var ticking = nomad.Clock.Provider.CreateTimer(
    _ => timer.SetResult(CultureInfo.CurrentCulture.Name), null, TimeSpan.FromSeconds(1), Timeout.InfiniteTimeSpan);
await nomad.Clock.AdvanceAsync(TimeSpan.FromSeconds(1));
Console.WriteLine($"The test keeps its culture: {CultureInfo.CurrentCulture.Name == culture.Name && await timer.Task == culture.Name}");

static async Task ReadNodesAsync(SweepRun run)
{
    using var http = run.Nomad.CreateClient();
    await http.GetStringAsync("/v1/nodes");
}

static async Task PrintFailureAsync<TException>(Func<Task> call)
    where TException : Exception
{
    try
    {
        await call();
    }
    catch (TException error)
    {
        Console.WriteLine(error.Message);
        return;
    }

    throw new InvalidOperationException($"The call has not thrown {typeof(TException).Name}.");
}
