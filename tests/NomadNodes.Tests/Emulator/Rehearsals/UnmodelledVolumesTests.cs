using NomadNodes.Tests.Program.Export;
using static NomadNodes.Tests.Emulator.Rehearsals.RehearsalSeed;

namespace NomadNodes.Tests.Emulator.Rehearsals;

public sealed class UnmodelledVolumesTests
{
    private const string Sticky = "\"Sticky\": true,";
    private const string SingleWriter = """ "AccessMode": "single-node-single-writer", "AttachmentMode": "file-system", """;
    private const string Writer = """ "AccessMode": "single-node-writer", "AttachmentMode": "file-system", """;

    [Theory]
    [InlineData("csi", Writer, false, "CSI")]
    [InlineData("host", "\"PerAlloc\": true,", false, "per_alloc")]
    [InlineData("host", Sticky, true, "sticky")]
    [InlineData("host", SingleWriter, true, "single-node-single-writer")]
    public async Task WorkThatMustMove_IsNotJudged_AndTheExportNamesIt(string type, string fields, bool isDynamic, string kind)
    {
        var seed = new RehearsalSeed("ab").WithVolume("ab", isDynamic).Job("api", "a").Job("db", "a", group: Volume(fields, type));
        await using var server = await seed.StartAsync();

        var report = await RehearseAsync(server, "\"Runs\": 2,");
        var (_, summary) = await Copies.ExportAsync(server);

        Assert.False(report.Passed);
        Assert.Equal(0, report.RunsWithLoss);
        Assert.StartsWith("2 of 2 runs had work that was not judged.", report.Verdict, StringComparison.Ordinal);
        Assert.Equal([$"not judged: the copy cannot model the {kind} volume data", ""], report.Jobs.Select(job => job.Reason));
        Assert.Equal([false, true], report.Jobs.Select(job => job.Judged));
        Assert.Contains("a rehearsal does not judge their moves: 'db'.", summary, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(SingleWriter, false)]
    [InlineData(Writer, true)]
    public async Task OtherHostVolumes_AreJudged(string fields, bool isDynamic)
    {
        var seed = new RehearsalSeed("ab").WithVolume("ab", isDynamic).Job("db", "a", group: Volume(fields));
        await using var server = await seed.StartAsync();

        Assert.True((await RehearseAsync(server, "\"Runs\": 1,")).Passed);
        Assert.DoesNotContain("volumes", (await Copies.ExportAsync(server)).Summary, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("batch", "2.0", "", "1 lost: the deadline would kill this batch work")]
    [InlineData("batch", "2.0", "\"run_for\": \"1m\",", "the work ends by itself")]
    [InlineData("batch", "1.9", "", "not judged: the copy cannot model the CSI volume data")]
    [InlineData("system", "2.0", "", "1 lost: the drain stops this system job")]
    public async Task Work_IsJudged_UnlessItNeedsAnotherNode(string type, string version, string config, string reason)
    {
        var seed = new RehearsalSeed("ab").Job("work", "a", type: type, group: Volume(Writer, "csi"), config: config);
        await using var server = await seed.StartAsync($$"""{"NomadVersion": "{{version}}"}""");

        Assert.Equal(reason, Assert.Single((await RehearseAsync(server, "\"Runs\": 1,")).Jobs).Reason);
    }

    [Fact]
    public async Task WorkOnAnotherNode_FailsNothing_UntilItsNodeDrains()
    {
        await using var server = await new RehearsalSeed("abc").WithVolume("bc").Job("db", "b", group: Volume(Sticky)).StartAsync();

        var before = await RehearseAsync(server, "\"Runs\": 1,");
        await DrainAsync(server, 'b');
        var after = await RehearseAsync(server, "\"Runs\": 1,");

        Assert.True(before.Passed);
        Assert.StartsWith("not judged", Assert.Single(after.Jobs).Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task FailedWork_ThatAwaitsItsReschedule_IsNotJudged()
    {
        await using var server = await new RehearsalSeed("ab").WithVolume("ab").Job("db", "a", group: Volume(Sticky)).StartAsync();
        await Copies.ReportAsync(server, IdOf('a'), "db", "failed");

        var report = await RehearseAsync(server, "\"Runs\": 1,");

        Assert.StartsWith("not judged", Assert.Single(report.Jobs).Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Eviction_StaysALoss()
    {
        await using var server = await new RehearsalSeed("ab")
            .WithVolume("ab")
            .Job("high", "a", 700, job: "\"Priority\": 90,")
            .Job("low", "ab", 200, job: "\"Priority\": 20,", group: Volume(Sticky) + """ "Migrate": {"MaxParallel": 0}, """)
            .Job("other", "b", 200, job: "\"Priority\": 90,")
            .StartAsync();
        await server.SendOkAsync(
            "PUT", "/v1/operator/scheduler/configuration", """{"PreemptionConfig": {"ServiceSchedulerEnabled": true}}""");

        var low = (await RehearseAsync(server, "\"Runs\": 1,")).Jobs[0];

        Assert.Equal("1 lost: evicted by high; the rest is not judged: the copy cannot model the sticky volume data", low.Reason);
    }
}
