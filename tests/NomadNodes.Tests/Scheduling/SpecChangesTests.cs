using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.Tests.Jobs;

namespace NomadNodes.Tests.Scheduling;

public sealed class SpecChangesTests
{
    private static readonly Dictionary<string, Func<Job, Job>> Changes = new()
    {
        ["count"] = job => job.WithGroup(group => group with { Count = 9 }),
        ["priority"] = job => job with { Priority = 9 },
        ["constraints"] = job => job.WithConstraint("${meta.rack}", "=", "r1"),
        ["services"] = job => job.WithTask(task => task with { Services = [new Service { Name = "x" }] }),
        ["kill timeout"] = job => job.WithTask(task => task with { KillTimeout = 9 }),
        ["update"] = job => job.WithGroup(group => group with { Update = new UpdateStrategy { MaxParallel = 3 } }),
        ["driver"] = job => job.WithTask(task => task with { Driver = "docker" }),
        ["user"] = job => job.WithTask(task => task with { User = "root" }),
        ["config"] = job => job.WithTask(task => task with { Config = Map(("run_for", "1s")) }),
        ["env"] = job => job.WithTask(task => task with { Env = new Dictionary<string, string> { ["A"] = "1" } }),
        ["cpu"] = job => job.WithResources(asked => asked with { CPU = 9 }),
        ["memory"] = job => job.WithResources(asked => asked with { MemoryMB = 99 }),
        ["task name"] = job => job.WithTask(task => task with { Name = "other" }),
        ["tasks"] = job => job.WithGroup(group => group with { Tasks = [.. group.Tasks!, new JobTask { Name = "second" }] }),
        ["job meta"] = job => job with { Meta = new Dictionary<string, string> { ["a"] = "b" } },
        ["disk"] = job => job.WithGroup(group => group with { EphemeralDisk = new EphemeralDisk { SizeMB = 151 } }),
        ["group consul"] = job => job.WithGroup(group => group with { Consul = Map(("a", "1")) }),
        ["networks"] = job => job.WithGroup(group => group with { Networks = [new()] }),
        ["volumes"] = job => job.WithGroup(group => group with { Volumes = new Dictionary<string, GroupVolume> { ["a"] = new() } }),
        ["artifacts"] = job => job.WithTask(task => task with { Artifacts = [new()] }),
        ["no artifacts"] = job => job.WithTask(task => task with { Artifacts = [] }),
        ["task consul"] = job => job.WithTask(task => task with { Consul = Map(("a", "1")) }),
        ["plugin"] = job => job.WithTask(task => task with { CSIPluginConfig = new() }),
        ["payload"] = job => job.WithTask(task => task with { DispatchPayload = Map(("a", "1")) }),
        ["lifecycle"] = job => job.WithTask(task => task with { Lifecycle = new() }),
        ["schedule"] = job => job.WithTask(task => task with { Schedule = Map(("a", "1")) }),
        ["secrets"] = job => job.WithTask(task => task with { Secrets = Map(("a", "1")) }),
        ["templates"] = job => job.WithTask(task => task with { Templates = [new()] }),
        ["vault"] = job => job.WithTask(task => task with { Vault = Map(("a", "1")) }),
        ["mounts"] = job => job.WithTask(task => task with { VolumeMounts = [new()] }),
        ["group name"] = job => job.WithGroup(group => group with { Name = "other" }),
        ["affinities"] = job => job with { Affinities = [new Affinity { LTarget = "a", Weight = 1 }] },
        ["spreads"] = job => job.WithGroup(group => group with { Spreads = [new Spread { Attribute = "a", Weight = 1 }] }),
        ["task affinities"] = job => job.WithTask(task => task with { Affinities = [new Affinity { LTarget = "a", Weight = 1 }] }),
    };

    [Theory]
    [InlineData("count", false)]
    [InlineData("priority", false)]
    [InlineData("constraints", false)]
    [InlineData("services", false)]
    [InlineData("kill timeout", false)]
    [InlineData("update", false)]
    [InlineData("driver", true)]
    [InlineData("user", true)]
    [InlineData("config", true)]
    [InlineData("env", true)]
    [InlineData("cpu", true)]
    [InlineData("memory", true)]
    [InlineData("task name", true)]
    [InlineData("tasks", true)]
    [InlineData("job meta", true)]
    [InlineData("disk", true)]
    [InlineData("group consul", false)]
    [InlineData("networks", true)]
    [InlineData("volumes", true)]
    [InlineData("artifacts", true)]
    [InlineData("no artifacts", false)]
    [InlineData("task consul", false)]
    [InlineData("plugin", true)]
    [InlineData("payload", false)]
    [InlineData("lifecycle", false)]
    [InlineData("schedule", true)]
    [InlineData("secrets", true)]
    [InlineData("templates", true)]
    [InlineData("vault", true)]
    [InlineData("mounts", true)]
    [InlineData("group name", true)]
    [InlineData("affinities", false)]
    public void NeedReplacement_IfTheTasksWouldRunOtherwise(string change, bool needed)
    {
        var before = Make.Job().WithTask(task => task with { Config = Map(("a", "1"), ("run_for", "10h")) });

        Assert.Equal(needed, SpecChanges.NeedReplacement(before, Changes[change](before), "g", ApiVersion.Default));
    }

    [Theory]
    [InlineData("affinities")]
    [InlineData("spreads")]
    [InlineData("task affinities")]
    public void NeedReplacement_ForAPreference_OnlyInOlderVersions(string change)
    {
        var before = Make.Job();

        var replacing = VersionRules.Columns
            .Where(column => SpecChanges.NeedReplacement(before, Changes[change](before), "g", column.Version));

        Assert.Equal(["1.6.3", "1.7.7", "1.9.7"], replacing.Select(column => column.Release));
    }

    [Fact]
    public void NeedReplacement_DoesNot_IfMembersComeInAnotherOrder()
    {
        var before = Make.Job().WithTask(task => task with { Config = Map(("a", "1"), ("b", "2")) });
        var after = Make.Job().WithTask(task => task with { Config = Map(("b", "2"), ("a", "1")), Env = new Dictionary<string, string>() });

        Assert.False(SpecChanges.NeedReplacement(before, after, "g", ApiVersion.Default));
    }

    [Fact]
    public void NeedReplacement_ForAFirstPartition_OnlyWhereAGroupImpliesItsConsulBlock()
    {
        var after = Make.Job().WithGroup(group => group with { Consul = Map(("Partition", "p")) });

        var replacing = VersionRules.Columns.Where(column => SpecChanges.NeedReplacement(Make.Job(), after, "g", column.Version));

        Assert.Equal(["1.7.7", "1.9.7"], replacing.Select(column => column.Release));
    }

    [Fact]
    public void NeedReplacement_DoesNot_ForWhatOnlyAStoredJobLacksOrHas()
    {
        var sent = SentJobs.Canonical(SentJobs.OfTask(
            """ "Identities": [{"Name": "x", "ChangeSignal": "sighup"}] """, """ "RestartPolicy": {"RenderTemplates": true} """));
        var stored = sent.WithTask(task => task with
        {
            Identity = null,
            LogConfig = null,
            RestartPolicy = null,
            Identities = [new() { Name = "x", ChangeSignal = "sighup" }, new() { Name = "vault_default" }],
        });

        Assert.False(SpecChanges.NeedReplacement(stored, sent, "g", ApiVersion.Default));
    }

    private static AnyValue Map(params (string Name, object? Value)[] members) =>
        new(members.ToDictionary(member => member.Name, member => member.Value));
}
