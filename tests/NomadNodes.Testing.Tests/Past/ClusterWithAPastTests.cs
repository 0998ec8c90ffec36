using System.Reflection;
using NomadNodes.Testing.Handles;

namespace NomadNodes.Testing.Tests.Past;

/// <summary>Calls each method of the handles that arranges or waits, twice, in a cluster that has a past.</summary>
public sealed class ClusterWithAPastTests(PastCluster past) : IClassFixture<PastCluster>
{
    private static readonly string[] Reads =
    [
        "GetAsync", "FindOrNullAsync", "ListAsync", "ListHintsAsync", "CountAsync", "StatusAsync", "ExportAsync", "AgentAsync",
        "DrainsAsync", "NodesAsync", "AllocationsAsync", "OnNodeAsync",
    ];

    private static readonly HandleCall[] Calls =
        [.. NodeCalls.All, .. PoolCalls.All, .. JobCalls.All, .. AllocationCalls.All, .. ClockCalls.All, .. ServerCalls.All];

    // These calls depend most on the past, so they run at each level.
    private static readonly string[] Quick = ["Pools.UseAsync", "Nodes.ScaleAsync", "Allocations.SetStatusAsync", "default/agent"];

    public static TheoryData<string> QuickNames => [.. Calls.Select(call => call.Name).Where(IsQuick)];

    public static TheoryData<string> OtherNames => [.. Calls.Select(call => call.Name).Where(name => !IsQuick(name))];

    [Fact]
    public void EachMethodThatArrangesOrWaits_HasACall()
    {
        var methods = typeof(NodesHandle).Assembly.GetExportedTypes()
            .Where(type => type.Namespace == typeof(NodesHandle).Namespace)
            .SelectMany(type => type.GetMethods(BindingFlags.Public | BindingFlags.Instance | BindingFlags.DeclaredOnly))
            .Where(method => !method.IsSpecialName && !Reads.Contains(method.Name))
            .Where(method => !method.Name.StartsWith("Should", StringComparison.Ordinal))
            .Select(SignatureOf);

        Assert.Equal(methods.Order(), Calls.Select(call => call.Method).Distinct().Order());
    }

    [Theory]
    [MemberData(nameof(QuickNames))]
    public Task CallThatReadsThePast_HasItsEffectTwice_AndChangesNothingElse(string name) => CallTwiceAsync(name);

    [Theory]
    [Trait("Level", "Release")]
    [MemberData(nameof(OtherNames))]
    public Task OtherCall_HasItsEffectTwice_AndChangesNothingElse(string name) => CallTwiceAsync(name);

    private static bool IsQuick(string name) => Quick.Any(part => name.Contains(part, StringComparison.Ordinal));

    private async Task CallTwiceAsync(string name)
    {
        var call = Calls.Single(one => one.Name == name);
        await past.RestoreAsync();

        await call.RunAsync(past, round: 1);
        await call.RunAsync(past, round: 2);

        // A wrong change can also come later, as the start of an allocation does.
        await past.PassAsync(minutes: 1);
        var changed = (await ClusterPicture.TakeAsync(past.Nomad)).DifferencesFrom(past.Picture);
        Assert.All(changed, label => Assert.True(call.MayChange(label), $"The call has changed {label}."));
    }

    private static string SignatureOf(MethodInfo method)
    {
        var required = method.GetParameters().Where(parameter => !parameter.IsOptional).Select(parameter => parameter.Name);
        return $"{method.DeclaringType!.Name.Replace("Handle", "", StringComparison.Ordinal)}.{method.Name}({string.Join(", ", required)})";
    }
}
