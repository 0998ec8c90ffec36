using System.Globalization;
using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Requests;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Faults;

/// <summary>
/// The fault rules of one cluster in their order. If there are none, the cost of a request is one comparison. This type is thread-safe.
/// </summary>
/// <param name="draw">Returns a pseudo-random number from 0 to 1 (exclusive) for a key and a number.</param>
/// <param name="clock">The cluster's clock.</param>
internal sealed class FaultRules(Func<UuidKey, long, double> draw, SimulatedClock clock) : IStatefulService
{
    /// <summary>The maximum number of rules.</summary>
    public const int MaxRules = 100;

    // Separates these random values from those of nodes and allocations.
    private const ulong Domain = 0x6661_756c_7473_0000;

    private readonly Lock _lock = new();
    private volatile ActiveFault[] _active = [];
    private ulong _made;
    private bool _isEnded;

    /// <summary>Gets a callback that runs whenever a rule has had its effect on a request.</summary>
    public Action<FaultRule>? Applied { get; init; }

    public bool IsEmpty => _active.Length == 0;

    /// <summary>Checks whether the body of a request decides which rule applies.</summary>
    public bool NeedsBody(ArrivedRequest request) => _active.Any(fault => fault.NeedsBody(request));

    /// <summary>Finds the first rule that applies to a request. Returns null if there is none.</summary>
    public AppliedFault? Match(ClassifiedRequest request, ArrivedRequest sent, JournalBody? body = null)
    {
        var active = _active;
        List<ActiveFault>? givingWay = null;
        foreach (var fault in active)
        {
            if (fault.TryGiveWay(request, sent, body))
            {
                givingWay ??= [];
                givingWay.Add(fault);
            }
            else if (fault.Match(request, sent, body) is { } applied)
            {
                return applied;
            }
        }

        // A rule that has given way still gets the request if no later rule applies to it.
        return givingWay?.Select(fault => fault.Match(request, sent, body)).FirstOrDefault(applied => applied is not null)
            ?? active.Select(fault => fault.MatchStaleRead(request, sent, body)).FirstOrDefault(spared => spared is not null);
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

    public void OnReplaced(Replacement replacement)
    {
        if (replacement.Kind is ReplacementKind.Reset)
        {
            Reset();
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
        var named = rule.Name.Length > 0 ? rule : rule with { Name = MakeName(names) };
        return new ActiveFault(named, new UuidKey(Domain, _made), draw, clock, Applied);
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
