using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using NomadNodes.Tests.OpenApi;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>A control call does not ignore a parameter in its query.</summary>
public sealed partial class MisplacedParameterTests : ServerTest
{
    private const string FromClients = "namespace=default&region=global&pretty&stale&index=1&wait=1s";

    // These endpoints accept only the region of what clients add.
    private static readonly string[] Strict =
    [
        "GET /history/check/", "GET /requests", "DELETE /requests", "POST /requests", "GET /warnings/check", "GET /explanation",
        "GET /sweep/crash",
    ];

    /// <summary>Gets each control endpoint of the API document, as in "PUT /node/{id}/reboot".</summary>
    public static TheoryData<string> Endpoints =>
    [
        .. from path in CheckedInDocument.Root.GetProperty("paths").EnumerateObject()
           where path.Name.StartsWith("/_emulator", StringComparison.Ordinal)
           from operation in path.Value.EnumerateObject()
           select $"{operation.Name.ToUpperInvariant()} {path.Name["/_emulator".Length..]}",
    ];

    [Theory]
    [MemberData(nameof(Endpoints))]
    public async Task Endpoint_RejectsEachOtherParameter_ExceptThoseOfClients(string endpoint)
    {
        var operation = OperationOf(endpoint);
        foreach (var field in FieldsOf(operation))
        {
            foreach (var name in SpellingsOf(field))
            {
                Assert.Equal(
                    [$$"""{{name}}: is a field of the body, not a parameter. Send it in a JSON body, as in {"{{field}}": …}."""],
                    await ErrorsAsync(endpoint, $"{name}=1"));
            }
        }

        var parameters = ParametersOf(operation).ToList();
        var known = parameters.Count == 0 ? "This call has no parameters." : $"The parameters are {string.Join(", ", parameters)}.";
        Assert.Equal([$"unrelated: is not a known parameter. {known}"], await ErrorsAsync(endpoint, "unrelated=1"));
        foreach (var parameter in parameters)
        {
            var name = parameter + "x";
            Assert.Equal(
                [$"{name}: is not a known parameter. Did you mean {parameter}? {known}"], await ErrorsAsync(endpoint, $"{name}=1"));
        }

        // The feed never ends.
        if (endpoint is not "GET /feed")
        {
            var isStrict = Strict.Any(start => endpoint.StartsWith(start, StringComparison.Ordinal));
            var others = isStrict ? "region=global" : FromClients;
            var own = parameters.Contains("timeout") ? "timeout=0s" : "";

            // A body that is not valid keeps the call from waiting and from changing anything.
            var (method, path) = RequestOf(endpoint);
            var body = method is "GET" ? null : "[";
            var plain = await Server.SendAsync(method, $"{path}?{own}", body);
            var withOthers = await Server.SendAsync(method, $"{path}?{others}&{own}", body);
            Assert.Equal(plain.Status, withOthers.Status);
            Assert.True(plain.Status is not HttpStatusCode.BadRequest || plain.Text == withOthers.Text, withOthers.Text);
        }
    }

    [Theory]
    [InlineData("GET /requests/check", "count=0", HttpStatusCode.OK)]
    [InlineData("GET /requests/check", "count=1", HttpStatusCode.ExpectationFailed)]
    [InlineData("GET /requests/check", "namespace=reports", HttpStatusCode.BadRequest)]
    [InlineData("GET /warnings/check", "", HttpStatusCode.OK)]
    [InlineData("GET /warnings/check", "namespace=team", HttpStatusCode.BadRequest)]
    [InlineData("GET /explanation", "about=web", HttpStatusCode.OK)]
    [InlineData("GET /explanation", "about=web&namespace=team", HttpStatusCode.BadRequest)]
    [InlineData("GET /sweep/crash", "timeout=0s", HttpStatusCode.OK)]
    [InlineData("GET /sweep/crash", "timeout=0s&wait=5m", HttpStatusCode.BadRequest)]
    [InlineData("GET /history/check/drained-without-force", "", HttpStatusCode.ExpectationFailed)]
    [InlineData("POST /requests/interrupt", "", HttpStatusCode.OK)]
    [InlineData("DELETE /requests", "", HttpStatusCode.OK)]
    public async Task Region_DoesNotChangeTheResult(string endpoint, string query, HttpStatusCode status)
    {
        var (method, path) = RequestOf(endpoint);

        Assert.Equal(status, (await Server.SendAsync(method, $"{path}?region=global&{query}")).Status);
    }

    [Theory]
    [InlineData("PUT /nodes", "NodeClass")]
    [InlineData("PUT /nodes", "ExtraAttributes")]
    [InlineData("POST /faults", "Faults")]
    [InlineData("POST /spelling", "Job")]
    [InlineData("PUT /allocations", "Namespace")]
    public async Task FieldOfAnotherFormOfTheBody_IsRejected(string endpoint, string field) =>
        Assert.Contains("is a field of the body", Assert.Single(await ErrorsAsync(endpoint, $"{field}=1")), StringComparison.Ordinal);

    [Fact]
    public async Task RejectedCall_ListsAllFields_AndChangesNothing()
    {
        var errors = await Server.ErrorsAsync(
            HttpStatusCode.BadRequest, "PUT", "/_emulator/condition?NoQuorum=True&for=1m", """{"Follower": true}""");

        Assert.Equal(["NoQuorum", "for"], errors.Select(error => error.Split(':')[0]));
        Assert.False((await Server.SendOkAsync("GET", "/_emulator/condition")).GetProperty("Follower").GetBoolean());
    }

    [Fact]
    public async Task Dashboard_AcceptsTheQueryOfItsPage() =>
        Assert.Equal(HttpStatusCode.OK, (await Server.SendAsync("GET", "/_emulator/ui/?cluster=other")).Status);

    [Theory]
    [InlineData("name=a")]
    [InlineData("Name")]
    [InlineData("id=a")]
    [InlineData("index=1&path=/v1/nodes")]
    [InlineData("Index=1")]
    [InlineData("after_write=true")]
    public async Task RemovalOfAllRules_SelectsNoRule(string query)
    {
        await Server.SendOkAsync("PUT", "/_emulator/faults", """[{"Name": "a", "Status": 500}, {"Name": "b", "Status": 500}]""");

        var error = Assert.Single(await ErrorsAsync("DELETE /faults", query));

        Assert.EndsWith("This call has no parameters.", error, StringComparison.Ordinal);
        Assert.Equal(2, (await Server.SendOkAsync("GET", "/_emulator/faults")).GetProperty("Faults").GetArrayLength());
    }

    [Fact]
    public async Task RemovalOfAllRules_AcceptsTheParametersOfClients()
    {
        await Server.SendOkAsync("PUT", "/_emulator/faults", """{"Status": 500}""");

        var response = await Server.SendOkAsync("DELETE", $"/_emulator/faults?{FromClients}");

        Assert.Empty(response.GetProperty("Faults").EnumerateArray());
    }

    [Theory]
    [InlineData("GET /state", "secrets")]
    [InlineData("GET /snapshots/{name}", "secrets=")]
    public async Task Secrets_NeedsAValue(string endpoint, string query)
    {
        await Server.SendOkAsync("PUT", RequestOf("PUT /snapshots/{name}").Path);

        Assert.Equal(["secrets: has no value. Send secrets=true or secrets=false."], await ErrorsAsync(endpoint, query));
    }

    private static JsonElement OperationOf(string endpoint)
    {
        var words = endpoint.Split(' ');
        return CheckedInDocument.Root.GetProperty("paths").GetProperty($"/_emulator{words[1]}").GetProperty(words[0].ToLowerInvariant());
    }

    private static IEnumerable<string> FieldsOf(JsonElement operation)
    {
        if (!operation.TryGetProperty("requestBody", out var body))
        {
            return [];
        }

        var schema = CheckedInDocument.Resolve(body.GetProperty("content").GetProperty("application/json").GetProperty("schema"));
        schema = schema.TryGetProperty("items", out var items) ? CheckedInDocument.Resolve(items) : schema;
        return schema.TryGetProperty("properties", out var fields) ? fields.EnumerateObject().Select(field => field.Name) : [];
    }

    private static IEnumerable<string> SpellingsOf(string field) =>
        new[] { JsonNamingPolicy.CamelCase, JsonNamingPolicy.SnakeCaseLower, JsonNamingPolicy.KebabCaseUpper }
            .Select(policy => policy.ConvertName(field))
            .Except(["index", "namespace"]);

    private static IEnumerable<string> ParametersOf(JsonElement operation) => operation.TryGetProperty("parameters", out var parameters)
        ? parameters.EnumerateArray().Select(CheckedInDocument.Resolve)
            .Where(parameter => parameter.GetProperty("in").GetString() == "query")
            .Select(parameter => parameter.GetProperty("name").GetString()!)
        : [];

    private static (string Method, string Path) RequestOf(string endpoint)
    {
        var words = endpoint.Split(' ');
        return (words[0], "/_emulator" + Placeholder().Replace(words[1], TestServer.OtherId));
    }

    private Task<string[]> ErrorsAsync(string endpoint, string query)
    {
        var (method, path) = RequestOf(endpoint);
        return Server.ErrorsAsync(HttpStatusCode.BadRequest, method, $"{path}?{query}");
    }

    [GeneratedRegex(@"\{\w+\}")]
    private static partial Regex Placeholder();
}
