using NomadNodes.Model;

namespace NomadNodes.Tests.Scheduling;

/// <summary>A stopping allocation passes its ports, devices and cores on to one allocation only.</summary>
public sealed class ExclusiveResourceTests
{
    private readonly World _world = new();

    public ExclusiveResourceTests()
    {
        var node = Make.Node(1);
        var gpu = new NodeDeviceResource { Vendor = "nvidia", Type = "gpu", Name = "t4", Instances = [new() { ID = "a", Healthy = true }] };
        _world.Put(node with { NodeResources = node.NodeResources! with { Devices = [gpu] } });
    }

    [Theory]
    [InlineData("port")]
    [InlineData("device")]
    public void Eviction_GivesTheResourceToOneJob(string resource)
    {
        Run("low", JobType.Service, 10, job => Requesting(resource, job));
        _world.RunClients();

        Run("one", JobType.System, 50, job => Requesting(resource, job));
        Run("two", JobType.System, 50, job => Requesting(resource, job));

        Assert.Equal("one", Assert.Single(_world.Live).JobID);
    }

    [Fact]
    public void Eviction_GivesEachCoreToOneJob()
    {
        static Job WithCore(Job job, long memory) => job.WithResources(one => one with { CPU = 0, Cores = 1, MemoryMB = memory });
        Run("low", JobType.Service, 10, job => WithCore(job, 7000));
        _world.RunClients();

        Run("one", JobType.System, 50, job => WithCore(job, 2000));
        Run("two", JobType.System, 50, job => WithCore(job, 2000));

        Assert.Equal([0, 1], _world.Live.SelectMany(alloc => alloc.AllocatedResources!.Tasks!["t"].Cpu.ReservedCores!).Order());
    }

    [Fact]
    public void StoppingAllocation_DoesNotBlockTheNode_IfItsPortIgnoresCollisions()
    {
        Run("a", JobType.Service, 50, job => WithPort(job, ignoresCollision: true));
        Run("b", JobType.Service, 50, job => WithPort(job, ignoresCollision: true));
        _world.RunClients();
        _world.Put(_world.Live.Single(alloc => alloc.JobID == "a") with { DesiredStatus = AllocDesiredStatus.Stop });

        Run("plain", JobType.Service, 50, job => job);

        Assert.Equal(["b", "plain"], _world.Live.Select(alloc => alloc.JobID).Order());
    }

    [Fact]
    public void RunningAllocations_DoNotBlockTheNode_IfATestHasPlacedThemOnOnePort()
    {
        Run("a", JobType.Service, 50, job => Requesting("port", job));
        _world.Put(_world.Live[0] with { ID = _world.NewId().ToString() });

        Run("plain", JobType.Service, 50, job => job);

        Assert.Equal(["a", "a", "plain"], _world.Live.Select(alloc => alloc.JobID).Order());
    }

    private static Job Requesting(string resource, Job job) => resource == "port"
        ? WithPort(job, ignoresCollision: false)
        : job.WithResources(resources => resources with { Devices = [new RequestedDevice { Name = "gpu", Count = 1 }] });

    private static Job WithPort(Job job, bool ignoresCollision) => job.WithGroup(group => group with
    {
        Networks = [new NetworkResource { ReservedPorts = [new Port { Label = "http", Value = 80, IgnoreCollision = ignoresCollision }] }],
    });

    private void Run(string id, string type, int priority, Func<Job, Job> change) =>
        _world.Run(_world.Put(change(Make.Job(id, type) with { Priority = priority })));
}
