using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Acl;

/// <summary>Reads policies, roles, auth methods and binding rules. Nomad: the lists have no pages and no filters.</summary>
internal sealed class AclReadService(StateStore store, BlockingQuery blocking)
{
    /// <summary>Lists the caller's policies, or all policies for a management token.</summary>
    public ValueTask<ListResult> PoliciesAsync(Caller caller, string prefix, ReadOptions options, CancellationToken aborted) => RunAsync(
        state =>
        {
            var own = caller.IsManagement ? null : TokenPolicies.NamesOf(state, caller.Token!);
            return new ListResult(
                Math.Max(1, state.Policies.Index),
                Page(
                    state.Policies,
                    policy => policy.Name.StartsWith(prefix, StringComparison.Ordinal) && own?.Contains(policy.Name) != false));
        },
        static response => response.Index, options, aborted, StateTable.AclPolicies, StateTable.AclRoles);

    /// <summary>
    /// Nomad: a caller without the policy gets the same response whether it exists or not. Everyone can read the policy for anonymous
    /// requests.
    /// </summary>
    public ValueTask<Outcome<RowResult>> FindPolicyAsync(Caller caller, string name, ReadOptions options, CancellationToken aborted)
    {
        var isOpen = caller.IsManagement
            || name == ACLPolicy.Anonymous
            || (caller.Token is { } token && TokenPolicies.NamesOf(store.Current.Acl, token).Contains(name));
        return isOpen
            ? FoundAsync(
                state => Find(state.Policies, Schemas.AclPolicies, new TextKey(name), WritePolicy),
                options,
                StateTable.AclPolicies,
                aborted)
            : new(AclErrors.PermissionDenied);
    }

    public ValueTask<ListResult> RolesAsync(Caller caller, string prefix, ReadOptions options, CancellationToken aborted) => RunAsync(
        state => new ListResult(
            Math.Max(1, state.Roles.Index),
            Page(state.Roles, role => role.ID.StartsWith(prefix, StringComparison.Ordinal) && MayRead(caller, role.ID))),
        static response => response.Index, options, aborted, StateTable.AclRoles);

    public ValueTask<Outcome<RowResult>> FindRoleAsync(Caller caller, string id, ReadOptions options, CancellationToken aborted) =>
        MayRead(caller, id)
            ? FoundAsync(state => Find(state.Roles, Schemas.AclRoles, new TextKey(id)), options, StateTable.AclRoles, aborted)
            : new(AclErrors.PermissionDenied);

    public ValueTask<Outcome<RowResult>> FindRoleByNameAsync(Caller caller, string name, ReadOptions options, CancellationToken aborted)
    {
        var role = AclRoleNames.Find(store.Current.Acl.Roles.Rows, name);
        if (!caller.IsManagement && (role is null || !MayRead(caller, role.ID)))
        {
            return new(AclErrors.PermissionDenied);
        }

        return FoundAsync(
            state => Find(state.Roles, Schemas.AclRoles, new TextKey(AclRoleNames.Find(state.Roles.Rows, name)?.ID ?? "")),
            options,
            StateTable.AclRoles,
            aborted);
    }

    public ValueTask<ListResult> AuthMethodsAsync(ReadOptions options, CancellationToken aborted) =>
        RunAsync(
            static state => WholeTable(state.AuthMethods), static response => response.Index, options, aborted, StateTable.AclAuthMethods);

    public ValueTask<Outcome<RowResult>> FindAuthMethodAsync(string name, ReadOptions options, CancellationToken aborted) =>
        FoundAsync(
            state => Find(state.AuthMethods, Schemas.AclAuthMethods, new TextKey(name), WriteAuthMethod),
            options,
            StateTable.AclAuthMethods,
            aborted);

    public ValueTask<ListResult> BindingRulesAsync(ReadOptions options, CancellationToken aborted) =>
        RunAsync(
            static state => WholeTable(state.BindingRules),
            static response => response.Index,
            options,
            aborted,
            StateTable.AclBindingRules);

    public ValueTask<Outcome<RowResult>> FindBindingRuleAsync(string id, ReadOptions options, CancellationToken aborted) =>
        FoundAsync(
            state => Find(state.BindingRules, Schemas.AclBindingRules, new TextKey(id)), options, StateTable.AclBindingRules, aborted);

    private static ListResult WholeTable<TRecord>(Table<TextKey, TRecord> table)
        where TRecord : class => new(Math.Max(1, table.Index), Page(table, static _ => true));

    private static bool MayRead(Caller caller, string id) =>
        caller.IsManagement || (caller.Token is { } token && TokenPolicies.HasRole(token, id));

    private static byte[] WritePolicy(ACLPolicy policy) => WireBytes.Of(policy with { RulesJSON = new ParsedRules(policy.Rules) });

    private static byte[] WriteAuthMethod(ACLAuthMethod method) => WireBytes.Of(AclAuthMethodSecrets.Redact(method));

    /// <param name="write">Writes the record, or null to use the schema.</param>
    private static RowResult Find<TRecord>(
        Table<TextKey, TRecord> table, TableSchema<TextKey, TRecord> schema, TextKey key, Func<TRecord, byte[]>? write = null)
        where TRecord : class => table.Find(key) is { } row
            ? new RowResult(schema.IndexesOf(row.Record).Modify, write?.Invoke(row.Record) ?? row.CachedFull)
            : new RowResult(Math.Max(1, table.Index), null);

    private static ListPage Page<TRecord>(Table<TextKey, TRecord> table, Func<TRecord, bool> isShown)
        where TRecord : class
    {
        var shown = new List<ReadOnlyMemory<byte>>();
        foreach (var (_, row) in table.Rows)
        {
            if (isShown(row.Record))
            {
                shown.Add(row.Element);
            }
        }

        return new ListPage(shown, null);
    }

    private async ValueTask<Outcome<RowResult>> FoundAsync(
        Func<AclState, RowResult> read, ReadOptions options, StateTable table, CancellationToken aborted) =>
        await RunAsync(read, static found => found.Index, options, aborted, table);

    private ValueTask<TResult> RunAsync<TResult>(
        Func<AclState, TResult> read,
        Func<TResult, ulong> indexOf,
        ReadOptions options,
        CancellationToken aborted,
        params StateTable[] tables) =>
        blocking.RunAsync(new StateQuery<TResult>(store, read, indexOf, tables), options, aborted);

    private sealed class ParsedRules(string rules) : IWireForm
    {
        // Stored rules are valid, because they were validated when they were written.
        public void WriteTo(GoWriter w) =>
            RulesJson.Write(w, PolicyRules.TryParse(rules, out var document, out _) ? document : new PolicyDocument(rules));
    }
}

/// <summary>A blocking query for ACL objects. The tables are small and rarely change, so the query watches whole tables.</summary>
/// <param name="read">Creates the result.</param>
/// <param name="indexOf">Returns the index of a result.</param>
/// <param name="tables">The tables to watch.</param>
internal sealed class StateQuery<TResult>(
    StateStore store, Func<AclState, TResult> read, Func<TResult, ulong> indexOf, params StateTable[] tables)
    : IBlockingQuery<TResult>
{
    public void Watch(ref WatchSet keys)
    {
        foreach (var table in tables)
        {
            keys.Add(WatchKey.Whole(table));
        }
    }

    public TResult Run() => read(store.Current.Acl);

    public ulong IndexOf(TResult response) => indexOf(response);
}
