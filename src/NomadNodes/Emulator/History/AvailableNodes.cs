using System.Collections.Immutable;
using NomadNodes.Model;

namespace NomadNodes.Emulator.History;

/// <summary>The number of nodes that take work, and when it fell: in the cluster, in each node pool and in each datacenter.</summary>
internal sealed class AvailableNodes
{
    private readonly HashSet<string> _ids = [];
    private readonly Dictionary<(string? Pool, string? Datacenter), Scope> _scopes = [];
    private readonly HashSet<Scope> _changed = [];

    public IEnumerable<Availability> All => _scopes.Values.Select(scope => scope.Observed);

    /// <summary>Counts a change of a node. It takes effect with <see cref="Observe"/>.</summary>
    public void Record(Node? before, Node? after, bool isAvailable, HistoryChange change)
    {
        foreach (var scope in ScopesOf(_ids.Remove(change.ID) ? before : null))
        {
            scope.Count--;
            scope.LastLoss = isAvailable ? scope.LastLoss ?? change : change;
            _changed.Add(scope);
        }

        foreach (var scope in ScopesOf(after))
        {
            scope.Count += isAvailable ? 1 : 0;
            _changed.Add(scope);
        }

        if (isAvailable)
        {
            _ids.Add(change.ID);
        }
    }

    /// <summary>Records the numbers after a whole write, because no client sees those in between.</summary>
    public void Observe()
    {
        foreach (var scope in _changed)
        {
            scope.Observe();
        }

        _changed.Clear();
    }

    /// <summary>Forgets the present nodes and keeps the falls, because the state was replaced. That is no fall itself.</summary>
    public void ForgetPresent()
    {
        _ids.Clear();
        foreach (var (place, scope) in _scopes)
        {
            (scope.Count, scope.Observed) = (0, scope.Observed with { Count = 0 });
            if (scope.Observed.Falls.IsEmpty)
            {
                _scopes.Remove(place);
            }
        }
    }

    private Scope[] ScopesOf(Node? node) =>
        node is null ? [] : [ScopeOf(null, null), ScopeOf(node.NodePool, null), ScopeOf(null, node.Datacenter)];

    private Scope ScopeOf(string? pool, string? datacenter)
    {
        if (!_scopes.TryGetValue((pool, datacenter), out var scope))
        {
            _scopes[(pool, datacenter)] = scope = new Scope { Observed = new Availability(pool, datacenter, 0, []) };
        }

        return scope;
    }

    private sealed class Scope
    {
        public required Availability Observed { get; set; }

        public int Count { get; set; }

        /// <summary>Gets or sets a change of the present write with which a node has left.</summary>
        public HistoryChange? LastLoss { get; set; }

        public void Observe()
        {
            var falls = Observed.Falls;
            for (var number = Count + 1; number <= Observed.Count; number++)
            {
                falls = falls.ContainsKey(number) ? falls : falls.Add(number, new AvailabilityFall(Count, LastLoss!));
            }

            (Observed, LastLoss) = (Observed with { Count = Count, Falls = falls }, null);
        }
    }
}

/// <summary>The available nodes of a pool, of a datacenter, or of the cluster if both are null.</summary>
/// <param name="Count">Their present number.</param>
/// <param name="Falls">For each number that was reached, the first fall below it.</param>
internal sealed record Availability(string? NodePool, string? Datacenter, int Count, ImmutableDictionary<long, AvailabilityFall> Falls);

/// <param name="Left">The number of available nodes after the change.</param>
internal sealed record AvailabilityFall(int Left, HistoryChange Cause);
