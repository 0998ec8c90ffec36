using System.Text.Json;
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

    private const string Usage =
        """Usage: nomadnodes rehearse --seed cluster.json --drain 'NodeClass == "old"' [--deadline 1h] [--ignore-system] [--json]""";

    private static readonly string[] Headings = ["JOB", "GROUP", "BEFORE", "LOWEST", "AFTER", "TIME BELOW", ""];
    private static readonly string[] Members = ["JobID", "TaskGroup", "Before", "Lowest", "After", "TimeBelow", "Unplaced"];
    private static readonly string[] ValueOptions = ["--seed", "--drain", "--deadline"];
    private static readonly string[] Switches = ["--ignore-system", "--json"];

    public static Task<int> RunAsync(string[] args) => RunAsync(args, Console.Out, Console.Error);

    /// <param name="args">The arguments after the name of the command.</param>
    /// <param name="output">Receives the report.</param>
    /// <param name="errors">Receives the error if there is no report.</param>
    public static async Task<int> RunAsync(string[] args, TextWriter output, TextWriter errors)
    {
        var options = new Dictionary<string, string>();
        if (Parse(args, options) is { } mistake)
        {
            await errors.WriteLineAsync($"{mistake}\n{Usage}");
            return 1;
        }

        try
        {
            return await RehearseAsync(options, output, errors);
        }
        catch (SettingsException error)
        {
            await errors.WriteLineAsync(error.Message);
            return 1;
        }
    }

    private static string? Parse(string[] args, Dictionary<string, string> options)
    {
        for (var i = 0; i < args.Length; i++)
        {
            if (Switches.Contains(args[i]))
            {
                options[args[i]] = "true";
            }
            else if (!ValueOptions.Contains(args[i]))
            {
                return $"The option '{args[i]}' does not exist.";
            }
            else if (i + 1 == args.Length)
            {
                return $"{args[i]} needs a value.";
            }
            else
            {
                options[args[i]] = args[++i];
            }
        }

        return options.ContainsKey("--seed") && options.ContainsKey("--drain") ? null : "--seed and --drain are required.";
    }

    private static async Task<int> RehearseAsync(Dictionary<string, string> options, TextWriter output, TextWriter errors)
    {
        var settings = new ServerSettings
        {
            Http = new HttpSettings { Port = 0 },
            Data = new DataSettings { Directory = "" },
            Seed = Path.GetFullPath(options["--seed"]),
            Clock = new ClockSettings { Mode = ClockMode.Manual },
            Log = new LogSettings { Level = LogDetail.Off },
        };
        await using var server = await ServerApp.StartAsync(settings);
        using var handler = new SocketsHttpHandler { UseProxy = false };
        using var client = new HttpClient(handler) { BaseAddress = server.Address, Timeout = Timeout.InfiniteTimeSpan };
        // Jobs without allocations are placed first.
        using var settled = await client.PostAsJsonAsync(new Uri("/_emulator/clock/advance", UriKind.Relative), new { By = "1m" });
        using var response = await client.PostAsJsonAsync(
            new Uri("/_emulator/rehearse", UriKind.Relative),
            new
            {
                Filter = options["--drain"],
                Deadline = options.GetValueOrDefault("--deadline"),
                IgnoreSystemJobs = options.ContainsKey("--ignore-system"),
            });
        var text = await response.Content.ReadAsStringAsync();
        using var document = JsonDocument.Parse(text);
        if (!response.IsSuccessStatusCode)
        {
            await errors.WriteLineAsync(
                string.Join('\n', document.RootElement.GetProperty("Errors").EnumerateArray().Select(error => error.GetString())));
            return 1;
        }

        await output.WriteLineAsync(options.ContainsKey("--json") ? text : Describe(document.RootElement));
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
        var rows = new List<string[]> { Headings };
        rows.AddRange(
            report.GetProperty("Jobs").EnumerateArray().Select(job => Members.Select(name => job.GetProperty(name).ToString()).ToArray()));
        var widths = Enumerable.Range(0, Headings.Length).Select(column => rows.Max(row => row[column].Length)).ToArray();
        lines.AddRange(rows.Select(row => string.Join("  ", row.Select((cell, column) => cell.PadRight(widths[column]))).TrimEnd()));
        return string.Join(Environment.NewLine, lines);
    }
}
