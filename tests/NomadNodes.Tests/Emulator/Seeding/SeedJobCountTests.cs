using System.Net;
using System.Text.Json;
using NomadNodes.Cli.Export;
using NomadNodes.Settings;
using NomadNodes.Tests.Program.Export;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class SeedJobCountTests : ServerTest
{
    private const string TooMany = "total count was greater than configured job_max_count";

    [Theory]
    [InlineData("""{"Jobs": [JOB]}""", 25_000, 25_001, $"Jobs[0]: {TooMany}: 50001 > 50000.")]
    [InlineData("""{"Job": JOB}""", 3_000_000, 0, $"Job: {TooMany}: 3000000 > 50000.")]
    [InlineData("JOB", long.MaxValue, 1, $"Jobs[0]: {TooMany}: 9223372036854775808 > 50000.")]
    [InlineData("""{"Jobs": [{"Job": JOB}]}""", 5, -3, "Jobs[0].Job.TaskGroups[1]: Task group count can't be negative.")]
    public async Task Count_ThatARegistrationRefuses_IsAnError(string form, long first, long second, string error)
    {
        var seed = form.Replace("JOB", JobWith(first, second), StringComparison.Ordinal);
        var reset = JsonSerializer.Serialize(new { Document = seed });

        Assert.Equal([error], await Server.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", "/_emulator/state", seed));
        Assert.Equal([error], await Server.ErrorsAsync(HttpStatusCode.BadRequest, "POST", "/_emulator/reset", reset));
    }

    [Fact]
    public Task Count_CanReachTheLimit() => Server.SendOkAsync("PUT", "/_emulator/state", JobWith(50_000, 0));

    [Fact]
    public async Task Copies_OfAClusterWithAHigherLimit_Load()
    {
        await using var original = await TestServer.StartAsync(settings =>
            settings with { AgentFile = settings.AgentFile with { Jobs = JobLimits.Default with { MaxCount = 60_000 } } });
        await original.SendOkAsync("PUT", "/_emulator/state", JobWith(60_000, 0));
        using var export = new StringWriter();
        await ExportCommand.RunAsync(["--from", original.App.Address.ToString()], _ => null, new InstantTimers(), export, TextWriter.Null);
        string[] copies =
        [
            export.ToString(),
            (await original.SendAsync("GET", "/_emulator/state")).Text,
            (await original.SendAsync("GET", "/v1/job/web")).Text,
        ];

        foreach (var copy in copies)
        {
            await Server.SendOkAsync("PUT", "/_emulator/state", copy);

            var job = await Server.SendOkAsync("GET", "/v1/job/web");
            Assert.Equal(60_000, job.GetProperty("TaskGroups")[0].GetProperty("Count").GetInt32());
        }
    }

    // The members with null are those that `nomad job run -output` writes.
    private static string JobWith(long first, long second) => FormattableString.Invariant($$"""
        {"ID": "web", "Stop": null, "VaultNamespace": null, "TaskGroups": [
         {"Name": "a", "Count": {{first}}, "Tasks": [{"Name": "t", "Driver": "docker"}]},
         {"Name": "b", "Count": {{second}}, "Tasks": [{"Name": "t", "Driver": "docker"}]}]}
        """);
}
