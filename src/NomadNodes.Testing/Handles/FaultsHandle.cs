using System.Text.Json.Nodes;
using NomadNodes.Testing.Control;

namespace NomadNodes.Testing.Handles;

/// <summary>
/// Injects faults into the responses to clients. The server applies the first rule that matches a request, in the order in which the rules
/// were added.
/// </summary>
public sealed class FaultsHandle
{
    private const string Path = "/_emulator/faults";

    private readonly ServerLink _link;

    internal FaultsHandle(ServerLink link) => _link = link;

    /// <summary>Adds a rule at the end of the list.</summary>
    public Task AddAsync(FaultRule rule, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(rule);
        return _link.SendAsync(HttpMethod.Post, Path, ToJson(rule), cancellationToken);
    }

    /// <summary>Replaces all rules.</summary>
    public Task ReplaceAsync(IEnumerable<FaultRule> rules, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(rules);
        return _link.SendAsync(HttpMethod.Put, Path, new JsonArray([.. rules.Select(ToJson)]), cancellationToken);
    }

    /// <summary>Gets all rules with the number of requests that each has matched.</summary>
    public async Task<IReadOnlyList<FaultRule>> ListAsync(CancellationToken cancellationToken = default) =>
        (await _link.GetAsync<RuleList>(Path, cancellationToken)).Faults;

    /// <summary>Checks that rules were applied at least once. The exception lists the nearest requests and how they differ.</summary>
    /// <param name="name">The name of one rule, or null for all rules.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    /// <exception cref="NomadAssertionException">A rule was never applied, or there is no such rule.</exception>
    public Task ShouldHaveAppliedAsync(string? name = null, CancellationToken cancellationToken = default) =>
        _link.CheckAsync(LinkPath.WithQuery(Path + "/check", ("name", name)), cancellationToken);

    /// <summary>Removes a rule.</summary>
    /// <exception cref="NomadControlException">The rule does not exist.</exception>
    public Task RemoveAsync(string name, CancellationToken cancellationToken = default) =>
        _link.SendAsync(HttpMethod.Delete, $"{Path}/{LinkPath.Segment(name)}", null, cancellationToken);

    /// <summary>Removes all rules.</summary>
    public Task ClearAsync(CancellationToken cancellationToken = default) =>
        _link.SendAsync(HttpMethod.Delete, Path, null, cancellationToken);

    // The counters belong to the server and are not part of a rule.
    private static JsonNode ToJson(FaultRule rule) => LinkJson.NodeOf(rule with { Matched = null, Applied = null });

    private sealed record RuleList(IReadOnlyList<FaultRule> Faults);
}
