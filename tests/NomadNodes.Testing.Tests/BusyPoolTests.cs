using System.Text.RegularExpressions;
using NomadNodes.Tests.Documents.Guides;

namespace NomadNodes.Testing.Tests;

/// <summary>Runs the .NET test of docs/busy-pool.md. BusyPoolPageTests runs those for Python and Go.</summary>
[Trait("Suite", "Full")]
public sealed class BusyPoolTests
{
    private const string CancelAllDrains = """
        foreach (var other in (await ListNodesAsync(stop)).Where(other => (bool)other["Drain"]!))
        {
            await SendAsync($"/v1/node/{other["ID"]}/drain", new { MarkEligible = true }, stop);
        }
        """;

    [Theory]
    [MemberData(nameof(BusyPoolPage.Services), MemberType = typeof(BusyPoolPage))]
    public Task Test_PassesOnlyTheCorrectService(string service) => GuideTests.FollowAsync(RunOf(service));

    [Theory]
    [InlineData("deadline.TotalNanoseconds", "deadline.Ticks", "but found 1: forced-drain")]
    [InlineData("\"old\", \"ready\", \"eligible\"", "\"old\", _, \"eligible\"", "Collections differ … SortedSet<string> [… -c1a7-")]
    [InlineData("var path =", CancelAllDrains + "var path =", "Assert.Equal() Failure … Expected: 2 Actual: 0")]
    public Task Test_FindsAFurtherBug(string correct, string wrong, string failure) =>
        GuideTests.FollowAsync(RunOf("correct").With("Retirer.cs", correct, wrong) with { Failure = failure });

    /// <summary>A whole sweep takes minutes, so this one has a single run.</summary>
    [Fact]
    public Task Test_CanBeSwept()
    {
        const string File = "BusyPoolTests.cs";
        var run = RunOf("correct");
        var start = Regex.Match(run.Files[File], "await using var nomad[^;]*;").Value;

        return GuideTests.FollowAsync(run
            .With(File, "public async Task OldNodesAreRetired()", """
                public Task Sweep() => NomadSweep.RunAsync(OldNodesAreRetired, o =>
                {
                    (o.Server.NomadVersion, o.Server.Realistic) = ("2.0-linux", true);
                    (o.Only, o.RequireAll) = ("WRITE /v1/node/:id/drain#2:crash-after", true);
                });

                private static async Task OldNodesAreRetired(SweepRun run)
                """)
            .With(File, start, "var nomad = run.Nomad;")
            // The sweep would also inject its failures into the test's own requests, unless these are hidden.
            .With(File, "var service = new", "await nomad.Requests.ShouldHaveAsync(\"WRITE\", \"/v1/*\", count: 0); var service = new")
            .With(File, "var service = new", "run.StartService(stop => new")
            .With(File, ".RunAsync();", ".RunAsync(stop));")
            .With(File, "RunForAsync(service,", "RunForAsync(run.Service,"));
    }

    private static GuideRun RunOf(string service) =>
        BusyPoolPage.RunOf("dotnet test", "csharp", "Retirer.cs", service, "Assert.Equal() Failure … SortedSet<string> []");
}
