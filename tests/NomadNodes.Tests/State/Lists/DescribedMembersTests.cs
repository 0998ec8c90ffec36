using System.Reflection;
using NomadNodes.Filtering.Description;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Tests.State;

/// <summary>The generated filter types have every stored member of their records.</summary>
public sealed class DescribedMembersTests
{
    private const string Unknown = "couldn't find key";

    [Fact]
    public void Node_HasTheMembersOfItsVersion()
    {
        Assert.Equal(["Resources", "Reserved"], Undescribed(NodeFilterType.Instance, new Node()));
        Assert.Equal(
            ["GCVolumesOnNodeGC", "NodeMaxAllocs", "IdentitySigningKeyID"], Undescribed(NodeFilterType.In(ApiVersion.V1_9), new Node()));
    }

    [Fact]
    public void NodePool_IsDescribedAsAWhole() => Assert.Equal([], Undescribed(NodePoolFilterType.Instance, new NodePool()));

    [Fact]
    public void Jobs_AreDescribedAsAWhole() => Assert.Equal([],
    [
        .. Undescribed(JobFilterType.Instance, new Job()),
        .. Undescribed(TaskGroupFilterType.Instance, new TaskGroup()),
        .. Undescribed(JobTaskFilterType.Instance, new JobTask()),
        .. Undescribed(ResourcesFilterType.Instance, new Resources()),
        .. Undescribed(UpdateStrategyFilterType.Instance, new UpdateStrategy()),
        .. Undescribed(PeriodicConfigFilterType.Instance, new PeriodicConfig()),
        .. Undescribed(WorkloadIdentityFilterType.Instance, new WorkloadIdentity()),
    ]);

    [Fact]
    public void WhatIsScheduled_IsDescribedAsAWhole() => Assert.Equal([],
    [
        .. Undescribed(AllocationFilterType.Instance, new Allocation()),
        .. Undescribed(AllocMetricFilterType.Instance, new AllocMetric()),
        .. Undescribed(TaskEventFilterType.Instance, new TaskEvent()),
        .. Undescribed(AllocatedSharedResourcesFilterType.Instance, new AllocatedSharedResources()),
        .. Undescribed(EvaluationFilterType.Instance, new Evaluation()),
        .. Undescribed(DeploymentFilterType.Instance, new Deployment()),
        .. Undescribed(DeploymentStateFilterType.Instance, new DeploymentState()),
    ]);

    [Fact]
    public void WhatANodeHas_IsDescribedAsAWhole() => Assert.Equal([],
    [
        .. Undescribed(DriverInfoFilterType.Instance, new DriverInfo()),
        .. Undescribed(CSIInfoFilterType.Instance, new CSIInfo()),
        .. Undescribed(HostVolumeFilterType.Instance, new HostVolume()),
        .. Undescribed(HostNetworkFilterType.Instance, new HostNetwork()),
        .. Undescribed(NodeResourcesFilterType.Instance, new NodeResources()),
        .. Undescribed(NodeReservedResourcesFilterType.Instance, new NodeReservedResources()),
        .. Undescribed(NodeDeviceResourceFilterType.Instance, new NodeDeviceResource()),
    ]);

    [Theory]
    [InlineData("LastDrain", typeof(DrainMetadata))]
    [InlineData("DrainStrategy.DrainSpec", typeof(DrainSpec))]
    public void Drains_AreDescribedAsAWhole(string path, Type type)
    {
        var node = new Node { LastDrain = new(), DrainStrategy = new() };

        Assert.Equal([], Members(type).Where(member => !IsDescribed(NodeFilterType.Instance, node, $"{path}.{member}")));
    }

    [Theory]
    [InlineData("Drain")]
    [InlineData("name")]
    [InlineData("Version")]
    public void Node_HasNoMember_IfOnlyTheWireHasIt(string member) =>
        Assert.False(IsDescribed(NodeFilterType.Instance, new Node(), member));

    private static IEnumerable<string> Members(Type type) =>
        type.GetProperties(BindingFlags.Public | BindingFlags.Instance).Select(property => property.Name);

    private static List<string> Undescribed<T>(FilterType<T> type, T record) =>
        [.. Members(typeof(T)).Where(member => !IsDescribed(type, record, member))];

    private static bool IsDescribed<T>(FilterType<T> type, T record, string path)
    {
        if (!RowFilter<T>.Create($"{path} is empty", () => type).Succeeded(out var filter, out var error))
        {
            throw new InvalidOperationException(error.Text);
        }

        _ = filter.Matches(record, out var failure);
        return failure?.Text.Contains(Unknown, StringComparison.Ordinal) != true;
    }
}
