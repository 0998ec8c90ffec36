using NomadNodes.Tests.Documents.Guides;

namespace NomadNodes.Testing.Tests;

/// <summary>Runs the .NET test of docs/busy-pool.md. BusyPoolPageTests runs those for Python and Go.</summary>
[Trait("Level", "Landing")]
public sealed class BusyPoolTests
{
    internal const string Service = "Retirer.cs";

    [Theory]
    [MemberData(nameof(BusyPoolPage.Services), MemberType = typeof(BusyPoolPage))]
    public Task Test_PassesOnlyTheCorrectService(string service) => GuideTests.FollowAsync(RunOf(service));

    internal static GuideRun RunOf(string service) => BusyPoolPage.RunOf("dotnet test", "csharp", Service, service);
}
