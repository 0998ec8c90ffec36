using System.Net;
using NomadNodes.Emulator;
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
    public async Task HistoryThatHasMissedAChange_GivesNoVerdict()
    {
        Server.Cluster.Get<FailedParts>().Notify(Server.Cluster.Get<RunHistory>(), 0, (_, _) => throw new InvalidOperationException());

        var errors = await Server.ErrorsAsync(HttpStatusCode.InternalServerError, "GET", Check + "drained-at-most?count=1");

        Assert.StartsWith("RunHistory has failed", Assert.Single(errors));
        Assert.StartsWith(errors[0], (await Server.SendOkAsync("GET", "/_emulator/explanation")).GetProperty("Text").GetString());
    }
}
