using NomadNodes.Settings;
using NomadNodes.Tests.Emulator.Rehearsals;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Program.Export.Copies;
using static NomadNodes.Tests.Support.ManualCluster;

namespace NomadNodes.Tests.Program.Export;

/// <summary>The running batch work of a copy ends only after a time that the user has stated.</summary>
public sealed class CopiedBatchTests
{
    private static readonly string[] Running = ["'etl' g: 1 running, 0 queued"];

    [Theory]
    [InlineData("batch")]
    [InlineData("sysbatch")]
    public async Task Work_KeepsRunning_AndFailsTheServersRehearsal(string type)
    {
        await using var copy = await StartCopyAsync((await ExportOfAsync(type)).Seed);

        await AdvanceAsync(copy, "72h");

        Assert.Equal(Running, await CountsAsync(copy));
        var report = await RehearsalSeed.RehearseAsync(copy, "\"Runs\": 1,");
        Assert.False(report.Passed);
        Assert.Contains("Such work keeps running", report.Note, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Work_KeepsRunning_AfterTheStateWasSavedAndImported()
    {
        await using var copy = await StartCopyAsync((await ExportOfAsync("batch")).Seed);
        await using var other = await StartCopyAsync((await copy.SendAsync("GET", "/_emulator/state?secrets=true")).Text);

        await AdvanceAsync(other, "1h");

        Assert.Equal(Running, await CountsAsync(other));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Work_KeepsRunning_AfterAScalingAndTheRemovalOfEvaluations(bool deletes)
    {
        await using var copy = await StartCopyAsync((await ExportOfAsync("batch")).Seed);
        await copy.SendOkAsync("POST", "/v1/job/etl/scale", """{"Count": 2, "Target": {"Group": "g"}}""");
        await AdvanceAsync(copy, "1m");

        if (deletes)
        {
            await copy.SendOkAsync("PUT", "/v1/operator/scheduler/configuration", """{"PauseEvalBroker": true}""");
            await copy.SendOkAsync("DELETE", "/v1/evaluations", """{"Filter": "JobID == etl"}""");
        }
        else
        {
            await copy.SendOkAsync("PUT", "/v1/system/gc");
        }

        await AdvanceAsync(copy, "1m");
        await copy.SendOkAsync("PUT", "/_emulator/snapshots/scaled");
        await copy.SendOkAsync("POST", "/_emulator/snapshots/scaled/restore");
        await AdvanceAsync(copy, "1h");

        Assert.Equal(["'etl' g: 2 running, 0 queued"], await CountsAsync(copy));
    }

    [Fact]
    public async Task NewJobWithTheIdOfAPurgedCopy_Ends_AndTheMarkIsCollected()
    {
        await using var copy = await StartCopyAsync((await ExportOfAsync("batch")).Seed);
        await copy.SendOkAsync("DELETE", "/v1/job/etl?purge=true");

        await RunAsync(copy, "etl", "batch");
        Assert.Empty(await CountsAsync(copy));

        await copy.SendOkAsync("DELETE", "/v1/job/etl?purge=true");
        await AdvanceAsync(copy, "1m");
        await copy.SendOkAsync("PUT", "/v1/system/gc");
        await AdvanceAsync(copy, "1m");
        Assert.Empty((await copy.SendOkAsync("GET", "/v1/evaluations")).EnumerateArray());
    }

    [Fact]
    public async Task Work_EndsAfterAStatedDuration()
    {
        await using var copy = await StartCopyAsync((await ExportOfAsync("batch")).Seed, TimeSpan.FromSeconds(10));

        await AdvanceAsync(copy, "11s");

        Assert.Empty(await CountsAsync(copy));
    }

    [Fact]
    public async Task JobThatIsRegisteredInTheCopy_Ends()
    {
        await using var copy = await StartCopyAsync((await ExportOfAsync("batch")).Seed);

        await RunAsync(copy, "later", "batch");

        Assert.Equal(Running, await CountsAsync(copy));
    }

    [Fact]
    public async Task WorkOfAHandwrittenSeed_OutlastsARehearsal_ButEndsInTheCluster()
    {
        await using var server = await StartCopyAsync(new RehearsalSeed("a").Job("etl", "a", type: "batch").Json);
        Assert.False((await RehearsalSeed.RehearseAsync(server, "\"Runs\": 1,")).Passed);

        await AdvanceAsync(server, "11s");

        Assert.Empty(await CountsAsync(server));
    }

    [Fact]
    public async Task Summary_NamesTheSetting_ForWorkWithoutAllocations()
    {
        var (_, summary) = await ExportOfAsync("batch", "--allocations", "false");

        Assert.Contains("--Simulation:BatchDuration", summary, StringComparison.Ordinal);
    }

    private static async Task<(string Seed, string Summary)> ExportOfAsync(string type, params string[] args)
    {
        await using var original = await StartAsync();
        await AddNodeAsync(original, members: """ "Name": "a",""");
        await RunAsync(original, "etl", type);
        return await ExportAsync(original, args);
    }

    private static async Task<TestServer> StartCopyAsync(string seed, TimeSpan? batchDuration = null)
    {
        var server = await TestServer.StartAsync(settings => settings with
        {
            Clock = new() { Mode = ClockMode.Manual },
            Simulation = new() { BatchDuration = batchDuration },
        });
        await server.SendOkAsync("PUT", "/_emulator/state", seed);
        return server;
    }
}
