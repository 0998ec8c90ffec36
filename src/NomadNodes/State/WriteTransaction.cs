using NomadNodes.Model;
using NomadNodes.Storage;

namespace NomadNodes.State;

/// <summary>
/// The context of a write. The writer runs the write with the latest state. It first validates the request, then takes an index
/// and changes rows. A write that takes no index must not change anything. If it throws, its changes and indexes are undone.
/// </summary>
internal sealed class WriteTransaction
{
    private readonly Snapshot _base;

    // Most writes use few tables, so each gets its editor when it is first used.
    private readonly ITableEditor?[] _tables = new ITableEditor?[Schemas.All.Count];
    private readonly List<IStateEditor> _parts;
    private ulong _indexAtCheckpoint;
    private Action? _undo;

    public WriteTransaction(Snapshot snapshot, TimeProvider clock)
    {
        _base = snapshot;
        Clock = clock;
        Index = _indexAtCheckpoint = snapshot.Index;
        PluginsIndex = new(Snapshot.PluginsName, snapshot.PluginsIndex);
        var bootstrap = new IndexEditor(AclState.BootstrapName, snapshot.Acl.BootstrapIndex);
        Acl = new(this, bootstrap);
        _parts = [PluginsIndex, bootstrap];
        Events = new(this);
    }

    /// <summary>Gets the last index that was taken.</summary>
    public ulong Index { get; private set; }

    /// <summary>Gets the version of Nomad whose rules apply to the write.</summary>
    public ApiVersion Version { get; init; } = ApiVersion.Default;

    public ClusterIdentity Identity => _base.Identity;

    public TableEditor<UuidKey, Node> Nodes => Of(Schemas.Nodes);

    public TableEditor<TextKey, NodePool> NodePools => Of(Schemas.NodePools);

    public TableEditor<JobKey, Job> Jobs => Of(Schemas.Jobs);

    public TableEditor<JobKey, JobSummary> JobSummaries => Of(Schemas.JobSummaries);

    public TableEditor<JobKey, JobHistory> JobHistories => Of(Schemas.JobHistories);

    public TableEditor<TextKey, ScalingPolicy> ScalingPolicies => Of(Schemas.ScalingPolicies);

    public TableEditor<JobKey, JobScalingEvents> ScalingEvents => Of(Schemas.ScalingEvents);

    public TableEditor<TextKey, ServiceRegistration> Services => Of(Schemas.Services);

    public TableEditor<JobKey, JobSubmissions> JobSubmissions => Of(Schemas.JobSubmissions);

    public TableEditor<UuidKey, Allocation> Allocs => Of(Schemas.Allocs);

    public TableEditor<UuidKey, Evaluation> Evals => Of(Schemas.Evals);

    public TableEditor<UuidKey, Deployment> Deployments => Of(Schemas.Deployments);

    public TableEditor<TextKey, Namespace> Namespaces => Of(Schemas.Namespaces);

    public TableEditor<TextKey, OperatorSchedulerConfiguration> SchedulerConfig => Of(Schemas.SchedulerConfig);

    /// <inheritdoc cref="Snapshot.Scheduling"/>
    public OperatorSchedulerConfiguration Scheduling => SchedulerConfig.Find(new TextKey("")) ?? OperatorSchedulerConfiguration.Initial;

    public TableEditor<TextKey, AutopilotConfiguration> AutopilotConfig => Of(Schemas.AutopilotConfig);

    public TableEditor<VariableKey, Variable> Variables => Of(Schemas.Variables);

    public IndexEditor PluginsIndex { get; }

    public AclEditor Acl { get; }

    /// <summary>Gets the events of the write. They must be added after the write has taken its index.</summary>
    public EventRecorder Events { get; }

    /// <summary>Gets the time of the write, which is the same for the whole write.</summary>
    public Timestamp Now { get; private set; }

    /// <summary>Gets or sets the part of the request for which the community edition rejects the write, or null.</summary>
    public string? EnterpriseFeature { get; set; }

    /// <summary>Gets the writes of the batch that have ended.</summary>
    public List<WriteRecord> Writes { get; } = [];

    public bool IsChanged => Index != _base.Index || _parts.Exists(static part => part.IsChanged);

    private TimeProvider Clock { get; }

    public TableEditor<TKey, T> Of<TKey, T>(TableSchema<TKey, T> schema)
        where TKey : struct, IComparable<TKey>
        where T : class => (TableEditor<TKey, T>)(_tables[(int)schema.Table] ?? Edit(schema));

    /// <summary>
    /// Gets the allocations of a job by ID, including the changes made so far. Changes during an enumeration are not visible to it. The
    /// same applies to the following methods.
    /// </summary>
    public RowGroup<JobKey, UuidKey, Allocation> AllocsOfJob(JobKey job) => AllocIndexes.ByJob.Group(Allocs, job);

    public RowGroup<UuidKey, UuidKey, Allocation> AllocsOnNode(UuidKey node) => AllocIndexes.ByNode.Group(Allocs, node);

    public RowGroup<UuidKey, UuidKey, Allocation> AllocsOfEval(UuidKey eval) => AllocIndexes.ByEval.Group(Allocs, eval);

    public RowGroup<JobKey, UuidKey, Evaluation> EvalsOfJob(JobKey job) => EvalIndexes.ByJob.Group(Evals, job);

    public RowGroup<JobKey, UuidKey, Deployment> DeploymentsOfJob(JobKey job) => DeploymentIndexes.ByJob.Group(Deployments, job);

    /// <summary>Takes the next index. A write that corresponds to several entries of Nomad's Raft log takes several.</summary>
    public ulong NextIndex() => ++Index;

    public void Begin()
    {
        Now = Timestamp.FromDateTimeOffset(Clock.GetUtcNow());
        EnterpriseFeature = null;
        _indexAtCheckpoint = Index;
        foreach (var part in _parts)
        {
            part.Checkpoint();
        }

        Events.Checkpoint();
    }

    /// <summary>Ends a write that has succeeded.</summary>
    public void End(WriteCause? cause) => Writes.Add(new WriteRecord(
        Index,
        Now.ToDateTimeOffset(),
        cause,
        EditsOf(Schemas.Nodes),
        EditsOf(Schemas.NodePools),
        EditsOf(Schemas.Jobs),
        EditsOf(Schemas.Allocs))
    {
        EnterpriseFeature = EnterpriseFeature,
    });

    /// <summary>Undoes everything since the beginning of the write. It is also for writes that are rejected late.</summary>
    public void Rollback()
    {
        Index = _indexAtCheckpoint;
        foreach (var part in _parts)
        {
            part.Rollback();
        }

        Events.Rollback();
    }

    /// <summary>Sets how a change outside of the state is undone if the batch cannot be saved.</summary>
    public void IfNotSaved(Action undo) => _undo = undo + _undo;

    /// <summary>Undoes the changes outside of the state, the newest first.</summary>
    public void Discard() => _undo?.Invoke();

    public Snapshot ToSnapshot()
    {
        var tables = new TableSet(schema => _tables[(int)schema.Table]?.ToTable() ?? _base.Tables[schema]);
        return _base with { Index = Index, Tables = tables, PluginsIndex = PluginsIndex.Value, Acl = ToAclState(tables) };
    }

    /// <summary>Collects the changes of the batch.</summary>
    /// <param name="forStorage">Whether the rows are saved.</param>
    public ChangeSet CollectChanges(bool forStorage)
    {
        var changes = new ChangeSet(forStorage);
        foreach (var part in _parts)
        {
            part.CollectChanges(changes);
        }

        AddSummaryPools(changes);
        return changes;
    }

    private IReadOnlyList<RowEdit<T>> EditsOf<TKey, T>(TableSchema<TKey, T> schema)
        where TKey : struct, IComparable<TKey>
        where T : class => _tables[(int)schema.Table] is null ? [] : Of(schema).Edits();

    private ITableEditor Edit(ITableSchema schema)
    {
        var editor = schema.Edit(_base.Tables[schema]);
        // Changes are reported in the order of the tables, whichever was used first.
        var before = 0;
        for (var i = 0; i < (int)schema.Table; i++)
        {
            before += _tables[i] is null ? 0 : 1;
        }

        _parts.Insert(before, editor);
        return _tables[(int)schema.Table] = editor;
    }

    private AclState ToAclState(TableSet tables) =>
        AclState.Of(tables, Acl.BootstrapIndex, Acl.Tokens.IsChanged ? _base.Acl.Secrets.With(Acl.Tokens.Changes()) : _base.Acl.Secrets);

    // Readers watch a summary by the node pool of its job, which the summary does not contain.
    private void AddSummaryPools(ChangeSet changes)
    {
        foreach (var key in JobSummaries.ChangedKeys)
        {
            if ((Jobs.Find(key) ?? _base.Jobs.Find(key)?.Record) is { } job)
            {
                changes.Watched.Add(new StateChange(StateTable.JobSummaries, job.NodePool, WatchSpace.Pool));
            }
        }
    }
}

/// <summary>The tables of tokens, policies and what belongs to them, while the writer changes them.</summary>
internal sealed class AclEditor(WriteTransaction write, IndexEditor bootstrap)
{
    public TableEditor<TextKey, ACLPolicy> Policies => write.Of(Schemas.AclPolicies);

    public TableEditor<UuidKey, ACLToken> Tokens => write.Of(Schemas.AclTokens);

    public TableEditor<TextKey, ACLRole> Roles => write.Of(Schemas.AclRoles);

    public TableEditor<TextKey, ACLAuthMethod> AuthMethods => write.Of(Schemas.AclAuthMethods);

    public TableEditor<TextKey, ACLBindingRule> BindingRules => write.Of(Schemas.AclBindingRules);

    public TableEditor<UuidKey, OneTimeToken> OneTimeTokens => write.Of(Schemas.AclOneTimeTokens);

    /// <summary>The index of the latest bootstrap; 0 as long as there was none.</summary>
    public ulong BootstrapIndex
    {
        get => bootstrap.Value;
        set => bootstrap.MoveTo(value);
    }
}

/// <summary>Changes the index of a table without rows during a write.</summary>
internal sealed class IndexEditor(string name, ulong before) : IStateEditor
{
    private readonly ulong _before = before;
    private ulong _atCheckpoint = before;

    public ulong Value { get; private set; } = before;

    public bool IsChanged => Value != _before;

    public void MoveTo(ulong index) => Value = index;

    public void Checkpoint() => _atCheckpoint = Value;

    public void Rollback() => Value = _atCheckpoint;

    public void CollectChanges(ChangeSet changes)
    {
        if (IsChanged)
        {
            changes.TableIndexes.Add(new TableIndex(name, Value));
        }
    }
}
