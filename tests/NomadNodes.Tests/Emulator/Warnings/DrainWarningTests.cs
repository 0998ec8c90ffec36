using System.Text.Json;

namespace NomadNodes.Tests.Emulator;

public sealed class DrainWarningTests : WarningTest
{
    private const long Minute = 60_000_000_000;

    [Fact]
    public async Task DeadlineThatStopsAService_IsAForcedDrain()
    {
        await RunAsync("service", count: 6, canMove: false);
        await DrainAsync(Minute);
        await AdvanceAsync("59s");
        Assert.Empty(await WarningsAsync());

        await AdvanceAsync("2s");

        var warning = await SingleAsync("forced-drain");
        Assert.Equal($"PUT /v1/node/{Nodes[0]}/drain", warning.Request);
        Assert.Contains("reached its deadline of 1m0s, which stopped 1 allocation(s) of web", warning.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("service", true, Minute)]
    [InlineData("service", false, -1)]
    [InlineData("batch", false, Minute)]
    [InlineData("system", false, Minute)]
    public async Task DrainThatEndsAsAsked_AndItsPurge_HaveNoWarning(string type, bool canMove, long deadline)
    {
        await RunAsync(type, count: type == "system" ? 1 : 6, canMove);

        await DrainAsync(deadline);
        await AdvanceAsync("2m");
        await Server.SendOkAsync("PUT", $"/v1/node/{Nodes[0]}/purge");

        Assert.Empty(await WarningsAsync());
    }

    [Fact]
    public async Task DrainThatWasCanceled_HasNoWarning()
    {
        await RunAsync("service", count: 6, canMove: false);
        await DrainAsync(Minute);
        await AdvanceAsync("10s");

        await Server.SendOkAsync("PUT", $"/v1/node/{Nodes[0]}/drain", "{}");
        await AdvanceAsync("2m");

        Assert.Empty(await WarningsAsync());
    }

    [Fact]
    public async Task DrainOfARestoredSnapshot_IsStillTheClients()
    {
        await RunAsync("service", count: 6, canMove: false);
        await DrainAsync(Minute);
        await Server.SendOkAsync("PUT", "/_emulator/snapshots/saved");
        await AdvanceAsync("2m");

        await Server.SendOkAsync("POST", "/_emulator/snapshots/saved/restore");
        await AdvanceAsync("2m");

        Assert.Equal(2, (await SingleAsync("forced-drain")).Count);
    }

    [Fact]
    public async Task Rehearsal_HasNoWarning()
    {
        await RunAsync("service", count: 6, canMove: false);
        await DrainAsync(Minute);

        await Server.SendOkAsync("POST", "/_emulator/rehearse", $$"""{"Filter": "ID == \"{{Nodes[1]}}\""}""");

        Assert.Empty(Server.Cluster.Get<NomadNodes.Emulator.Warnings.WarningLists>().Warnings.Read());
    }

    [Fact]
    public async Task CallsOfTheFixture_HaveNoWarning()
    {
        await RunAsync("service", count: 6, canMove: false);
        Server.Client.DefaultRequestHeaders.Add("X-Emulator-Unseen", "true");

        await DrainAsync(5);
        await AdvanceAsync("2m");
        await Server.SendOkAsync("PUT", $"/v1/node/{Nodes[1]}/purge");
        await Server.SendOkAsync("DELETE", $"/_emulator/node/{Nodes[2]}");

        Assert.Empty(await WarningsAsync());
    }

    [Theory]
    [InlineData("service")]
    [InlineData("batch")]
    public async Task PurgeOfANodeAtWork_IsReported(string type)
    {
        await RunAsync(type, count: 6, canMove: false);

        await Server.SendOkAsync("POST", $"/v1/node/{Nodes[0]}/purge");

        Assert.Contains(
            $"was purged while it ran 2 allocation(s) of web. First request: POST /v1/node/{Nodes[0]}/purge.",
            (await SingleAsync("removed-while-running")).Text,
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task PurgeOfANodeThatIsDown_HasNoWarning()
    {
        await RunAsync("service", count: 6, canMove: false);
        await Server.SendOkAsync("PUT", $"/_emulator/node/{Nodes[0]}/expire");

        await DrainAsync(Minute);
        await Server.SendOkAsync("PUT", $"/v1/node/{Nodes[0]}/purge");

        Assert.Empty(await WarningsAsync());
    }

    [Fact]
    public async Task NodeThatGoesDownDuringItsDrain_IsReported()
    {
        await RunAsync("service", count: 6, canMove: false);
        await DrainAsync(60 * Minute);

        await Server.SendOkAsync("PUT", $"/_emulator/node/{Nodes[0]}/expire");
        await AdvanceAsync("2h");

        var warning = await SingleAsync("removed-while-running");
        Assert.Equal((1, $"PUT /v1/node/{Nodes[0]}/drain"), (warning.Count, warning.Request));
        Assert.Matches("went down during its drain.*terminate with ByService: false", warning.Text);
    }

    [Fact]
    public async Task NodeThatTheTestTerminatesDuringItsDrain_IsNotReported()
    {
        await RunAsync("service", count: 6, canMove: false);
        await DrainAsync(60 * Minute);

        await Server.SendOkAsync("PUT", $"/_emulator/node/{Nodes[0]}/terminate", """{"ByService": false}""");
        await AdvanceAsync("2h");

        Assert.Empty(await WarningsAsync());
    }

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 1)]
    public async Task DisconnectedNode_IsReported_OnlyIfItWasLostDuringItsDrain(bool isLostFirst, int count)
    {
        var task = new { Name = "t", Driver = "docker" };
        var group = new { Name = "g", Disconnect = new { LostAfter = 10 * Minute }, Tasks = new[] { task } };
        var constraint = new { LTarget = "${node.unique.id}", Operand = "=", RTarget = Nodes[0] };
        var job = new { ID = "web", Type = "batch", Constraints = new[] { constraint }, TaskGroups = new[] { group } };
        await Server.SendOkAsync("PUT", "/v1/jobs", JsonSerializer.Serialize(new { Job = job }));
        await AdvanceAsync("1s");
        Func<Task> lose = () => Server.SendOkAsync("PUT", $"/_emulator/node/{Nodes[0]}/expire"), drain = () => DrainAsync(60 * Minute);

        await (isLostFirst ? lose : drain)();
        await AdvanceAsync("1s");
        await (isLostFirst ? drain : lose)();
        await Server.SendOkAsync("PUT", $"/_emulator/node/{Nodes[0]}/status", """{"Status": "down"}""");

        Assert.Equal(count, (await WarningsAsync()).Length);
    }

    [Theory]
    [InlineData(null, "Drain the node, and purge it only when no allocation of a service or batch job")]
    [InlineData(Minute, "Wait until its DrainStrategy is null, and no allocation of a service or batch job")]
    [InlineData(-1L, "A forced or expired drain ends while tasks still stop. Wait until no allocation of a service or batch job")]
    public async Task AdviceAfterAPurge_IsWhatTheClientHasNotDone(long? deadline, string advice)
    {
        await RunAsync("service", count: 6, canMove: false);
        if (deadline is not null)
        {
            await DrainAsync(deadline.Value);
            await AdvanceAsync("1s");
        }

        await Server.SendOkAsync("PUT", $"/v1/node/{Nodes[0]}/purge");

        Assert.Contains(advice, (await SingleAsync("removed-while-running")).Text, StringComparison.Ordinal);
    }

    private async Task RunAsync(string type, int count, bool canMove)
    {
        var job = new
        {
            ID = "web",
            Type = type,
            Constraints = new[] { new { Operand = "distinct_property", LTarget = "${node.unique.id}", RTarget = canMove ? "3" : "2" } },
            TaskGroups = new[] { new { Name = "g", Count = count, Tasks = new[] { new { Name = "t", Driver = "docker" } } } },
        };
        await Server.SendOkAsync("PUT", "/v1/jobs", JsonSerializer.Serialize(new { Job = job }));
        await AdvanceAsync("5s");
    }

    private Task<JsonElement> DrainAsync(long deadline) =>
        Server.SendOkAsync("PUT", $"/v1/node/{Nodes[0]}/drain", JsonSerializer.Serialize(new { DrainSpec = new { Deadline = deadline } }));
}
