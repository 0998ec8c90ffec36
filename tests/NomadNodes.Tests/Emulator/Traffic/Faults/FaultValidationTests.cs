using System.Net;

namespace NomadNodes.Tests.Emulator;

public sealed class FaultValidationTests : FaultTest
{
    private const string NoDuration = "is not a valid duration. Use 0s to 24h, such as 250ms or 1m30s.";
    private const string PathAdvice = "Use a form such as /v1/node/:id/drain or /v1/node/*.";
    private const string NoEffect = "The rule has no effect. Set at least one of Delay, Jitter, Status, Headers, Drop, Truncate, Index, "
        + "IndexOffset, KnownLeader, LastContact, NoLeader, BytesPerSecond, ResponseDelay, Election, Condition.";
    private const string DropAlone = "Drop: sends no response, so it can be combined only with Delay, Jitter and AfterWrite.";

    [Theory]
    [InlineData("", "The body is empty. Send a rule, a list of rules, or {\"Faults\": […]}.")]
    [InlineData("5", "The body is not a JSON object or list.")]
    [InlineData("""{"Faults": {}}""", "Faults: is not a list.")]
    [InlineData("""{"Faults": [], "Drop": true}""", "Drop: is not a known field. The fields are Faults.")]
    [InlineData("""{"Drop": true, "Dellay": "1s"}""", "Dellay: is not a known field. Did you mean Delay?")]
    [InlineData("""[{"Drop": true, "Dellay": "1s"}]""", "Faults[0].Dellay: is not a known field. Did you mean Delay?")]
    [InlineData("[null]", "Faults[0]: is null. Give it a value or leave it out.")]
    [InlineData("""{"Drop": 1}""", "Drop: has the wrong type or is out of range.")]
    [InlineData("""{"Headers": {"A": null}}""", "Headers.A: is null. Give it a value or leave it out.")]
    [InlineData("{}", NoEffect)]
    [InlineData("""{"Method": "GET", "Drop": false, "NoLeader": false, "Headers": {}}""", NoEffect)]
    [InlineData("""{"Name": "a/b", "Drop": true}""", "Name: 'a/b' is not a valid name. Use up to 100 letters, digits, '-', '_' and '.'.")]
    [InlineData("""{"Name": "", "Drop": true}""", "Name: '' is not a valid name. Use up to 100 letters, digits, '-', '_' and '.'.")]
    [InlineData(
        """{"Method": "G ET", "Drop": true}""",
        "Method: 'G ET' is not a valid HTTP method. Use GET, WATCH, DELETE, or WRITE for PUT and POST. Leave it out for all methods.")]
    [InlineData("""{"Path": "v1/nodes", "Drop": true}""", "Path: 'v1/nodes' is not a valid path. It lacks its first slash. " + PathAdvice)]
    [InlineData(
        """{"Path": "/v1/nodes?index=1", "Drop": true}""", "Path: '/v1/nodes?index=1' is not a valid path. It has a query. " + PathAdvice)]
    [InlineData(
        """{"Path": "/_emulator/*", "Drop": true}""",
        "Path: '/_emulator/*' is not a path of Nomad's API. Faults affect only requests to Nomad's API, such as /v1/nodes.")]
    [InlineData(
        """{"Token": "my token", "Drop": true}""",
        "Token: is not the accessor ID of an ACL token. Use a UUID, not the token's secret.")]
    [InlineData("""{"Probability": 1.1, "Drop": true}""", "Probability: 1.1 is not between 0 and 1.")]
    [InlineData("""{"Skip": -1, "Drop": true}""", "Skip: -1 is negative. Use 0 or more.")]
    [InlineData("""{"Count": 0, "Drop": true}""", "Count: 0 is too small. Use 1 or more.")]
    [InlineData("""{"Delay": "soon"}""", "Delay: 'soon' " + NoDuration)]
    [InlineData("""{"Delay": "-1s"}""", "Delay: '-1s' " + NoDuration)]
    [InlineData("""{"Jitter": "25h"}""", "Jitter: '25h' " + NoDuration)]
    [InlineData("""{"Status": 101}""", "Status: 101 is not between 200 and 599.")]
    [InlineData("""{"Text": "busy", "Delay": "1s"}""", "Text: needs a Status whose responses have a body, such as 503.")]
    [InlineData("""{"Status": 204, "Text": "busy"}""", "Text: needs a Status whose responses have a body, such as 503.")]
    [InlineData("""{"Status": 500, "NoLeader": true}""", "NoLeader: cannot be combined with Status. Leave one of them out.")]
    [InlineData("""{"Index": 1, "IndexOffset": 1}""", "IndexOffset: cannot be combined with Index. Leave one of them out.")]
    [InlineData("""{"Index": -1}""", "Index: has the wrong type or is out of range.")]
    [InlineData("""{"Truncate": -1}""", "Truncate: -1 is negative. Use 0 or more.")]
    [InlineData("""{"LastContact": "5"}""", "LastContact: '5' is not a valid duration. Use 0s or more, such as 5s.")]
    [InlineData("""{"Drop": true, "Truncate": 1}""", DropAlone)]
    [InlineData("""{"Drop": true, "Headers": {"A": "b"}}""", DropAlone)]
    [InlineData("""{"Drop": true, "NoLeader": true}""", DropAlone)]
    [InlineData("""{"Headers": {"A b": "c"}}""", "Headers: 'A b' is not a valid header name.")]
    [InlineData(
        """{"Headers": {"A": "b\r\nC: d"}}""",
        "Headers.A: is not a valid header value. Use one line of up to 8192 printable ASCII characters.")]
    [InlineData(
        """{"Headers": {"A": "ü"}}""",
        "Headers.A: is not a valid header value. Use one line of up to 8192 printable ASCII characters.")]
    [InlineData(
        """{"Headers": {"content-length": "5"}}""",
        "Headers.content-length: cannot be set, because the server frames the body. Use Truncate to cut the body off.")]
    public async Task Rules_AreRejected_IfTheyDoNotFit(string body, string expected)
    {
        await PutAsync("""{"Name": "before", "Drop": true}""");

        foreach (var method in (string[])["PUT", "POST"])
        {
            Assert.Equal([expected], await Server.ErrorsAsync(HttpStatusCode.BadRequest, method, "/_emulator/faults", body));
        }

        Assert.Equal("before", Assert.Single(await RulesAsync()).GetProperty("Name").GetString());
    }

    [Fact]
    public async Task Rules_AreRejected_WithEveryError()
    {
        var errors = await Server.ErrorsAsync(
            HttpStatusCode.BadRequest,
            "PUT",
            "/_emulator/faults",
            """{"Faults": [{"Drop": true}, {"Delay": "x", "Skip": -1}, {"Statuss": 5, "Count": 0, "Drop": true}]}""");

        Assert.Equal(
            [
                "Faults[1].Skip: -1 is negative. Use 0 or more.",
                "Faults[1].Delay: 'x' " + NoDuration,
                "Faults[2].Statuss: is not a known field. Did you mean Status?",
                "Faults[2].Count: 0 is too small. Use 1 or more.",
            ],
            errors);
    }

    [Fact]
    public async Task Rules_AreRejected_IfANameIsThereTwice()
    {
        await PutAsync("""{"Name": "a", "Drop": true}""");

        Assert.Equal(
            ["Name: 'a' is the name of another rule."],
            await Server.ErrorsAsync(HttpStatusCode.BadRequest, "POST", "/_emulator/faults", """{"Name": "a", "Drop": true}"""));
    }

    [Fact]
    public async Task Rules_AreRejected_IfThereAreTooMany()
    {
        var many = string.Join(',', Enumerable.Repeat("""{"Drop": true}""", 101));

        Assert.Equal(
            ["There are too many rules. The limit is 100."],
            await Server.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", "/_emulator/faults", $"[{many}]"));
    }
}
