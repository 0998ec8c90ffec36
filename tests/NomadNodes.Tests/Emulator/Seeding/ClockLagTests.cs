using System.Collections.Concurrent;
using NomadNodes.Settings;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class ClockLagTests
{
    private const string State = "/_emulator/state";

    [Fact]
    public async Task Import_WarnsOfALaterDeployment_UntilTheClockIsAdvanced()
    {
        await using var server = await ManualCluster.StartAsync();
        await ManualCluster.AdvanceAsync(server, "1h");
        await ManualCluster.RunAsync(server, "web", "service");
        var backup = (await server.SendOkAsync("GET", State)).GetRawText();
        await server.SendOkAsync("POST", "/_emulator/reset");

        var early = await server.SendOkAsync("PUT", State, backup);
        await ManualCluster.AdvanceAsync(server, "3600s");
        var timely = await server.SendOkAsync("PUT", State, backup);

        Assert.Equal(
            "The deployment of the job 'web' began at 2026-01-01T01:00:00Z, but the clock is at 2026-01-01T00:00:00Z, so deadlines come "
                + "late. Advance the clock by 3600s, or start a manual clock with --Clock:Start 2026-01-01T01:00:00Z.",
            early.GetProperty("Warnings")[0].GetString());
        Assert.False(timely.TryGetProperty("Warnings", out _));
    }

    [Theory]
    [InlineData("{}", false)]
    [InlineData("""{"AsNomad": true}""", true)]
    public async Task Restore_WarnsOfALaterDeployment_IfItDoesNotSetTheClock(string body, bool warns)
    {
        await using var server = await ManualCluster.StartAsync();
        await ManualCluster.AdvanceAsync(server, "1h");
        await ManualCluster.RunAsync(server, "web", "service");
        await server.SendOkAsync("PUT", "/_emulator/snapshots/later");
        await server.SendOkAsync("POST", "/_emulator/reset");

        var restored = await server.SendOkAsync("POST", "/_emulator/snapshots/later/restore", body);

        Assert.Equal(warns, restored.GetRawText().Contains("so deadlines come late", StringComparison.Ordinal));
    }

    [Fact]
    public async Task StartWithStoredData_LogsNothingBeforeTheBanner()
    {
        using var folder = new StorageDirectory();
        ServerSettings Stored(ServerSettings settings) =>
            settings with { Data = new() { Directory = folder.Path }, Clock = new() { Mode = ClockMode.Manual } };
        await using (var first = await TestServer.StartAsync(Stored))
        {
            await ManualCluster.AdvanceAsync(first, "1h");
            await ManualCluster.RunAsync(first, "web", "service");
        }

        var log = new ConcurrentQueue<string>();
        await using var second = await TestServer.StartAsync(settings => Stored(settings) with { Log = new() }, log: log.Enqueue);

        Assert.Empty(log);
        Assert.Equal("running", (await second.SendOkAsync("GET", "/v1/job/web/deployment")).GetProperty("Status").GetString());
    }

    [Fact]
    public async Task StartAndReset_WarnOfALaterDrain()
    {
        using var folder = new StorageDirectory();
        var file = Path.Combine(Directory.CreateDirectory(folder.Path).FullName, "seed.json");
        await File.WriteAllTextAsync(file, $$"""
            {"Nodes": [{"ID": "{{TestServer.NodeId}}", "Name": "a", "DrainStrategy": {"StartedAt": "2026-03-01T00:00:00Z"} }],
             "Jobs": [{"ID": "chore", "Type": "batch", "Allocs": [{"NodeID": "{{TestServer.NodeId}}"}],
                       "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}]}
            """);
        var log = new ConcurrentQueue<string>();

        await using var server = await TestServer.StartAsync(
            settings => settings with { Seed = file, Clock = new() { Mode = ClockMode.Manual }, Log = new() }, log: log.Enqueue);

        Assert.Contains(log, line => line.Contains("The drain of the node 'a' began at 2026-03-01", StringComparison.Ordinal));
        Assert.Contains("--Clock:Start 2026-03-01T00:00:00Z", (await server.SendOkAsync("POST", "/_emulator/reset")).GetRawText());
    }
}
