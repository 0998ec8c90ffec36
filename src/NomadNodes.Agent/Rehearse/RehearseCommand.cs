using System.CommandLine;
using System.Text.Json;
using NomadNodes.Emulator;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Cli.Rehearse;

/// <summary>
/// <c>nomadnodes rehearse --seed FILE --drain FILTER</c>: shows what draining nodes of a saved cluster would do to its jobs. Exit code 0 if
/// every allocation found a place, 2 if not, and 1 if nothing could be rehearsed.
/// </summary>
internal static class RehearseCommand
{
    public const string Name = "rehearse";

    private const int Unplaced = 2;

    private const string About = """
        Shows how draining nodes would affect the jobs of a saved cluster.
        The exit code is 0 if all allocations are placed again, 2 if some are not, and 1 if an error prevents the report.
        """;

    public static Task<int> RunAsync(string[] args) => RunAsync(args, Console.Out, Console.Error);

    /// <param name="args">The arguments after the name of the command.</param>
    /// <param name="output">Receives the report.</param>
    /// <param name="errors">Receives the error if there is no report.</param>
    public static Task<int> RunAsync(string[] args, TextWriter output, TextWriter errors)
    {
        var seed = CommandLine.Text("--seed", "FILE", "The cluster to load: demo, or a seed file from nomadnodes export", isRequired: true);
        var drain = CommandLine.Text(
            "--drain", "FILTER", "The nodes to drain, as a filter of GET /v1/nodes, such as 'NodeClass == \"old\"'", isRequired: true);
        var deadline = CommandLine.Text("--deadline", "DURATION", "The deadline of each drain (default: 1h)");
        var ignoreSystem = CommandLine.Switch("--ignore-system", "Leave system jobs running on the drained nodes");
        var json = CommandLine.Switch("--json", "Print the full report as JSON");
        var command = new Command(Name, About) { seed, drain, deadline, ignoreSystem, json };
        command.SetAction(async (parsed, _) =>
        {
            var rehearsal = new Rehearsal(parsed.GetRequiredValue(drain), parsed.GetValue(deadline), parsed.GetValue(ignoreSystem));
            try
            {
                return await RehearseAsync(parsed.GetRequiredValue(seed), rehearsal, parsed.GetValue(json), output, errors);
            }
            catch (SettingsException error)
            {
                await errors.WriteLineAsync(error.Message);
                return 1;
            }
        });
        return CommandLine.RunAsync(command, args, output, errors);
    }

    private static async Task<int> RehearseAsync(string seed, Rehearsal rehearsal, bool asJson, TextWriter output, TextWriter errors)
    {
        var settings = new ServerSettings
        {
            Http = new HttpSettings { Port = 0 },
            Data = new DataSettings { Directory = "" },
            // A file takes precedence over a built-in seed with the same name.
            Seed = File.Exists(seed) ? Path.GetFullPath(seed) : seed,
            Clock = new ClockSettings { Mode = ClockMode.Manual },
            Log = new LogSettings { Level = LogDetail.Off },
        };
        await using var server = await ServerApp.StartAsync(settings);
        using var handler = new SocketsHttpHandler { UseProxy = false };
        using var client = new HttpClient(handler) { BaseAddress = server.Address, Timeout = Timeout.InfiniteTimeSpan };
        // Jobs without allocations are placed first.
        using var settled = await client.PostAsJsonAsync(new Uri("/_emulator/clock/advance", UriKind.Relative), new { By = "1m" });
        using var response = await client.PostAsJsonAsync(new Uri("/_emulator/rehearse", UriKind.Relative), rehearsal);
        var text = await response.Content.ReadAsStringAsync();
        using var document = JsonDocument.Parse(text);
        if (!response.IsSuccessStatusCode)
        {
            foreach (var error in document.RootElement.GetProperty("Errors").EnumerateArray())
            {
                await errors.WriteEscapedLineAsync(error.ToString());
            }

            return 1;
        }

        await output.WriteLineAsync(asJson ? text : Describe(document.RootElement));
        return document.RootElement.GetProperty("Jobs").EnumerateArray().Any(IsShort) ? Unplaced : 0;
    }

    private static bool IsShort(JsonElement job) => job.GetProperty("After").GetInt32() < job.GetProperty("Before").GetInt32();

    private static string Describe(JsonElement report)
    {
        var nodes = report.GetProperty("Nodes").GetInt32();
        var lines = new List<string>
        {
            $"{nodes} {(nodes == 1 ? "node" : "nodes")} drained in "
                + $"{report.GetProperty("Duration")}{(report.GetProperty("Finished").GetBoolean() ? "" : " (not finished)")}",
        };
        lines.AddRange(JobTable.Format(report.GetProperty("Jobs").Deserialize<List<RehearsalJob>>()!));
        lines.AddRange(report.GetProperty("Drains").EnumerateArray().Select(drain => PrintableText.Escape(
            $"The drain of {drain.GetProperty("Name")} waits for {string.Join("; ", drain.GetProperty("WaitsFor").EnumerateArray())}.")));
        return string.Join(Environment.NewLine, lines);
    }

    /// <summary>The body of POST /_emulator/rehearse.</summary>
    private sealed record Rehearsal(string Filter, string? Deadline, bool IgnoreSystemJobs);
}
