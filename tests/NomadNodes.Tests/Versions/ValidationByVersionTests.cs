using System.Net;
using NomadNodes.Settings;
using NomadNodes.Tests.Jobs;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Support.ManualCluster;

namespace NomadNodes.Tests.Versions;

/// <summary>Jobs that only some versions of Nomad accept.</summary>
public sealed class ValidationByVersionTests
{
    private const string ChecksumFromAFile = """
        "Artifacts": [{"GetterSource": "https://nomad.example/a.zip", "GetterOptions": {"checksum": "file:https://nomad.example/SUMS"}}]
        """;

    private const string Prestart = """ "Lifecycle": {"Hook": "prestart"} """;

    [Theory]
    [InlineData("2.0", ChecksumFromAFile, null)]
    [InlineData("1.11", ChecksumFromAFile, "checksum must be given as")]
    [InlineData("1.6", ChecksumFromAFile, "checksum must be given as")]
    [InlineData("2.0", Prestart, "must have at least one main task")]
    [InlineData("1.11", Prestart, null)]
    [InlineData("1.6", Prestart, null)]
    public async Task Registration_FollowsTheVersion(string version, string task, string? error)
    {
        await using var server = await StartAsync(version);

        var (status, text) = await server.SendAsync("PUT", "/v1/jobs", $$"""{"Job": {{SentJobs.OfTask(task)}} }""");

        Assert.Equal(error is null ? HttpStatusCode.OK : HttpStatusCode.InternalServerError, status);
        Assert.Contains(error ?? "EvalID", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("prestart", false)]
    [InlineData("prestart", true)]
    [InlineData("poststart", false)]
    [InlineData("poststop", false)]
    public async Task BatchGroupWithoutAMainTask_RunsOnce(string hook, bool isSidecar)
    {
        await using var server = await TestServer.StartAsync(settings => settings with
        {
            NomadVersion = "1.11",
            Clock = new() { Mode = ClockMode.Manual },
            Simulation = new() { BatchDuration = TimeSpan.FromMinutes(1) },
        });
        await AddNodeAsync(server);

        await server.SendOkAsync("PUT", "/v1/jobs", $$"""
            {"Job": {"ID": "web", "Type": "batch", "TaskGroups": [{"Name": "g", "Tasks": [
              {"Name": "t", "Driver": "docker", "Lifecycle": {"Hook": "{{hook}}", "Sidecar": {{(isSidecar ? "true" : "false")}} } }]}]} }
            """);
        await AdvanceAsync(server, "10m");

        var summary = (await server.SendOkAsync("GET", "/v1/job/web/summary")).GetProperty("Summary").GetProperty("g");
        Assert.Equal((1, 0), (summary.GetProperty("Complete").GetInt32(), summary.GetProperty("Running").GetInt32()));
    }
}
