using NomadNodes.Emulator.Scripts;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class SeedStartTests
{
    private const string Web = """{"ID": "web", "TaskGroups": [{"Name": "g", "Count": 2, "Tasks": [{"Name": "t", "Driver": "exec"}]}]}""";

    [Theory]
    [InlineData("service", 1, "successful", "successful")]
    [InlineData("service", 1_000_000, "successful", "running")]
    [InlineData("batch", 1, "running", null)]
    public async Task HealthyDeployment_Completes_UnlessTheSeedHasBatchWork(string type, int cpu, string web, string? other)
    {
        await using var server = await StartAsync($$"""
            {{Web}},
            {"ID": "other", "Type": "{{type}}",
             "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "exec", "Resources": {"CPU": {{cpu}} } }]}]}
            """);

        Assert.Equal((web, other), (await StatusAsync(server, "web"), await StatusAsync(server, "other")));
    }

    [Fact]
    public async Task DeploymentThatNeedsAPromotion_StaysOpen()
    {
        await using var server = await StartAsync(Web);
        await server.SendOkAsync("PUT", "/v1/jobs", """
            {"Job": {"ID": "web",
             "TaskGroups": [{"Name": "g", "Count": 2, "Update": {"Canary": 2, "AutoPromote": true},
                             "Tasks": [{"Name": "new", "Driver": "exec"}]}]}}
            """);

        await server.Cluster.Get<SeedStart>().CompleteAsync();

        Assert.Equal("running", await StatusAsync(server, "web"));
    }

    private static async Task<TestServer> StartAsync(string jobs)
    {
        var server = await ManualCluster.StartAsync();
        await server.SendOkAsync("PUT", "/_emulator/state", $$"""{"Fleet": {"Count": 2}, "Jobs": [{{jobs}}]}""");
        await server.Cluster.Get<SeedStart>().CompleteAsync();
        return server;
    }

    private static async Task<string?> StatusAsync(TestServer server, string job) =>
        (await server.SendOkAsync("GET", $"/v1/job/{job}/deployments")).EnumerateArray()
            .OrderBy(deployment => deployment.GetProperty("JobVersion").GetInt32())
            .Select(deployment => deployment.GetProperty("Status").GetString())
            .LastOrDefault();
}
