using System.Net;
using NomadNodes.Emulator.History;
using NomadNodes.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>The calls themselves. The tests of the fixture's HistoryHandle cover the rules.</summary>
public sealed class HistoryCheckTests : ServerTest
{
    private const string Check = "/_emulator/history/check/";

    [Theory]
    [InlineData("drained-at-most", "count: is missing. Add it, as in count=1.")]
    [InlineData("drained-at-most?count=-1", "count: '-1' is not a whole number")]
    [InlineData("drained-at-most?count=1&pool=a&datacenter=b", "datacenter: cannot be combined with pool.")]
    [InlineData("drained-at-most?count=1&pol=a", "pol: is not a known parameter. Did you mean pool?")]
    [InlineData("run-at-least?count=1", "job: is missing.")]
    [InlineData("run-at-least?count=1&job=", "job: is empty.")]
    [InlineData("below-at-most?job=web", "time: is missing.")]
    [InlineData("below-at-most?job=web&time=60", "time: '60' is not a valid duration.")]
    [InlineData("below-at-most?job=web&time=6%0A0", @"time: '6\n0' is not a valid duration.")]
    [InlineData("drained-before-removal?id=a", "id: is not a known parameter.")]
    [InlineData("drained-without-force?node=a&node=b", "node: occurs 2 times.")]
    [InlineData("in-order?node=a&changes=down,purged", "changes: 'purged' is not a change of a node.")]
    [InlineData("in-order?changes=down", "node: is missing.")]
    public async Task WrongParameter_IsRejected(string call, string error) =>
        Assert.StartsWith(error, Assert.Single(await Server.ErrorsAsync(HttpStatusCode.BadRequest, "GET", Check + call)));

    [Fact]
    public async Task Check_ReturnsTheIndex_OrTheLinesThatExplainItsFailure()
    {
        await Server.SendOkAsync("PUT", "/_emulator/clock", """{"Mode": "manual"}""");
        await Server.RegisterAsync();
        await Server.SendOkAsync("PUT", $"/v1/node/{TestServer.NodeId}/drain", """{"DrainSpec": {"Deadline": 0}}""");

        var passed = await Server.SendOkAsync("GET", Check + "drained-at-most?count=1");
        var failed = await Server.ErrorsAsync(HttpStatusCode.ExpectationFailed, "GET", Check + "drained-at-most?count=0");

        Assert.Equal(Server.Index, passed.GetProperty("Index").GetUInt64());
        Assert.StartsWith("Expected at most 0 node(s) to drain at a time, but 1 drained", failed[0]);
        Assert.EndsWith($"node web: drain-started, by request 1: PUT /v1/node/{TestServer.NodeId}/drain", failed[1]);
    }

    [Fact]
    public async Task EqualPeaks_AreReportedAsTheFirst()
    {
        await Server.SendOkAsync("PUT", "/_emulator/clock", """{"Mode": "manual"}""");
        foreach (var node in (string[])[TestServer.NodeId, TestServer.OtherId])
        {
            await ManualCluster.AddNodeAsync(Server, node);
            await Server.SendOkAsync("PUT", $"/v1/node/{node}/drain", """{"DrainSpec": {"Deadline": 0}}""");
            await ManualCluster.AdvanceAsync(Server, "1m");
        }

        var peak = (await Server.SendOkAsync("GET", "/_emulator/history")).GetProperty("Peaks")[0];

        Assert.Equal(TestServer.NodeId, Assert.Single(peak.GetProperty("Drains").EnumerateArray()).GetProperty("ID").GetString());
    }

    [Theory]
    [InlineData("drained-at-most?count=0")]
    [InlineData("drained-at-most?count=1&pool=a%0A%1B[2J")]
    [InlineData("run-at-least?count=1&job=a%0A%1B[2J")]
    [InlineData("below-at-most?time=1m&job=web&group=a%0A%1B[2J")]
    [InlineData("drained-before-removal?node=a%0A%1B[2J")]
    [InlineData("drained-without-force?node=a%0A%1B[2J")]
    [InlineData($"in-order?node={TestServer.NodeId}&changes=removed")]
    public async Task Failure_EscapesTheTextOfUsers(string call)
    {
        await Server.SendOkAsync("PUT", "/_emulator/clock", """{"Mode": "manual"}""");
        await Server.SendOkAsync("PUT", "/_emulator/nodes", $$"""{"ID": "{{TestServer.NodeId}}", "Name": "a\n\u001b[2J"}""");
        await Server.SendOkAsync("PUT", $"/v1/node/{TestServer.NodeId}/drain", """{"DrainSpec": {"Deadline": 0}}""");

        var text = string.Concat(await Server.ErrorsAsync(HttpStatusCode.ExpectationFailed, "GET", Check + call));

        Assert.Contains(@"a\n\u001b[2J", text, StringComparison.Ordinal);
        Assert.DoesNotContain(text, char.IsControl);
    }

    [Theory]
    [InlineData("below-at-most?job=web&time=1m", 0, HttpStatusCode.OK)]
    [InlineData("run-at-least?job=web&count=1", 0, HttpStatusCode.OK)]
    [InlineData("below-at-most?job=web&time=1m&group=idle", 0, HttpStatusCode.ExpectationFailed)]
    [InlineData("below-at-most?job=web&time=1m", 1, HttpStatusCode.ExpectationFailed)]
    public async Task GroupWithoutACount_IsLeftOut_IfItNeverHadOne_AndAnotherIsJudged(string call, int firstCount, HttpStatusCode expected)
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", """{"Seed": "empty", "Simulation": "auto"}""");
        await Server.SendOkAsync("PUT", "/_emulator/clock", """{"Mode": "manual"}""");
        await Server.SendOkAsync("POST", "/_emulator/nodes/scale", """{"Count": 1}""");
        foreach (var count in new[] { firstCount, 0 })
        {
            var job =
                $$"""
                {"Job": {"ID": "web", "TaskGroups": [
                  {"Name": "busy", "Count": 1, "Tasks": [{"Name": "t", "Driver": "docker"}]},
                  {"Name": "idle", "Count": {{count}}, "Tasks": [{"Name": "t", "Driver": "missing"}]}]} }
                """;
            await Server.SendOkAsync("PUT", "/v1/jobs", job);
            await Server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "1m"}""");
        }

        Assert.Equal(expected, (await Server.SendAsync("GET", Check + call)).Status);
    }

    [Fact]
    public async Task HistoryThatHasMissedAChange_GivesNoVerdict()
    {
        Server.Cluster.Get<FailedParts>().Notify(Server.Cluster.Get<RunHistory>(), 0, (_, _) => throw new InvalidOperationException());

        var errors = await Server.ErrorsAsync(HttpStatusCode.InternalServerError, "GET", Check + "drained-at-most?count=1");

        Assert.StartsWith("RunHistory has failed", Assert.Single(errors));
        Assert.StartsWith(errors[0], (await Server.SendOkAsync("GET", "/_emulator/explanation")).GetProperty("Text").GetString());
    }
}
