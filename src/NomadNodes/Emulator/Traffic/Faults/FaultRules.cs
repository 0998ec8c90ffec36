using System.Globalization;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator;

/// <summary>
/// The fault rules of one cluster in their order. If there are none, the cost of a request is one comparison. This type is thread-safe.
/// </summary>
/// <param name="draw">Returns a pseudo-random number from 0 to 1 (exclusive) for a key and a number.</param>
/// <param name="time">The real time, which delays use.</param>
internal sealed class FaultRules(Func<UuidKey, long, double> draw, TimeProvider time)
{
    /// <summary>The maximum number of rules.</summary>
    public const int MaxRules = 100;

    // Separates these random values from those of nodes and allocations.
    private const ulong Domain = 0x6661_756c_7473_0000;

    private readonly Lock _lock = new();
    private volatile ActiveFault[] _active = [];
    private ulong _made;
    private bool _isEnded;

    public bool IsEmpty => _active.Length == 0;

    /// <summary>Checks whether the body of a request decides which rule applies.</summary>
    public bool NeedsBody(ArrivedRequest request) => _active.Any(fault => fault.NeedsBody(request));

    /// <summary>Finds the first rule that applies to a request, and counts it. Returns null if there is none.</summary>
    public AppliedFault? Match(ArrivedRequest request, JournalBody? body = null)
    {
        var active = _active;
        foreach (var fault in active)
        {
            if (fault.Match(request, body) is { } applied)
            {
                return applied;
            }
        }

        return active.Select(fault => fault.MatchStaleRead(request, body)).FirstOrDefault(spared => spared is not null);
    }

    /// <summary>Gets all rules with their counters.</summary>
    public IReadOnlyList<FaultCount> List() => [.. _active.Select(fault => fault.Count())];

    /// <summary>Replaces all rules. If there is an error, nothing changes.</summary>
    public ApiError? Replace(IReadOnlyList<FaultRule> rules) => Change(rules, keep: false);

    /// <summary>Adds rules after the existing ones. If there is an error, nothing changes.</summary>
    public ApiError? Add(IReadOnlyList<FaultRule> rules) => Change(rules, keep: true);

    /// <returns>False if the rule does not exist.</returns>
    public bool Remove(string name)
    {
        lock (_lock)
        {
            if (_active.FirstOrDefault(fault => fault.Name == name) is not { } removed)
            {
                return false;
            }

            Put([.. _active.Where(fault => fault != removed)]);
            return true;
        }
    }

    public void Clear()
    {
        lock (_lock)
        {
            Put([]);
        }
    }

    /// <summary>Removes all rules and restarts the random values, as in a new cluster.</summary>
    public void Reset()
    {
        lock (_lock)
        {
            Put([]);
            _made = 0;
        }
    }

    /// <summary>Ends all delays, because the server is stopping.</summary>
    public void End()
    {
        lock (_lock)
        {
            Put([]);
            _isEnded = true;
        }
    }

    private ApiError? Change(IReadOnlyList<FaultRule> rules, bool keep)
    {
        lock (_lock)
        {
            var remaining = keep ? _active : [];
            if (remaining.Length + rules.Count > MaxRules)
            {
                return FaultErrors.TooMany(MaxRules);
            }

            var names = remaining.Select(fault => fault.Name).ToHashSet(StringComparer.Ordinal);
            if (rules.FirstOrDefault(rule => rule.Name.Length > 0 && !names.Add(rule.Name)) is { } second)
            {
                return FaultErrors.NameTaken(second.Name);
            }

            if (!_isEnded)
            {
                Put([.. remaining, .. rules.Select(rule => Activate(rule, names))]);
            }

            return null;
        }
    }

    private ActiveFault Activate(FaultRule rule, HashSet<string> names)
    {
        _made++;
        return new ActiveFault(rule.Name.Length > 0 ? rule : rule with { Name = MakeName(names) }, new UuidKey(Domain, _made), draw, time);
    }

    private static string MakeName(HashSet<string> names)
    {
        var number = 1;
        while (!names.Add(Name(number)))
        {
            number++;
        }

        return Name(number);
    }

    private static string Name(int number) => "fault-" + number.ToString(CultureInfo.InvariantCulture);

    private void Put(ActiveFault[] next)
    {
        var before = _active;
        _active = next;
        foreach (var fault in before.Except(next))
        {
            fault.Remove();
        }
    }
}

/// <param name="Rule">The rule with its name.</param>
/// <param name="Matched">The number of matching requests.</param>
/// <param name="Applied">The number of requests to which the rule was applied.</param>
internal sealed record FaultCount(FaultRule Rule, long Matched, long Applied)
{
    public string DescribeUnused() =>
        $"The fault rule '{Rule.Name}' for requests {Rule.ToSelector().Describe()} was never applied"
        + (Matched == 0 ? "." : $": {Matched} matched, but Skip or Probability let them pass.");
}

/// <summary>An active fault rule with its counters. This type is thread-safe.</summary>
/// <param name="rule">The rule with its name.</param>
/// <param name="key">The key of the rule's random values.</param>
/// <param name="draw">Returns a pseudo-random number from 0 to 1 (exclusive) for a key and a number.</param>
/// <param name="time">The real time.</param>
internal sealed class ActiveFault(FaultRule rule, UuidKey key, Func<UuidKey, long, double> draw, TimeProvider time)
{
    private readonly Lock _lock = new();
    private readonly RequestSelector _selector = rule.ToSelector();
    private readonly TaskCompletionSource _removed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _matched;
    private long _applied;

    public string Name => rule.Name;

    public FaultCount Count()
    {
        lock (_lock)
        {
            return new FaultCount(rule, _matched, _applied);
        }
    }

    public bool NeedsBody(ArrivedRequest request) => _selector.Pointer is not null && _selector.MatchesHead(request);

    /// <summary>Returns null if the rule does not apply to the request.</summary>
    public AppliedFault? Match(ArrivedRequest request, JournalBody? body = null)
    {
        if (!CanAffect(request) || !_selector.MatchesHead(request) || !_selector.MatchesBody(body))
        {
            return null;
        }

        long number;
        lock (_lock)
        {
            number = _matched++;
            if (number < rule.Skip || _applied >= rule.Count || Draw(2 * number) >= rule.Probability)
            {
                return null;
            }

            _applied++;
        }

        return new AppliedFault(rule, rule.Delay + (rule.Jitter * Draw((2 * number) + 1)), _removed.Task, time);
    }

    /// <summary>Returns what is left of NoLeader for a stale read: the server knows no leader. It is neither delayed nor counted.</summary>
    public AppliedFault? MatchStaleRead(ArrivedRequest request, JournalBody? body) =>
        rule is { NoLeader: true, AfterWrite: false, Probability: >= 1 }
        && ResponderOf(request) is Responder.OwnCopy
        && Count() is var count && count.Matched >= rule.Skip && !(count.Applied >= rule.Count)
        && _selector.MatchesHead(request)
        && _selector.MatchesBody(body)
            ? new AppliedFault(new FaultRule { Name = rule.Name, NoLeader = true }, TimeSpan.Zero, _removed.Task, time)
            : null;

    /// <summary>Ends the delays of the rule.</summary>
    public void Remove() => _removed.TrySetResult();

    private static Responder ResponderOf(ArrivedRequest request) =>
        LeaderRoutes.ResponderOf(request.Method, request.Path, GoQuery.Parse(request.Target));

    private bool CanAffect(ArrivedRequest request) =>
        (!rule.AfterWrite || LeaderRoutes.IsWrite(request.Method, request.Path))
        && (!rule.NoLeader || ResponderOf(request) is Responder.Leader);

    private double Draw(long number) => draw(key, number);
}

/// <summary>A fault rule that applies to a request.</summary>
/// <param name="Delay">The delay including the random time.</param>
/// <param name="Removed">Completes when the rule is removed, which ends the delay.</param>
/// <param name="Time">The real time.</param>
internal sealed record AppliedFault(FaultRule Rule, TimeSpan Delay, Task Removed, TimeProvider Time)
{
    /// <summary>Waits for the delay. Returns false if the client has closed the connection.</summary>
    public async Task<bool> DelayAsync(CancellationToken gone)
    {
        await WaitAsync(Delay, gone);
        return !gone.IsCancellationRequested;
    }

    /// <summary>Waits for a time, or until the rule is removed or the client has closed the connection.</summary>
    public async Task WaitAsync(TimeSpan duration, CancellationToken gone)
    {
        if (duration > TimeSpan.Zero)
        {
            await Removed.WaitAsync(duration, Time, gone).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
