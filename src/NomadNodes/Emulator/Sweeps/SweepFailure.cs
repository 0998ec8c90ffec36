using NomadNodes.Emulator.Faults;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Emulator.Sweeps;

/// <summary>A failure that a sweep injects at a point. Each one is a fault rule.</summary>
/// <param name="Effect">What has happened, for the report.</param>
/// <param name="Duration">How long the failure lasts on the cluster's clock.</param>
/// <param name="Rule">The rule, which begins at the point.</param>
internal sealed record SweepFailure(string Name, string Effect, TimeSpan Duration, FaultRule Rule)
{
    public const string CrashAfter = "crash-after";

    private const string DefaultName = "default";

    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    public static IReadOnlyList<SweepFailure> All { get; } =
    [
        new("error", "the response was 500", TimeSpan.Zero, new() { Status = 500 }),
        new("errors", "such requests got 500 for a minute", Minute, new() { Status = 500, For = Minute }),
        new("lost", "the write took effect, and the connection closed", TimeSpan.Zero, new() { AfterWrite = true, Drop = true }),
        new(
            "slow",
            "the request took effect, and its response came 45 s later",
            RunName.SlowResponse,
            new() { ResponseDelay = RunName.SlowResponse, AlwaysFollowsClock = true }),
        new("election", "an election began", new Election(TimeSpan.Zero, Ended: 0).Over, new() { Election = true }),
        new("no-quorum", "the cluster lost its quorum for a minute", Minute, new() { Condition = new() { NoQuorum = true, For = "1m" } }),
        new(
            "lag",
            "stale reads and event streams stood still for a minute",
            Minute,
            new() { Condition = new() { Lagging = true, For = "1m" } }),
        new("crash-before", "the service crashed before the write took effect", RunName.Downtime, new() { Drop = true }),
        new(CrashAfter, "the write took effect, and the service crashed", RunName.Downtime, new() { AfterWrite = true, Drop = true }),
        new("cut", "the stream closed in the middle of its second line of new events", TimeSpan.Zero, new() { Break = StreamBreak.Cut }),
        new("closed", "the stream ended after its first line of new events", TimeSpan.Zero, new() { Break = StreamBreak.Closed }),
        new(
            "gap",
            "the stream lost its events for a minute and closed, and no later stream had them",
            RunName.Gap,
            new() { Break = StreamBreak.Gap }),
    ];

    /// <summary>Gets whether the test must end the service, and start it again.</summary>
    public bool IsCrash => RunName.IsCrash(Name);

    public bool IsSlow => Rule.ResponseDelay > TimeSpan.Zero;

    /// <summary>Gets whether a client that goes on gets errors, and so may pause before a retry.</summary>
    public bool CausesRetries => !IsCrash && !IsSlow && Rule.Condition is not { Lagging: true };

    public bool BreaksStream => Rule.Break is not null;

    private bool NeedsWrite => IsCrash || Rule.AfterWrite;

    /// <summary>Finds a failure by its name. Returns null after an error.</summary>
    /// <param name="place">The member, parameter or option with the name.</param>
    /// <param name="otherNames">Further names that the place accepts, for the error.</param>
    public static SweepFailure? Parse(string name, string place, List<string> errors, params string[] otherNames)
    {
        var found = All.FirstOrDefault(failure => failure.Name == name);
        if (found is null)
        {
            errors.Add(Suggestion.NotOneOf(place, name, [.. All.Select(failure => failure.Name), .. otherNames]));
        }

        return found;
    }

    /// <summary>Reads names with commas between them. Null and the word <c>default</c> stand for the usual failures.</summary>
    public static List<SweepFailure> ParseList(string? names, string place, List<string> errors, bool defaultHasCrashes = false)
    {
        return [.. (names ?? DefaultName).Split(',', StringSplitOptions.TrimEntries).SelectMany(Select).Distinct()];

        IEnumerable<SweepFailure> Select(string name)
        {
            if (name == DefaultName)
            {
                // A right test can be too short for a broken stream.
                return All.Where(failure => !failure.BreaksStream && (defaultHasCrashes || !failure.IsCrash));
            }

            return Parse(name, place, errors, DefaultName) is { } failure ? [failure] : [];
        }
    }

    public bool AppliesTo(RequestShape shape, bool isWrite) =>
        shape.IsDeclared ? Name == CrashAfter
        : BreaksStream ? shape.IsEventStream
        : isWrite || !NeedsWrite;
}
