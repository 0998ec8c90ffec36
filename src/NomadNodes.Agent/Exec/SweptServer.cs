using NomadNodes.Emulator.Explanations;
using NomadNodes.Emulator.Sweeps;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Settings;

namespace NomadNodes.Cli.Exec;

/// <summary>The server of one run of <c>exec --sweep</c>, with its planned failure.</summary>
/// <param name="Output">The output of the command, and the log of the server.</param>
internal sealed record SweptServer(ServerApp App, ServerOptions Options, CommandOutput Output, Dictionary<string, string?> Variables)
    : IAsyncDisposable
{
    /// <param name="run">The name of the run, or null for a clean run.</param>
    /// <exception cref="SettingsException">The settings or the name of the only run are not valid.</exception>
    public static async Task<SweptServer> StartAsync(ServerOptions options, SweepPlan plan, string? run)
    {
        var output = new CommandOutput();
        // The routes are built once for all runs.
        var app = await ServerApp.StartAsync(options, output.WriteLine);
        try
        {
            // A wrong name of the only run is reported before a clean run.
            var planned = (run ?? plan.OnlyRun) is { } name ? Parse(name, app.Cluster.Get<RouteNames>()) : null;
            options.Sweep.Plan(run is null ? null : planned, plan.RealTime);
            return new SweptServer(app, options, output, await CommandEnvironment.CreateAsync(app));
        }
        catch
        {
            await app.DisposeAsync();
            throw;
        }
    }

    public SweepView View(SweepPlan plan, MistakeRules rules)
    {
        var seen = Options.Sweep.View(plan.Failures, plan.Depth, App.Cluster.Get<RunStory>(), Options.Mistakes);
        return seen with { Mistakes = [.. seen.Mistakes.Where(mistake => !rules.Allowed.Contains(mistake.Kind))] };
    }

    public async ValueTask DisposeAsync()
    {
        await App.DisposeAsync();
        await Output.DisposeAsync();
    }

    private static PlannedRun Parse(string name, RouteNames routes)
    {
        var errors = new List<string>();
        return PlannedRun.Parse(name, SweepFlags.OnlyName, routes, errors) ?? throw new SettingsException(errors);
    }
}
