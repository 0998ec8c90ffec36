using NomadNodes.Tests.Documents.Guides;

namespace NomadNodes.Testing.Tests;

/// <summary>Sweeps the test of docs/first-test.md as docs/sweep.md advises.</summary>
[Trait("Level", "Landing")]
public sealed class SweptFirstTestTests
{
    private const string Test = "MaintenanceTests.cs";
    private const string Service = "Maintenance.cs";
    private const string CountRequests = """await nomad.Requests.ShouldHaveAsync("WRITE", "/v1/node/*/drain", count: 2);""";
    private const string CheckDrains =
        """foreach (var node in old) await nomad.History.ShouldHaveInOrderAsync(node.ID, ["drain-completed"]);""";
    private const string FirstDrainFails = "o.Only = \"WRITE /v1/node/:id/drain#1:error\"";

    // After an error or a restart, this service reads the nodes again. So it first finishes a drain that it has begun.
    private const string CorrectService = """
        using System.Text.Json.Nodes;

        public sealed class Maintenance(HttpClient nomad, TimeProvider time)
        {
            public async Task DrainOldNodesAsync(CancellationToken stop)
            {
                while (true)
                {
                    try
                    {
                        var nodes = (await nomad.GetFromJsonAsync<JsonNode[]>("/v1/nodes?filter=NodeClass==old", stop))!;
                        if (!nodes.Any(node => (bool)node["Drain"]!))
                        {
                            if (nodes.FirstOrDefault(node => node["LastDrain"] is null) is not { } next) return;
                            var body = new { DrainSpec = new { Deadline = 3_600_000_000_000 } };
                            (await nomad.PostAsJsonAsync($"/v1/node/{next["ID"]}/drain", body, stop)).EnsureSuccessStatusCode();
                        }
                    }
                    catch (HttpRequestException)
                    {
                        // The next round tries again.
                    }

                    await Task.Delay(TimeSpan.FromSeconds(30), time, stop);
                }
            }
        }
        """;

    [Fact]
    public Task CheckOfTheDrains_PassesACorrectService() => GuideTests.FollowAsync(SweepOf(CheckDrains));

    [Fact]
    public Task CheckOfTheDrains_FindsAServiceThatGivesUp()
    {
        var run = SweepOf(CheckDrains, FirstDrainFails).With(Service, "// The next round tries again.", "return;");

        return GuideTests.FollowAsync(run with { Failure = "there is no drain-completed" });
    }

    [Fact]
    public Task CountOfRequests_FailsACorrectRetry() =>
        GuideTests.FollowAsync(SweepOf(CountRequests, FirstDrainFails) with { Failure = "Expected 2 request(s) … but found 3" });

    /// <param name="check">The line that takes the place of the count of requests.</param>
    /// <param name="option">Sets an option of the sweep.</param>
    private static GuideRun SweepOf(string check, string option = "")
    {
        var run = Guide.RunsOf("first-test.md")[^1];
        return GuideTests.InSweep(run, Test, $"{option};")
            .With(Service, run.Files[Service], CorrectService)
            .With(Test, "await nomad.Nodes.AddAsync(2, ", "var old = await nomad.Nodes.AddAsync(2, ")
            .With(Test, "await nomad.Clock.RunAsync(new Maintenance(http).DrainOldNodesAsync());", """
                run.StartService(new Maintenance(http, nomad.Clock.Provider).DrainOldNodesAsync);
                await nomad.Clock.RunAsync(run.Service);
                """)
            .With(Test, CountRequests, check);
    }
}
