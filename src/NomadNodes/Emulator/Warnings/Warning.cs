using System.Text.Json.Serialization;

namespace NomadNodes.Emulator;

/// <summary>A mistake of a client that a real Nomad accepts silently.</summary>
/// <param name="Kind">The kind of the mistake, such as busy-loop.</param>
/// <param name="Count">How many requests have shown it, or how many nodes it has affected.</param>
/// <param name="Text">What was seen, the first request that showed it, and what to do instead.</param>
/// <param name="Request">The method and the target of that request; null if no request is known.</param>
/// <param name="Time">When it was first seen, on the cluster's clock.</param>
internal sealed record Warning(string Kind, long Count, string Text, string? Request, DateTimeOffset Time)
{
    /// <summary>Gets the warning as one printable line.</summary>
    [JsonIgnore]
    public string Line => Count == 1 ? $"{Kind}: {Text}" : $"{Kind} ({Count} times): {Text}";
}

/// <summary>The values of <see cref="Warning.Kind"/>.</summary>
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
}
