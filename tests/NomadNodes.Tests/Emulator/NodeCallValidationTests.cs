using System.Net;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>Calls about a node that change nothing.</summary>
public sealed class NodeCallValidationTests(TestServer server) : IClassFixture<TestServer>
{
    private const string Empty = "is not a known field. Send an empty object or no body.";
    private const string NoList = "The body is not a list of events. Send [{\"Message\": \"…\", \"Subsystem\": \"Driver\"}].";
    private const string Statuses = "is not one of initializing, ready, down, disconnected.";
    private const string Wrong = "has the wrong type or is out of range.";

    public static TheoryData<string, string?, string[]> Bodies() => new()
    {
        { "status", null, ["Status: is missing. Use one of initializing, ready, down, disconnected."] },
        { "status", """{"Status": null}""", ["Status: is missing. Use one of initializing, ready, down, disconnected."] },
        { "status", """{"Status": "redy"}""", [$"Status: 'redy' {Statuses} Did you mean ready?"] },
        { "status", """{"Status": 1}""", [$"Status: {Wrong}"] },
        { "status", """{"State": "ready"}""", ["State: is not a known field. Did you mean Status?"] },
        { "status", """["ready"]""", ["The body is not a JSON object."] },
        { "events", null, [NoList] },
        { "events", "[]", [NoList] },
        { "events", "{}", [NoList] },
        { "events", """[{"Message": "a"}, {"Subsystem": "Driver"}]""", ["[1].Message: is empty. Give it a value."] },
        { "events", """[null, {"Message": 7}]""", ["[0]: is null. Give it a value or leave it out.", $"[1].Message: {Wrong}"] },
        { "events", """[{"Message": "a", "Timestamp": 5}]""", [$"[0].Timestamp: {Wrong}"] },
        { "events", """[{"Message": "a", "Details": {"b": 1}}]""", [$"[0].Details: {Wrong}"] },
        { "heartbeat", """{"Status": "ready"}""", [$"Status: {Empty}"] },
        { "heartbeat", "[]", ["The body is not a JSON object."] },
        { "expire", """{"Now": true}""", [$"Now: {Empty}"] },
        { "silence", null, ["Silent: is missing. Use true or false."] },
        { "silence", """{"Silent": null}""", ["Silent: is missing. Use true or false."] },
        { "silence", """{"Silent": "yes"}""", [$"Silent: {Wrong}"] },
        { "silence", """{"Reachable": true, "Silent": true}""", ["Reachable: is not a known field. The fields are Silent."] },
        { "reachable", "{}", ["Reachable: is missing. Use true or false."] },
        { "reachable", """{"Reachable": 0}""", [$"Reachable: {Wrong}"] },
    };

    public static TheoryData<string, string, string?> Calls() => new()
    {
        { "GET", "", null },
        { "DELETE", "", null },
        { "PUT", "/status", """{"Status": "ready"}""" },
        { "PUT", "/events", """[{"Message": "a"}]""" },
        { "PUT", "/heartbeat", null },
        { "PUT", "/expire", null },
        { "PUT", "/silence", """{"Silent": true}""" },
        { "PUT", "/reachable", """{"Reachable": true}""" },
    };

    [Theory]
    [MemberData(nameof(Bodies))]
    public async Task Call_SaysAllThatIsWrong(string call, string? body, string[] errors) =>
        Assert.Equal(
            errors,
            await server.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", $"/_emulator/node/{TestServer.NodeId}/{call}", body));

    [Theory]
    [MemberData(nameof(Calls))]
    public async Task Call_Is404_IfThereIsNoSuchNode(string method, string call, string? body) =>
        Assert.Equal(
            ["node not found"],
            await server.ErrorsAsync(HttpStatusCode.NotFound, method, $"/_emulator/node/{TestServer.NodeId}{call}", body));

    [Theory]
    [MemberData(nameof(Calls))]
    public async Task Call_IsRejected_IfTheIdIsNotAFullOne(string method, string call, string? body) =>
        Assert.Equal(
            ["'5eed0001' is not a full node ID. Use all 36 characters, as in f7476465-4d6e-c0de-26d0-e383c49be941."],
            await server.ErrorsAsync(HttpStatusCode.BadRequest, method, $"/_emulator/node/5eed0001{call}", body));

    [Theory]
    [InlineData("POST", "/_emulator", "GET")]
    [InlineData("DELETE", "/_emulator/health", "GET")]
    [InlineData("GET", "/_emulator/reset", "POST")]
    [InlineData("POST", "/_emulator/nodes", "PUT")]
    [InlineData("POST", "/_emulator/state", "GET, PUT")]
    [InlineData("GET", "/_emulator/node/x/status", "PUT")]
    [InlineData("PUT", "/_emulator/node/x", "DELETE, GET")]
    [InlineData("TRACE", "/_emulator/reset", "POST")]
    public async Task WrongMethod_Is405_AndSaysTheRightOnes(string method, string path, string allowed)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), path);
        using var response = await server.Client.SendAsync(request);

        Assert.Equal(HttpStatusCode.MethodNotAllowed, response.StatusCode);
        Assert.Equal(allowed, string.Join(", ", response.Content.Headers.Allow.Order()));
        Assert.Contains($"not {method}.", await response.Content.ReadAsStringAsync());
    }

    [Theory]
    [InlineData("/_emulator/nope")]
    [InlineData("/_emulator/node/")]
    [InlineData("/_emulator/node/x/nope")]
    [InlineData("/_emulator/reset/now")]
    [InlineData("/_emulator/history/check")]
    [InlineData("/_emulator/history/check/nope")]
    public async Task UnknownPath_Is404_AndSaysSo(string path) =>
        Assert.Equal(
            ["The control API does not have this endpoint. /swagger lists all endpoints."],
            await server.ErrorsAsync(HttpStatusCode.NotFound, "GET", path));

    [Theory]
    [InlineData("drained-at-mots?count=1", "drained-at-most")]
    [InlineData("in_order/", "in-order")]
    public async Task MisspelledHistoryRule_GetsASuggestion(string rule, string suggestion) =>
        Assert.Equal(
            [$"The control API does not have this endpoint. /swagger lists all endpoints. Did you mean {suggestion}?"],
            await server.ErrorsAsync(HttpStatusCode.NotFound, "GET", $"/_emulator/history/check/{rule}"));
}
