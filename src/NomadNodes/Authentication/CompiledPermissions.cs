using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Authentication;

/// <summary>
/// The compiled permissions of tokens for one version of the policies and roles. They are compiled when a token is first used.
/// </summary>
internal sealed class CompiledPermissions
{
    // Entries of changed and deleted tokens remain until the cache is replaced.
    private const int MaxCallers = 50_000;

    private readonly AclState _state;
    private readonly ConditionalWeakTable<ACLPolicy, PolicyDocument> _parsed;
    private readonly ConcurrentDictionary<ACLToken, Caller> _callers = new(ReferenceEqualityComparer.Instance);

    /// <summary>Creates an empty cache.</summary>
    /// <param name="state">The policies and roles.</param>
    /// <param name="parsed">
    /// The policies that were already parsed. They are shared, because most policies do not change from version to version.
    /// </param>
    public CompiledPermissions(AclState state, ConditionalWeakTable<ACLPolicy, PolicyDocument> parsed)
    {
        (_state, _parsed) = (state, parsed);
        Anonymous = Caller.Of(ACLToken.Anonymous, Compile(ACLToken.Anonymous));
    }

    public Caller Anonymous { get; }

    public bool IsOf(AclState state) => ReferenceEquals(_state.Policies, state.Policies) && ReferenceEquals(_state.Roles, state.Roles);

    public Caller Of(ACLToken token)
    {
        if (_callers.TryGetValue(token, out var known))
        {
            return known;
        }

        if (_callers.Count >= MaxCallers)
        {
            _callers.Clear();
        }

        return _callers.GetOrAdd(token, Caller.Of(token, Compile(token)));
    }

    private Permissions Compile(ACLToken token) => token.IsManagement
        ? Permissions.Management
        : PermissionsBuilder.Build(TokenPolicies.NamesOf(_state, token).Select(Find).OfType<ACLPolicy>().Select(Parse));

    // Nomad: policies that do not exist are ignored.
    private ACLPolicy? Find(string name) => _state.Policies.Find(new TextKey(name))?.Record;

    /// <summary>Stored policies are valid, because they were validated when they were written.</summary>
    private PolicyDocument Parse(ACLPolicy policy) => _parsed.GetValue(policy, static policy =>
        PolicyRules.TryParse(policy.Rules, out var document, out _) ? document : new PolicyDocument(policy.Rules));
}
