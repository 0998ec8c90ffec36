using NomadNodes.Tests.Documents.Guides;
using static NomadNodes.Testing.Tests.BusyPoolTests;

namespace NomadNodes.Testing.Tests;

/// <summary>Runs the .NET test of docs/busy-pool.md with further bugs, and with the changes that the page describes.</summary>
[Trait("Level", "Release")]
public sealed class BusyPoolVariantTests
{
    private const string Test = "BusyPoolTests.cs";
    private const string Purge = """await SendAsync($"{path}/purge", new { }, stop);""";
    private const string MakeEligible = """await SendAsync($"{path}/eligibility", new { Eligibility = "eligible" }, stop);""";

    private const string WaitUntilDown = """
        await WaitForAsync(path, state => (string?)state["Status"] is "down" or "disconnected", stop);
        """;

    private const string WaitForKernel = """
        await WaitForAsync(path, state => (string?)state["Attributes"]!["kernel.version"] == "6.12", stop);
        """;

    private const string MakeEligibleLater = $$"""
        async Task MakeEligibleLaterAsync() { await Task.Delay(TimeSpan.FromMinutes(1), time, stop); {{MakeEligible}} }
        _ = MakeEligibleLaterAsync();
        """;

    private const string CancelAllDrains = """
        foreach (var other in (await ListNodesAsync(stop)).Where(other => (bool)other["Drain"]!))
        {
            await SendAsync($"/v1/node/{other["ID"]}/drain", new { MarkEligible = true }, stop);
        }
        """;

    [Theory]
    [InlineData("deadline.TotalNanoseconds", "deadline.Ticks", "but found 1: forced-drain")]
    [InlineData("\"old\", \"ready\", \"eligible\"", "\"old\", _, \"eligible\"", "Collections differ … Actual: … -c1a7-")]
    [InlineData("var path =", CancelAllDrains + "var path =", "Assert.Equal() Failure … Expected: 2 Actual: 0")]
    [InlineData(Purge, "if ((string?)node[\"Name\"] == \"old-0\") " + Purge, "there is no removed after drain-completed")]
    public Task Test_FindsAFurtherBug(string correct, string wrong, string failure) =>
        GuideTests.FollowAsync(RunOf("correct").With(Service, correct, wrong) with { Failure = failure });

    [Fact]
    public Task FirstFaultRule_FindsAnIgnoredError() => ShouldFailOnlyWithAsync(
        """await nomad.Faults.AddAsync(new() { Path = "/v1/node/*/drain", Count = 1, Status = 500 });""",
        "there is no drain-completed",
        RunOf("correct")
            .With(Service, "SendAsync($\"{path}/drain\"", "nomad.PostAsJsonAsync($\"{path}/drain\"")
            .With(Service, "[\"LastDrain\"]!", "[\"LastDrain\"]?"));

    /// <summary>After an error, this service drains the next node first, as if the request had had no effect.</summary>
    [Fact]
    public Task SecondFaultRule_FindsAForgottenDrain() => ShouldFailOnlyWithAsync(
        ", AfterWrite = true",
        "Expected at most 1 node(s) to drain at a time",
        RunOf("correct")
            .With(Service, "foreach (var node in (await", "var queue = new Queue<JsonNode>((await")
            .With(Service, "OrderByDescending(IsBegun))", "OrderByDescending(IsBegun)); while (queue.TryDequeue(out var node))")
            .With(Service, "await SendAsync($\"{path}/drain\"", "var response = await nomad.PostAsJsonAsync($\"{path}/drain\"")
            .With(Service, "} }, stop);", "} }, stop); if (!response.IsSuccessStatusCode) { queue.Enqueue(node); continue; }"));

    [Fact]
    public Task ThirdFaultRule_FindsAnErrorThatCountsAsAnEmptyList() => ShouldFailOnlyWithAsync(
        """await nomad.Faults.AddAsync(new() { Path = "/v1/node/*/allocations", Count = 1, Condition = outage });""",
        "but found 1: ended-while-stopping",
        RunOf("correct").With(Service, "catch (HttpRequestException)", """
            catch (HttpRequestException) when (path.EndsWith("/allocations")) { return (new JsonArray(), null); }
            catch (HttpRequestException)
            """));

    [Fact]
    public Task Test_PassesAServiceThatNeverMeetsAFaultRule() => GuideTests.FollowAsync(RunOf("correct")
        .With(Service, "{path}/allocations", """/v1/allocations?filter=NodeID==\"{node["ID"]}\"&namespace=*""")
        .With(Service, "[\"Job\"]![\"Type\"]", "[\"JobType\"]"));

    /// <summary>Follows the row "counts other people's nodes against a limit", with a service that has no limit to raise.</summary>
    [Fact]
    public async Task ServiceThatWaitsForEveryDrain_Passes_OnlyWithoutTheDrainsOfTheClutter()
    {
        const string WaitForOtherDrains = """
            while ((await ListNodesAsync(stop)).Any(other => (bool)other["Drain"]!)) await Task.Delay(Pause, time, stop);
            """;
        var run = RunOf("correct").With(Service, "var spec =", WaitForOtherDrains + "var spec =");

        await GuideTests.FollowAsync(run with { Failure = "there is no drain-completed" });
        await GuideTests.FollowAsync(run
            .With(Test, "old[0].ID)", "old[0].ID, ClutterKinds.All.Except([ClutterKinds.Draining]))")
            .With(Test, "Assert.Equal(2, (await nomad.Nodes.ListAsync()).Count(n => n.Drain));", ""));
    }

    /// <summary>Follows the row "reboots its machines" of the page.</summary>
    [Theory]
    [InlineData(WaitForKernel + MakeEligible, null)]
    [InlineData(WaitForKernel, "there is no eligible after ready")]
    [InlineData(MakeEligible + WaitForKernel, "there is no eligible after ready")]
    public Task TestForReboots_PassesOnlyTheCorrectService(string afterReboot, string? failure) =>
        GuideTests.FollowAsync(WithReboots(RunOf("correct"), afterReboot, unavailable: 1) with { Failure = failure });

    /// <summary>Follows that row, and the row "chooses nodes by something other than a class".</summary>
    [Theory]
    [InlineData(WaitForKernel + MakeEligible, 2, null)]
    [InlineData(WaitForKernel + MakeEligible, 1, "Expected at most 1 node(s) … to be unavailable")]
    [InlineData(WaitForKernel + MakeEligibleLater, 2, "Expected at most 2 node(s) … to be unavailable")]
    public Task TestForRebootsByAnAttribute_CountsTheDownNode(string afterReboot, int unavailable, string? failure) =>
        GuideTests.FollowAsync(WithReboots(ByAnAttribute(isDownNodeOlder: true), afterReboot, unavailable) with { Failure = failure });

    /// <summary>Follows the rows "reboots its machines" and "keeps a machine's ID in the node's metadata".</summary>
    [Theory]
    [InlineData(WaitForKernel + MakeEligible, null)]
    [InlineData(WaitForKernel + MakeEligibleLater, "Expected at most 1 node(s) … to be unavailable")]
    public Task TestForRebootsWithMachineIds_PassesOnlyTheCorrectService(string afterReboot, string? failure) =>
        GuideTests.FollowAsync(WithReboots(WithMachineIds(RunOf("correct")), afterReboot, unavailable: 1) with { Failure = failure });

    /// <summary>Also adds the <c>down</c> node. A check of all pools counts the ineligible node of the other pool, too.</summary>
    [Fact]
    public async Task TestForRebootsWithMachineIds_Passes_OnlyIfItChecksOnePool()
    {
        var run = WithReboots(WithMachineIds(ByAnAttribute(isDownNodeOlder: true)), WaitForKernel + MakeEligible, unavailable: 2);

        await GuideTests.FollowAsync(run);
        await GuideTests.FollowAsync(run.With(Test, ", pool: \"default\"", "") with { Failure = "at most 2 node(s) to be unavailable" });
    }

    [Theory]
    [InlineData(true, "there is no drain-completed")]
    [InlineData(false, null)]
    public Task DownNode_FindsTheUseOfTheOldestRecord_OnlyIfItIsOlder(bool isDownNodeOlder, string? failure)
    {
        const string OldestOfEachMachine = """
            return [.. nodes.OrderBy(node => (long)node["CreateIndex"]!)
                .DistinctBy(node => (string?)(node["Attributes"]?["machine"] ?? node["ID"]))];
            """;
        var run = ByAnAttribute(isDownNodeOlder).With(Service, "return nodes;", OldestOfEachMachine);

        return GuideTests.FollowAsync(run with { Failure = failure });
    }

    /// <summary>A whole sweep takes minutes, so this one has a single run.</summary>
    [Fact]
    public Task Test_CanBeSwept()
    {
        var run = GuideTests.InSweep(RunOf("correct"), Test, """
            o.Only = "WRITE /v1/node/:id/drain#2:crash-after";
            """);

        return GuideTests.FollowAsync(run
            .With(Test, "FromSeconds(75)", "FromSeconds(135)")
            // The sweep would also inject its failures into the test's own requests, unless these are hidden.
            .With(Test, "var service = new", "await nomad.Requests.ShouldHaveAsync(\"WRITE\", \"/v1/*\", count: 0); var service = new")
            .With(Test, "var service = new", "run.StartService(stop => new")
            .With(Test, ".RunAsync();", ".RunAsync(stop));")
            .With(Test, "RunForAsync(service,", "RunForAsync(run.Service,"));
    }

    private static async Task ShouldFailOnlyWithAsync(string partOfTest, string failure, GuideRun run)
    {
        await GuideTests.FollowAsync(run with { Failure = failure });
        await GuideTests.FollowAsync(run.With(Test, partOfTest, ""));
    }

    private static GuideRun WithReboots(GuideRun run, string afterReboot, int unavailable)
    {
        const string Reboot = """
            RebootAsync(id, byService: true, joinAfter: TimeSpan.FromMinutes(2),
                extraAttributes: new Dictionary<string, string> { ["kernel.version"] = "6.12" })
            """;
        return run
            .With(Test, "TerminateAsync(id, byService: true)", Reboot)
            .With(Test, "\"removed\"", "\"ready\", \"eligible\"")
            .With(Test, "ShouldHaveDrainedBeforeRemovalAsync()", $"ShouldHaveBeenUnavailableAtMostAsync({unavailable}, pool: \"default\")")
            .With(Service, WaitUntilDown, "")
            .With(Service, Purge, afterReboot);
    }

    /// <summary>The service passes the ID from the node's metadata to its cloud.</summary>
    private static GuideRun WithMachineIds(GuideRun run)
    {
        const string AddClutter = """
            var like = await nomad.Nodes.AddAsync(n => n.InPool("other").WithClass("old").Ineligible().WithMeta("machine", "other"));
            await nomad.Pools.AddClutterLikeAsync("default", like.ID);
            """;
        const string MachineOfNode = """(string)(await SendAsync(path, null, stop)).Result!["Meta"]!["machine"]!""";
        return run
            .With(Test, """Named($"old-{i}")""", """Named($"old-{i}").WithMeta("machine", $"m{i}")""")
            .With(Test, """await nomad.Pools.AddClutterLikeAsync("default", old[0].ID);""", AddClutter)
            .With(Test, "Provider, TerminateAsync,", """Provider, id => TerminateAsync(old.Single(n => n.Meta!["machine"] == id).ID),""")
            .With(Service, """terminate((string)node["ID"]!)""", $"terminate({MachineOfNode})");
    }

    /// <summary>The correct service chooses its nodes by their kernel, which only the read of each node shows.</summary>
    private static GuideRun ByAnAttribute(bool isDownNodeOlder)
    {
        const string AddDownNode = """
            await nomad.Nodes.AddAsync(n => n.WithId("00000000-0000-0000-0000-000000000001").WithStatus("down")
                .WithExtraAttribute("kernel.version", "5.10").WithExtraAttribute("machine", "m0"));
            """;
        const string ReadEachNode = """
            foreach (var stub in page!.AsArray()) nodes.Add((await SendAsync($"/v1/node/{stub!["ID"]}", null, stop)).Result!);
            """;
        var afterDownNode = isDownNodeOlder ? "var old =" : "var spreads =";
        return RunOf("correct")
            .With(Test, "WithClass(\"old\")", """WithExtraAttribute("kernel.version", "5.10").WithExtraAttribute("machine", $"m{i}")""")
            .With(Test, afterDownNode, AddDownNode + afterDownNode)
            .With(Service, "nodes.AddRange(page!.AsArray()!);", ReadEachNode)
            .With(Service, "node[\"NodeClass\"]", "node[\"Attributes\"]?[\"kernel.version\"]")
            .With(Service, "is (\"old\",", "is (\"5.10\",");
    }
}
