using System.Text.Json.Nodes;
using NomadNodes.Settings;
using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Tests.Handles;

/// <summary>The job web fills the CPU of the nodes a and b exactly. The node idle has no work.</summary>
public sealed class ClutterTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private static readonly string[] NamedKinds = [ClutterKinds.OtherNamespace, ClutterKinds.PurgedNode];

    public static TheoryData<string> Kinds => [.. ClutterKinds.All, .. NamedKinds];

    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task EachKind_IsAddedAloneAndOnce_AndBreaksNoCheck(string kind)
    {
        await using var nomad = await ArrangeAsync();

        var added = await nomad.Pools.AddClutterAsync("web", [kind]);
        var again = await nomad.Pools.AddClutterAsync("web", [kind]);
        await nomad.Clock.AdvanceAsync(Minute);

        Assert.Equal([kind], added.Nodes.Select(node => node.Kind).Union(added.Jobs.Select(job => job.Kind)));
        Assert.Empty(added.Skipped);
        Assert.Equal([kind], again.Skipped);
        Assert.Equal(3 + added.Nodes.Count, (await nomad.Pools.NodesAsync("web")).Count);
        await ShouldBeCalmAsync(nomad);
    }

    [Fact]
    public async Task DefaultKindsOfTheServer_AreThoseOfThePublicList()
    {
        await using var nomad = await ArrangeAsync();

        var added = await nomad.Pools.AddClutterAsync("web");

        var kinds = added.Nodes.Select(node => node.Kind).Union(added.Jobs.Select(job => job.Kind)).Union(added.Skipped);
        Assert.Equal(ClutterKinds.All.Order(StringComparer.Ordinal), kinds.Order(StringComparer.Ordinal));
    }

    /// <summary>docs/clutter.md tells users to raise their limits by these numbers.</summary>
    [Fact]
    public async Task DefaultKinds_AddTwoDrainingFourIneligibleAndNineUnavailableNodes()
    {
        await using var nomad = await ArrangeAsync();

        await nomad.Pools.AddClutterAsync("web");

        var nodes = await nomad.Pools.NodesAsync("web");
        Assert.Equal(2, nodes.Count(node => node.Drain));
        Assert.Equal(4, nodes.Count(node => node.SchedulingEligibility == "ineligible"));
        Assert.Equal(9, nodes.Count(node => node is not { Status: "ready", SchedulingEligibility: "eligible" }));
    }

    [Theory]
    [InlineData("wait")]
    [InlineData("clear")]
    [InlineData("restore")]
    [InlineData("restore as Nomad")]
    [InlineData("import")]
    public async Task Nodes_StayAsTheyAre_BeforeAndAfterTheOthers(string step)
    {
        await using var nomad = await ArrangeAsync();
        await nomad.Pools.AddClutterAsync("web", ["default", .. NamedKinds]);
        await nomad.Snapshots.SaveAsync("saved");

        await (step switch
        {
            "clear" => nomad.History.ClearAsync(),
            "restore" => nomad.Snapshots.RestoreAsync("saved"),
            "restore as Nomad" => nomad.Snapshots.RestoreAsNomadAsync("saved"),
            "import" => nomad.State.ImportAsync(await nomad.State.ExportAsync()),
            _ => nomad.Clock.AdvanceAsync(TimeSpan.FromHours(25)),
        });
        await nomad.Clock.AdvanceAsync(Minute);

        string[] side = ["ready eligible", "down eligible", "ready ineligible", "ready draining", "initializing eligible"];
        var nodes = await nomad.Nodes.ListAsync();
        Assert.Equal(
            [.. side, "down eligible", .. Enumerable.Repeat("ready eligible", 3), .. Enumerable.Reverse(side)],
            nodes.Select(node => $"{node.Status} {(node.Drain ? "draining" : node.SchedulingEligibility)}"));
        Assert.Equal(["a", "a", "b", "idle"], nodes.Select(node => node.Name).Order(StringComparer.Ordinal).Take(5..9));
        Assert.Equal("ready", nodes.Where(node => node.Name == "a").MaxBy(node => node.CreateIndex)!.Status);
        var allocs = (await ReadAsync(nomad, "/v1/allocations?namespace=*")).AsArray();
        Assert.Equal(3, allocs.Count(alloc => $"{alloc!["Namespace"]} {alloc["ClientStatus"]}" == "clutter running"));
        Assert.Equal(step == "wait" ? 0 : 1, allocs.Count(alloc => (string?)alloc!["ClientStatus"] == "lost"));
        await ShouldBeCalmAsync(nomad);
    }

    [Theory]
    [InlineData("1.6")]
    [InlineData("2.0")]
    public async Task Drain_MovesTheWork_AndWaitsForTheBatch_WithoutBlame(string version)
    {
        await using var nomad = await ArrangeAsync(version);
        var id = await IdOfAsync(nomad, "a");
        await nomad.Pools.AddClutterAsync("web");
        Assert.Equal(["clutter-web-full-disk", "clutter-web-system-job"], await RunningAsync(nomad, await IdOfAsync(nomad, "idle")));

        await SendAsync(nomad, id, "drain", new { DrainSpec = new { Deadline = 300_000_000_000 } });
        Assert.Equal(id, (string?)(await ReadAsync(nomad, "/_emulator/explanation"))["Drains"]![0]!["ID"]);
        await nomad.Clock.AdvanceAsync(5.25 * Minute);
        Assert.Null((await nomad.Nodes.GetAsync(id)).DrainStrategy);
        Assert.Equal(["clutter-web-long-batch"], await RunningAsync(nomad, id));
        await nomad.Clock.AdvanceAsync(Minute);
        await nomad.Nodes.TerminateAsync(id, byService: true);
        await SendAsync(nomad, id, "purge");
        var joined = await nomad.Nodes.AddAsync(node => node.InPool("web"));
        await nomad.Clock.AdvanceAsync(Minute);

        Assert.Contains("clutter-web-system-job", await RunningAsync(nomad, joined.ID));
        Assert.Empty((await ReadAsync(nomad, "/v1/evaluations?status=blocked")).AsArray());
        await nomad.History.ShouldHaveRunAtLeastAsync("web", 3);
        await nomad.History.ShouldHaveDrainedWithoutForceAsync();
        await nomad.History.ShouldHaveDrainedWithoutForceAsync(id);
        await nomad.History.ShouldHaveDrainedBeforeRemovalAsync();
        await nomad.Warnings.ShouldBeEmptyAsync(hints: true);
    }

    [Fact]
    public async Task Deadline_ThatAlsoStopsTheTestsWork_Counts()
    {
        await using var nomad = await ArrangeAsync();
        await nomad.Nodes.RemoveAsync(await IdOfAsync(nomad, "idle"));
        await nomad.Pools.AddClutterAsync("web");

        await nomad.Nodes.DrainAsync(await IdOfAsync(nomad, "b"), Minute);
        await nomad.Clock.AdvanceAsync(2 * Minute);

        var failure = await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.History.ShouldHaveDrainedWithoutForceAsync());
        Assert.Contains("ended 1 of 1", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Nodes_TakeNoWork_AndBlockNoSystemJob()
    {
        await using var nomad = await ArrangeAsync(cpu: 500);
        var clutter = await nomad.Pools.AddClutterAsync("web", [ClutterKinds.Foreign]);

        await nomad.Jobs.RegisterAsync("logs", job => job.InPool("web").OfType("system").WithResources(1, 10));
        Assert.Empty((await ReadAsync(nomad, "/v1/evaluations?status=blocked")).AsArray());
        await nomad.Jobs.RegisterAsync("more", job => job.InPool("web").WithCount(20).WithResources(500, 10));

        Assert.Empty(await nomad.Allocations.OnNodeAsync(clutter.Nodes[0].ID));
        Assert.Empty(await nomad.Allocations.OnNodeAsync(clutter.Nodes[1].ID));
    }

    [Theory]
    [InlineData(100_000, "a", 0.98)]
    [InlineData(100_000, "idle", 0.8)]
    [InlineData(1_000, "idle", 0.4)]
    public async Task FullDisk_IsScarcerThanTheCpu_AndLeavesRoomForWorkThatMoves(int disk, string name, double share)
    {
        await using var nomad = await ArrangeAsync(cpu: 900, disk: disk);
        var id = await IdOfAsync(nomad, name);

        await nomad.Pools.AddClutterAsync("web", [ClutterKinds.FullDisk]);
        await nomad.Nodes.AddAsync(node => node.InPool("web"));

        var allocs = (await ReadAsync(nomad, $"/v1/node/{id}/allocations")).AsArray();
        Assert.Equal(share, allocs.Sum(alloc => (double)alloc!["AllocatedResources"]!["Shared"]!["DiskMB"]!) / disk, precision: 2);
        var stats = await ReadAsync(nomad, $"/v1/client/stats?node_id={id}");
        Assert.Equal(100 * share, (double)stats["AllocDirStats"]!["UsedPercent"]!, precision: 0);
    }

    [Theory]
    [InlineData("b", true)]
    [InlineData("idle", false)]
    public async Task IneligibleNode_GetsWork_OnlyIfItIsBusy(string name, bool getsWork)
    {
        await using var nomad = await ArrangeAsync();
        var id = await IdOfAsync(nomad, name);
        await nomad.Nodes.SetEligibilityAsync(id, eligible: false);

        await nomad.Pools.AddClutterAsync("web", [ClutterKinds.LongBatch, ClutterKinds.SystemJob]);

        Assert.Equal(getsWork ? 2 : 0, (await RunningAsync(nomad, id)).Count(job => job != "web"));
    }

    [Fact]
    public async Task EndedWork_IsCompleteAndFailed()
    {
        await using var nomad = await ArrangeAsync();

        await nomad.Pools.AddClutterAsync("web", [ClutterKinds.EndedWork]);
        await nomad.Clock.AdvanceAsync(10 * Minute);

        var allocs = await nomad.Allocations.OnNodeAsync(await IdOfAsync(nomad, "idle"));
        Assert.Equal(["complete", "failed"], allocs.Select(alloc => alloc.ClientStatus).Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData(ClutterKinds.Foreign)]
    [InlineData(ClutterKinds.Down)]
    [InlineData(ClutterKinds.Ineligible)]
    [InlineData(ClutterKinds.Draining)]
    public async Task DrainOfAClient_Counts(string kind)
    {
        await using var nomad = await ArrangeAsync();
        var clutter = await nomad.Pools.AddClutterAsync("web", [kind]);

        await SendAsync(nomad, clutter.Nodes[0].ID, "drain", new { DrainSpec = new { Deadline = 0 } });

        await nomad.History.ShouldHaveDrainedAtMostAsync(1);
        await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.History.ShouldHaveDrainedAtMostAsync(0));
        await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.History.ShouldHaveBeenUnavailableAtMostAsync(0));
    }

    [Theory]
    [InlineData(ClutterKinds.Down, "it was not removed", 0)]
    [InlineData(ClutterKinds.SameName, "it was not removed", 0)]
    [InlineData(ClutterKinds.Foreign, "was removed before a drain", 1)]
    public async Task Purge_Counts_OnlyForALivingNode(string kind, string verdict, int hints)
    {
        await using var nomad = await ArrangeAsync();
        var clutter = await nomad.Pools.AddClutterAsync("web", [kind]);

        await SendAsync(nomad, clutter.Nodes[0].ID, "purge");

        var failure = await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.History.ShouldHaveDrainedBeforeRemovalAsync());
        Assert.Contains(verdict, failure.Message, StringComparison.Ordinal);
        Assert.Equal(hints, (await nomad.Warnings.ListHintsAsync()).Count);
    }

    [Theory]
    [InlineData("wbe", "down", "Did you mean web?")]
    [InlineData("all", "down", "No node can join")]
    [InlineData("web", "down,foregin", "Did you mean foreign?")]
    [InlineData("web", "", "Kinds: is empty")]
    public async Task UnknownPoolOrKind_ChangesNothing(string pool, string kinds, string advice)
    {
        await using var nomad = await ArrangeAsync();

        var error = await Assert.ThrowsAsync<NomadControlException>(
            () => nomad.Pools.AddClutterAsync(pool, kinds.Split(',', StringSplitOptions.RemoveEmptyEntries)));

        Assert.Contains(advice, error.Message, StringComparison.Ordinal);
        Assert.Equal(3, (await nomad.Nodes.ListAsync()).Count);
    }

    [Fact]
    public async Task EmptyPool_GetsItsOwnNodes_AndSkipsWhatNeedsOthers()
    {
        await using var nomad = await ArrangeAsync();
        await nomad.Pools.AddClutterAsync("web");

        var clutter = await nomad.Pools.AddClutterAsync("default");

        Assert.Equal([ClutterKinds.LongBatch, ClutterKinds.EndedWork, ClutterKinds.FullDisk, ClutterKinds.SameName], clutter.Skipped);
        Assert.Equal(3 + 11 + 10, (await nomad.Nodes.ListAsync()).DistinctBy(node => node.ID[..8]).Count());
    }

    [Theory]
    [InlineData("1.6")]
    [InlineData("2.0")]
    public async Task OtherNamespace_HasTheIdOfAJob_AndMovesInADrain(string version)
    {
        await using var nomad = await ArrangeAsync(version);
        var id = await IdOfAsync(nomad, "idle");

        var job = Assert.Single((await nomad.Pools.AddClutterAsync("web", [ClutterKinds.OtherNamespace])).Jobs);
        await SendAsync(nomad, id, "drain", new { DrainSpec = new { Deadline = 0 } });
        await nomad.Clock.AdvanceAsync(Minute);

        Assert.Equal(("clutter", "web"), (job.Namespace, job.ID));
        Assert.Equal("clutter", (string?)(await ReadAsync(nomad, "/v1/namespace/clutter"))["Name"]);
        Assert.Null((await nomad.Nodes.GetAsync(id)).DrainStrategy);
        Assert.Equal(3, (int)(await ReadAsync(nomad, "/v1/job/web/summary?namespace=clutter"))["Summary"]![job.Kind]!["Running"]!);
        await nomad.History.ShouldHaveRunAtLeastAsync("web", 4);
    }

    [Fact]
    public async Task OtherNamespace_OfEachPool_HasItsOwnId()
    {
        await using var nomad = await ArrangeAsync();
        await nomad.Nodes.AddAsync();
        await nomad.Pools.AddClutterAsync("web", NamedKinds);

        var clutter = await nomad.Pools.AddClutterAsync("default", NamedKinds);

        Assert.Equal(["clutter-default-other-namespace", "clutter-default-purged-node"], clutter.Jobs.Select(job => job.ID));
    }

    [Fact]
    public async Task OtherNamespace_MakesAMachineBusy_ButNoDeadlineAMistake()
    {
        await using var nomad = await ArrangeAsync();
        var spare = await nomad.Nodes.AddAsync(node => node.InPool("web"));
        var id = await IdOfAsync(nomad, "idle");
        await nomad.Pools.AddClutterAsync("web", [ClutterKinds.OtherNamespace]);

        await SendAsync(nomad, id, "drain", new { DrainSpec = new { Deadline = 3_600_000_000_000 } });
        await SendAsync(nomad, spare.ID, "drain", new { DrainSpec = new { Deadline = 2_000_000_000 } });
        await nomad.Clock.AdvanceAsync(5 * Minute);
        await nomad.History.ShouldHaveDrainedWithoutForceAsync();
        await nomad.Warnings.ShouldBeEmptyAsync();

        await nomad.Nodes.SetEligibilityAsync(id, eligible: true);
        await nomad.Nodes.DrainAsync(await IdOfAsync(nomad, "a"), 60 * Minute);
        await nomad.Clock.AdvanceAsync(5 * Minute);
        await nomad.Nodes.TerminateAsync(id, byService: true);
        Assert.Single(await nomad.Warnings.ListAsync());
    }

    [Fact]
    public async Task PurgedNode_LeavesALostAllocation_AndNoOtherTrace()
    {
        await using var nomad = await ArrangeAsync();
        await nomad.History.ClearAsync();

        await nomad.Pools.AddClutterAsync("web", [ClutterKinds.PurgedNode]);
        await nomad.Clock.AdvanceAsync(180 * Minute);

        var alloc = Assert.Single((await ReadAsync(nomad, "/v1/job/clutter-web-purged-node/allocations")).AsArray())!;
        Assert.Equal("lost stop", $"{alloc["ClientStatus"]} {alloc["DesiredStatus"]}");
        Assert.Null(await nomad.Nodes.FindOrNullAsync((string)alloc["NodeID"]!));
        Assert.Empty((await ReadAsync(nomad, "/_emulator/history"))["Changes"]!.AsArray());
    }

    [Fact]
    public async Task Like_GivesAllButForeignNodes_ItsClassDatacenterAndMetadata()
    {
        await using var nomad = await ArrangeAsync();
        var model = await nomad.Nodes.AddAsync(
            node => node.Named("model").InPool("web").InDatacenter("east").WithClass("large").WithMeta("team", "shop"));

        var clutter = await nomad.Pools.AddClutterLikeAsync("web", model.ID.ToUpperInvariant());

        Assert.Equal(11, clutter.Nodes.Count);
        foreach (var added in clutter.Nodes)
        {
            var node = await ReadAsync(nomad, $"/v1/node/{added.ID}");
            Assert.Equal(
                added.Kind == ClutterKinds.Foreign ? "//dc1" : "large/shop/east",
                $"{node["NodeClass"]}/{node["Meta"]!["team"]}/{node["Datacenter"]}");
        }

        Assert.Equal("model", clutter.Nodes.Single(node => node.Kind == ClutterKinds.SameName).Name);
        await nomad.History.ShouldHaveBeenUnavailableAtMostAsync(0);
    }

    [Theory]
    [InlineData("idle", "The node with this name has the ID")]
    [InlineData("11111111-1111-1111-1111-111111111111", "Use the whole ID")]
    public async Task UnknownLike_ChangesNothing(string like, string advice)
    {
        await using var nomad = await ArrangeAsync();

        var error = await Assert.ThrowsAsync<NomadControlException>(() => nomad.Pools.AddClutterLikeAsync("web", like));

        Assert.Contains(advice, error.Message, StringComparison.Ordinal);
        Assert.Equal(3, (await nomad.Nodes.ListAsync()).Count);
    }

    [Theory]
    [InlineData("1.6")]
    [InlineData("2.0")]
    public async Task Jobs_CanBeSentAgain_AndStayAsTheyAre(string version)
    {
        await using var nomad = await ArrangeAsync(version);
        using var http = nomad.CreateClient();
        var clutter = await nomad.Pools.AddClutterAsync("web", ["default", .. NamedKinds]);

        Assert.Equal(7, clutter.Jobs.Count);
        foreach (var job in clutter.Jobs)
        {
            var (path, query) = ($"/v1/job/{job.ID}", $"?namespace={job.Namespace}");
            var body = new JsonObject { ["Job"] = await ReadAsync(nomad, path + query) };
            using var plan = await http.PutAsJsonAsync($"{path}/plan{query}", body);
            using var registration = await http.PutAsJsonAsync(path + query, body);

            Assert.True(plan.IsSuccessStatusCode, await plan.Content.ReadAsStringAsync());
            Assert.True(registration.IsSuccessStatusCode, await registration.Content.ReadAsStringAsync());
            Assert.Equal((job.Kind, 0), (job.Kind, (int)(await ReadAsync(nomad, path + query))["Version"]!));
        }

        await nomad.Clock.AdvanceAsync(Minute);
        await ShouldBeCalmAsync(nomad);
    }

    [Fact]
    public async Task JobWithoutTheMark_NeedsTheLeastSizes()
    {
        await using var nomad = await ArrangeAsync();
        using var http = nomad.CreateClient();
        await nomad.Pools.AddClutterAsync("web", [ClutterKinds.SystemJob]);
        var job = await ReadAsync(nomad, "/v1/job/clutter-web-system-job");
        job["Meta"] = null;

        using var response = await http.PutAsJsonAsync("/v1/jobs", new JsonObject { ["Job"] = job });

        Assert.Contains("minimum CPU value is 1", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    private static async Task<NomadServer> ArrangeAsync(string version = "2.0", int cpu = 1000, int disk = 100_000)
    {
        var nomad = await NomadServer.StartAsync(o =>
            (o.Clock, o.SimulationSeed, o.NomadVersion) = (ClockMode.Manual, 1, version));
        await AddAsync("a");
        await AddAsync("b");
        await nomad.Jobs.RunAsync("web", 4, job => job.InPool("web").WithResources(cpu, 64));
        await AddAsync("idle");
        return nomad;

        Task<NomadNode> AddAsync(string name) =>
            nomad.Nodes.AddAsync(node => node.Named(name).InPool("web").WithResources(2000, 4096, disk));
    }

    private static async Task ShouldBeCalmAsync(NomadServer nomad)
    {
        await nomad.History.ShouldHaveDrainedAtMostAsync(0);
        await nomad.History.ShouldHaveBeenUnavailableAtMostAsync(0);
        await nomad.History.ShouldHaveBeenAvailableAtLeastAsync(3);
        await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.History.ShouldHaveBeenAvailableAtLeastAsync(4));
        await nomad.History.ShouldHaveRunAtLeastAsync("web", 4);
        await nomad.Warnings.ShouldBeEmptyAsync(hints: true);
        Assert.Empty((await ReadAsync(nomad, "/v1/evaluations?status=blocked")).AsArray());
    }

    private static async Task<string> IdOfAsync(NomadServer nomad, string name) =>
        (await nomad.Nodes.ListAsync()).Single(node => node.Name == name).ID;

    private static async Task<IEnumerable<string>> RunningAsync(NomadServer nomad, string id) => (await nomad.Allocations.OnNodeAsync(id))
        .Where(alloc => alloc.ClientStatus == "running")
        .Select(alloc => alloc.JobID)
        .Order(StringComparer.Ordinal);

    private static async Task<JsonNode> ReadAsync(NomadServer nomad, string path)
    {
        using var http = nomad.CreateClient();
        return (await http.GetFromJsonAsync<JsonNode>(path))!;
    }

    private static async Task SendAsync(NomadServer nomad, string id, string call, object? body = null)
    {
        using var http = nomad.CreateClient();
        using var response = await http.PutAsJsonAsync($"/v1/node/{id}/{call}", body);
        response.EnsureSuccessStatusCode();
    }
}
