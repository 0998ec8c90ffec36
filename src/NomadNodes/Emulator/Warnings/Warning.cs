using System.Text.Json.Serialization;

namespace NomadNodes.Emulator.Warnings;

/// <summary>A mistake of a client that a real Nomad accepts silently.</summary>
/// <param name="Kind">The kind of the mistake, such as busy-loop.</param>
/// <param name="Count">How many requests have shown it, or how many nodes it has affected.</param>
/// <param name="Text">What was seen, the first request that showed it, and what to do instead.</param>
/// <param name="Request">The method and the target of that request; null if no request is known.</param>
/// <param name="Time">When it was first seen, on the cluster's clock.</param>
internal sealed record Warning(string Kind, long Count, string Text, string? Request, DateTimeOffset Time)
{
    /// <summary>Gets what tells it from other warnings of its kind.</summary>
    internal string Subject { get; init; } = "";

    /// <summary>Gets the warning as one printable line.</summary>
    [JsonIgnore]
    public string Line => Count == 1 ? $"{Kind}: {Text}" : $"{Kind} ({Count} times): {Text}";
}

/// <summary>The values of <see cref="Warning.Kind"/> for warnings. A new one would fail tests that pass, so it is a hint.</summary>
internal static class WarningKind
{
    public const string BusyLoop = "busy-loop";
    public const string RetryWithoutPause = "retry-without-pause";
    public const string IgnoredMember = "ignored-member";
    public const string IgnoredParameter = "ignored-parameter";
    public const string ShortDeadline = "short-deadline";
    public const string ForcedDrain = "forced-drain";
    public const string RemovedWhileRunning = "removed-while-running";

    public static IReadOnlyList<string> All { get; } =
        [BusyLoop, RetryWithoutPause, IgnoredMember, IgnoredParameter, ShortDeadline, ForcedDrain, RemovedWhileRunning];

    /// <summary>Gets the kinds that a check can allow: those of warnings and of hints.</summary>
    public static IReadOnlyList<string> Allowable { get; } = [.. All, .. HintKind.All];
}

/// <summary>The values of <see cref="Warning.Kind"/> for hints, which are likely mistakes.</summary>
internal static class HintKind
{
    public const string AbandonedQuery = "abandoned-query";
    public const string UnreadPage = "unread-page";
    public const string StaleOwnWrite = "stale-own-write";
    public const string LeftIneligible = "left-ineligible";
    public const string DeadlineMoved = "deadline-moved";
    public const string PurgedWhileAlive = "purged-while-alive";
    public const string EndedWhileStopping = "ended-while-stopping";
    public const string UnstatedSetting = "unstated-setting";
    public const string NotImplemented = "not-implemented";

    public static IReadOnlyList<string> All { get; } =
    [
        AbandonedQuery, UnreadPage, StaleOwnWrite, LeftIneligible, DeadlineMoved, PurgedWhileAlive, EndedWhileStopping, UnstatedSetting,
        NotImplemented,
    ];
}
