using System.Net;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Variables;

/// <summary>Cases of variables that the recordings do not cover.</summary>
public sealed class VariablesApiTests : IAsyncLifetime
{
    private TestServer _server = null!;

    public async ValueTask InitializeAsync() => _server = await TestServer.StartAsync();

    public async ValueTask DisposeAsync() => await _server.DisposeAsync();

    [Theory]
    [InlineData("", "{\"Items\": {\"k\": \"v\"}}", "default")]
    [InlineData("", "{\"Namespace\": \"dev\", \"Items\": {\"k\": \"v\"}}", "dev")]
    [InlineData("?namespace=prod", "{\"Namespace\": \"dev\", \"Items\": {\"k\": \"v\"}}", "dev")]
    [InlineData("?namespace=prod", "{\"Items\": {\"k\": \"v\"}}", "prod")]
    public async Task Put_TakesTheNamespaceOfTheBody_ElseOfTheQuery(string query, string body, string ns) =>
        Assert.Equal(ns, (await _server.SendOkAsync("PUT", "/v1/var/a" + query, body)).GetProperty("Namespace").GetString());

    [Theory]
    [InlineData("nomad", 400)]
    [InlineData("nomad/jobs", 200)]
    [InlineData("nomad/job-templates/x", 200)]
    [InlineData("nomad/job-templates", 400)]
    [InlineData("nomad/job-templates/x/y", 400)]
    [InlineData("nomad/sentinel/x", 200)]
    [InlineData("x?namespace=*", 400)]
    [InlineData("nomads/x", 200)]
    [InlineData("a.b", 400)]
    [InlineData("a~_-/B9", 200)]
    public async Task Put_ValidatesThePath(string path, int status) =>
        Assert.Equal(
            (HttpStatusCode)status,
            (await _server.SendAsync("PUT", "/v1/var/" + path, """{"Items": {"k": "v"}}""")).Status);

    [Theory]
    [InlineData(64 * 1024 - 1, 200)]
    [InlineData(64 * 1024, 400)]
    public async Task Put_LimitsTheSizeOfTheItems(int length, int status) =>
        Assert.Equal(
            (HttpStatusCode)status,
            (await _server.SendAsync("PUT", "/v1/var/a", $$$"""{"Items": {"k": "{{{new string('v', length)}}}"}}""")).Status);

    [Theory]
    [InlineData("VariableMetadata.Path contains \"two\"", "b/two")]
    [InlineData("VariableMetadata.ModifyIndex == 9", "b/two")]
    [InlineData("VariableMetadata.Namespace == \"default\"", "a/one b/two")]
    public async Task List_Filters_ByTheMetadata(string filter, string paths)
    {
        await PutAsync("a/one");
        await PutAsync("b/two");

        var listed = await _server.SendOkAsync("GET", "/v1/vars?filter=" + Uri.EscapeDataString(filter));

        Assert.Equal(paths, string.Join(' ', listed.EnumerateArray().Select(variable => variable.GetProperty("Path").GetString())));
    }

    [Fact]
    public async Task Search_FindsPaths()
    {
        await PutAsync("app/db");

        var found =
            (await _server.SendOkAsync("PUT", "/v1/search", """{"Prefix": "app", "Context": "vars"}""")).GetProperty("Matches");
        var fuzzy =
            (await _server.SendOkAsync("PUT", "/v1/search/fuzzy", """{"Text": "db", "Context": "vars"}"""))
                .GetProperty("Matches");

        Assert.Equal("""{"vars":["app/db"]}""", found.GetRawText());
        Assert.Equal("""{"vars":[{"ID":"app/db","Scope":["default","app/db"]}]}""", fuzzy.GetRawText());
    }

    [Fact]
    public async Task Namespace_WithVariables_CannotBeDeleted()
    {
        await _server.SendAsync("PUT", "/v1/namespace", """{"Name": "dev"}""");
        await _server.SendOkAsync("PUT", "/v1/var/a?namespace=dev", """{"Items": {"k": "v"}}""");

        var (status, text) = await _server.SendAsync("DELETE", "/v1/namespace/dev");

        Assert.Equal(
            (
                HttpStatusCode.InternalServerError,
                "1 error occurred:\n\t* namespace \"dev\" has variables associated with it in regions: [global]\n\n"),
            (status, text));
    }

    [Theory]
    [InlineData("?secrets=true", "{\"k\":\"a\"}")]
    [InlineData("", "{\"k\":\"b\"}")]
    public async Task State_ContainsVariables_AndTheirItemsOnRequest(string query, string items)
    {
        await PutAsync("a", "a");
        var state = await _server.SendOkAsync("GET", "/_emulator/state" + query);
        await PutAsync("a", "b");

        await _server.SendOkAsync("PUT", "/_emulator/state", state.GetRawText());

        var variable = await _server.SendOkAsync("GET", "/v1/var/a");
        Assert.Equal(("8", items), (variable.GetProperty("ModifyIndex").GetRawText(), variable.GetProperty("Items").GetRawText()));
    }

    [Fact]
    public async Task Seed_CanContainVariables()
    {
        await _server.SendOkAsync(
            "PUT",
            "/_emulator/state",
            """{"Variables": [{"Path": "a", "Items": {"k": "v"}}, {"Namespace": "dev", "Path": "a", "Items": {"k": "w"}}]}""");

        Assert.Equal("""{"k":"v"}""", (await _server.SendOkAsync("GET", "/v1/var/a")).GetProperty("Items").GetRawText());
        Assert.Equal(2, (await _server.SendOkAsync("GET", "/v1/vars?namespace=*")).GetArrayLength());
    }

    [Theory]
    [InlineData("{\"Path\": \"a b\", \"Items\": {\"k\": \"v\"}}", "Variables[0].Path: 'a b' is not valid")]
    [InlineData("{\"Path\": \"a\"}", "Variables[0].Items: is missing or empty.")]
    [InlineData(
        "{\"Path\": \"a\", \"Items\": {\"k\": \"v\"}}, {\"Namespace\": \"default\", \"Path\": \"a\", \"Items\": {\"k\": \"v\"}}",
        "Variables[1].Path: 'a' is a duplicate.")]
    [InlineData(
        "{\"Path\": \"a\", \"Items\": {\"k\": \"v\"}, \"ModifyIndex\": 5}",
        "Variables[0]: its indexes are only valid in an exported state")]
    public async Task Seed_IsValidated(string variables, string error)
    {
        var (status, text) = await _server.SendAsync("PUT", "/_emulator/state", $$"""{"Variables": [{{variables}}]}""");

        Assert.Equal(HttpStatusCode.BadRequest, status);
        Assert.Contains(error, text, StringComparison.Ordinal);
    }

    private async Task PutAsync(string path, string value = "v") =>
        await _server.SendOkAsync("PUT", "/v1/var/" + path, $$$"""{"Items": {"k": "{{{value}}}"}}""");
}
