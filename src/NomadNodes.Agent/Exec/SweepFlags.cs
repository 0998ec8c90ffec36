using System.CommandLine;
using System.Globalization;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Sweeps;

namespace NomadNodes.Cli.Exec;

/// <summary>The options of <c>exec</c> for a sweep.</summary>
internal sealed class SweepFlags
{
    public const string OnlyName = "--sweep-only";

    public const string RequireAllName = "--require-all";

    public const string RealTimeName = "--real-time";

    public const string ParallelName = "--parallel";

    public const string StreamFailures = "--failures default,cut,closed";

    private const int MostParallelRuns = 64;

    private static readonly TimeSpan LongestRun = TimeSpan.FromHours(24);

    private readonly Option<bool> _sweep = CommandLine.Switch("--sweep", "Repeat the command, and inject one failure into each run");
    private readonly Option<string> _only = CommandLine.Text(
        OnlyName,
        "NAME",
        "Repeat only the sweep run with this name, and show the command's output. "
            + "With the name of a point, such as 'GET /v1/nodes#8', inject each failure only there");
    private readonly Option<string> _failures = CommandLine.Text(
        "--failures",
        "NAME,…",
        "Inject these failures (default: error,errors,lost,slow,election,no-quorum,lag, and crashes of a restartable service). "
            + "To also break event streams, use default,cut,closed,gap. To also kill a script, use default,crash-before,crash-after");
    private readonly Option<string> _depth = CommandLine.Text(
        "--depth", "N", "Inject failures into the first N requests of each method and route (default: two writes, and one read or watch)");
    private readonly Option<string> _parallel = CommandLine.Text(
        ParallelName, "N", "Execute N sweep runs at once. The runs must share no file and no port (default: 1)");
    private readonly Option<string> _timeout = CommandLine.Text(
        "--run-timeout",
        "DURATION",
        "Fail a sweep run after this much real time (default: 2m plus ten times the duration of the run without a failure)");
    private readonly Option<bool> _requireAll = new(RequireAllName)
    {
        Description = "Fail the sweep if a run is \"not reached\" or \"not tested\". This is the default; --require-all false turns it off",
        DefaultValueFactory = _ => true,
    };
    private readonly Option<bool> _realTime = CommandLine.Switch(
        RealTimeName, "Let injected failures last in real time, to test timeouts and retries that do not use the cluster's clock");

    /// <summary>
    /// Names the option, and not a whole command. That would lack what the user has put around <c>exec</c>, such as a <c>PATH</c> with a
    /// stand-in for ssh.
    /// </summary>
    public static string HowToRepeat(string run) => $"add {OnlyName} {Quote(run)} after exec in your command.";

    public void AddTo(Command command) =>
        Array.ForEach<Option>([_sweep, _only, _failures, _depth, _parallel, _timeout, _requireAll, _realTime], command.Add);

    /// <summary>Returns null if there is no sweep.</summary>
    public SweepPlan? Read(ParseResult parsed, bool isScript, List<string> errors)
    {
        var only = parsed.GetValue(_only);
        if (only is null && !parsed.GetValue(_sweep))
        {
            Option[] others = [_failures, _depth, _parallel, _timeout, _requireAll, _realTime];
            var given = others.Where(other => parsed.GetResult(other) is { Implicit: false });
            errors.AddRange(given.Select(other => $"{other.Name}: needs --sweep."));
            return null;
        }

        // A test gets a crash only if it says that its service can restart. A script cannot say that.
        var names = parsed.GetValue(_failures);
        var failures = SweepFailure.ParseList(names, _failures.Name, errors, defaultHasCrashes: !isScript);
        var depth = ReadNumber(parsed, _depth, RunName.MaxDepth, errors);
        return new SweepPlan(only, failures, RunName.NumberOfPoint(only) ?? depth, ReadTimeout(parsed.GetValue(_timeout), errors))
        {
            ParallelRuns = ReadNumber(parsed, _parallel, MostParallelRuns, errors) ?? 1,
            NamesCrash = SweepFailure.ParseList(names, _failures.Name, []).Exists(failure => failure.IsCrash),
            RequireAll = parsed.GetValue(_requireAll),
            RealTime = parsed.GetValue(_realTime),
        };
    }

    private static string Quote(string word) => OperatingSystem.IsWindows()
        ? $"\"{word.Replace("\"", "\\\"", StringComparison.Ordinal)}\""
        : $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    private static int? ReadNumber(ParseResult parsed, Option<string> option, int highest, List<string> errors)
    {
        var text = parsed.GetValue(option);
        if (int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number >= 1 && number <= highest)
        {
            return number;
        }

        if (text is not null)
        {
            errors.Add($"{option.Name}: '{text}' is not a whole number between 1 and {highest}.");
        }

        return null;
    }

    private TimeSpan? ReadTimeout(string? text, List<string> errors)
    {
        var timeout = DurationText.Parse(text);
        if (text is not null && !(timeout > TimeSpan.Zero && timeout <= LongestRun))
        {
            errors.Add($"{_timeout.Name}: '{text}' is not a valid duration. Use more than 0s and at most 24h, such as 90s.");
        }

        return timeout;
    }
}

/// <summary>The sweep that the command line asks for.</summary>
/// <param name="Only">The name of the only run or of the only point, or null for all runs.</param>
internal sealed record SweepPlan(string? Only, IReadOnlyList<SweepFailure> Failures, int? Depth, TimeSpan? RunTimeout)
{
    public string? OnlyRun => RunName.NumberOfPoint(Only) is null ? Only : null;

    /// <summary>Gets whether a run can get a crash.</summary>
    public bool MayCrash => OnlyRun is { } run ? RunName.IsCrash(run) : Failures.Any(failure => failure.IsCrash);

    /// <summary>Gets whether the user has named a crash among the failures.</summary>
    public bool NamesCrash { get; init; }

    public int ParallelRuns { get; init; } = 1;

    public bool RequireAll { get; init; }

    public bool RealTime { get; init; }
}
