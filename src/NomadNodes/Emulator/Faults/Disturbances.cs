using NomadNodes.Emulator.Journal;
using NomadNodes.Http;
using NomadNodes.State;

namespace NomadNodes.Emulator.Faults;

/// <summary>
/// The trouble that a test has caused since the last reset: applied fault rules, conditions, interrupts, restarts and broken drivers.
/// The journal does not have it all, because it drops requests, and a condition can pass without any. This type is thread-safe.
/// </summary>
internal sealed class Disturbances([ClusterTime] TimeProvider clock, UrlSecrets secrets) : IStatefulService
{
    private const int MaxKept = 200;

    private readonly Lock _lock = new();
    private List<Entry> _entries = [];

    /// <summary>Gets the newest disturbances, oldest first.</summary>
    public IReadOnlyList<Disturbance> Read()
    {
        lock (_lock)
        {
            return [.. _entries.Select(entry => entry.Value)];
        }
    }

    /// <param name="text">What has happened, without a full stop.</param>
    /// <param name="isOfSweep">Whether the planned failure of a sweep has caused it.</param>
    public void Note(string text, bool isOfSweep = false)
    {
        lock (_lock)
        {
            Add(text, rule: null, isOfSweep);
        }
    }

    /// <summary>Notes that a fault rule has had its effect on a request.</summary>
    public void NoteApplied(FaultRule rule)
    {
        lock (_lock)
        {
            if (_entries.FindLast(entry => ReferenceEquals(entry.Rule, rule)) is { } known)
            {
                known.Value = known.Value with { Count = known.Value.Count + 1, Time = clock.GetUtcNow() };
                return;
            }

            var requests = RequestText.Of($"{rule.Method} {rule.Path ?? rule.Route}".Trim(), secrets);
            Add($"the fault rule {rule.Name} was applied{(requests.Length > 0 ? $" to {requests}" : "")}", rule, rule.IsOfSweep);
        }
    }

    public object? SaveFor(ReplacementKind kind) => kind is ReplacementKind.Restart ? new SavedDisturbances(Read()) : null;

    public void OnReplaced(Replacement replacement)
    {
        lock (_lock)
        {
            if (replacement.Kind is ReplacementKind.Reset)
            {
                _entries = [];
            }
            else if (replacement.Kind is ReplacementKind.RestoreAsNomad)
            {
                Add("a snapshot was restored as Nomad does it", rule: null);
            }
            else if (replacement.Saved.Find<SavedDisturbances>() is { } earlier)
            {
                _entries = [.. earlier.All.Select(disturbance => new Entry(disturbance, rule: null))];
                Add("the server restarted", rule: null);
            }
        }
    }

    private void Add(string text, FaultRule? rule, bool isOfSweep = false)
    {
        if (_entries.Count == MaxKept)
        {
            _entries.RemoveAt(0);
        }

        var now = clock.GetUtcNow();
        _entries.Add(new Entry(new Disturbance(text, Count: 1, now, now) { IsOfSweep = isOfSweep }, rule));
    }

    private sealed class Entry(Disturbance value, FaultRule? rule)
    {
        public Disturbance Value { get; set; } = value;

        public FaultRule? Rule => rule;
    }

    private sealed record SavedDisturbances(IReadOnlyList<Disturbance> All);
}

/// <summary>An applied fault rule, a change of the condition or of a driver, an interrupt, a restart, or a restore as Nomad.</summary>
/// <param name="Text">What has happened.</param>
/// <param name="Count">The number of requests to which a fault rule was applied; otherwise 1.</param>
/// <param name="First">The first time, on the cluster's clock.</param>
/// <param name="Time">The last time, on the cluster's clock.</param>
internal sealed record Disturbance(string Text, long Count, DateTimeOffset First, DateTimeOffset Time)
{
    /// <summary>Gets whether the planned failure of a sweep has caused it.</summary>
    internal bool IsOfSweep { get; init; }
}
