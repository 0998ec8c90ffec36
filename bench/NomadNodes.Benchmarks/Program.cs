using NomadNodes.Benchmarks;
using NomadNodes.Benchmarks.Measurements;

var isShort = args.Contains("--short");
var nodes = isShort ? 100 : 5_000;
var span = TimeSpan.FromMinutes(isShort ? 1 : 60);
string[] failures = [isShort ? "error" : "default"];
Measurement[] measurements =
[
    Polls.InDotNet(span),
    Polls.InDotNet(span, pause: TimeSpan.FromMilliseconds(5)),
    Polls.In(PollerTest.Python, span),
    Polls.In(PollerTest.Go, span),
    Polls.In(PollerTest.JavaScript, span),
    Polls.SweepInDotNet(failures),
    Polls.SweepIn(PollerTest.Python, failures),
    Polls.SweepIn(PollerTest.Go, failures),
    Starts.InProcess(servers: isShort ? 1 : 20),
    Starts.OfProgram(),
    Registrations.OnNewServer(nodes),
    Registrations.Repeated(nodes),
    Drains.Growth(nodes: isShort ? 20 : 100),
    Reboots.Growth(nodes: isShort ? 20 : 500),
    BlockedReaders.WakeAll(readers: isShort ? 100 : 10_000),
    Reads.EachNode(nodes, isShort),
    Reads.List(nodes, isShort),
];

const string Only = "--only=";
var names = args.Where(IsOnly).SelectMany(argument => argument[Only.Length..].Split(',')).ToList();
var folders = args.Where(argument => argument != "--short" && !IsOnly(argument)).ToList();
var allNames = measurements.Select(measurement => measurement.Name).Distinct().ToList();
List<string> errors =
[
    .. names.Except(allNames).Select(name => $"'{name}' is not a measurement."),
    .. folders.Where(folder => !File.Exists(Path.Combine(folder, "nomadnodes.dll")))
        .Select(folder => $"'{folder}' is not the folder of a published program."),
];
if (errors.Count > 0 || folders.Count is not (1 or 2))
{
    errors.ForEach(Console.Error.WriteLine);
    Console.Error.WriteLine($"""
        Usage: dotnet run -c Release --project bench/NomadNodes.Benchmarks -- FOLDER [OTHER] [--only=NAME,...] [--short]
          FOLDER   a published program
          OTHER    a published program to compare it with
          --only   some of the measurements: {string.Join(", ", allNames)}
          --short  one small round of each, which only shows that the benchmark works
        """);
    return 2;
}

var table = new ResultTable(folders);
table.PrintHeader();
foreach (var measurement in measurements.Where(measurement => names.Count == 0 || names.Contains(measurement.Name)))
{
    var selected = isShort ? measurement with { WarmUps = 0, Rounds = 1 } : measurement;
    table.Print(selected.Rows, await selected.RunInTurnsAsync(folders.ConvertAll(Path.GetFullPath)));
}

return 0;

static bool IsOnly(string argument) => argument.StartsWith(Only, StringComparison.Ordinal);
