using System.Net;
using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Storage;

namespace NomadNodes.Tests.Acl;

/// <summary>Cases of tokens that the recordings do not cover.</summary>
public sealed class AclTokensApiTests : IAsyncLifetime
{
    private const string FirstAccessor = "acce5502-0000-4000-8000-000000000001";
    private const string SecondAccessor = "acce5502-0000-4000-8000-000000000002";

    private readonly AclServer _server = new();

    public ValueTask InitializeAsync() => _server.InitializeAsync();

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task Self_DoesNotWait()
    {
        var token = await _server.SendOkAsync("GET", "/v1/acl/token/self?index=1000000&wait=5m");

        Assert.Equal(AclServer.Boss, token.GetProperty("SecretID").GetString());
    }

    [Theory]
    [InlineData("", "failed to decode request body: EOF")]
    [InlineData("""{"BootstrapSecret": "word"}""", "invalid acl token")]
    public async Task Bootstrap_RejectsAWrongBody_ThatComesInChunks(string body, string error)
    {
        await _server.SendOkAsync("POST", "/_emulator/reset");
        using var request = new HttpRequestMessage(HttpMethod.Post, "/v1/acl/bootstrap") { Content = new StringContent(body) };
        request.Headers.TransferEncodingChunked = true;

        using var response = await _server.Client.SendAsync(request);

        Assert.Equal((HttpStatusCode.BadRequest, error), (response.StatusCode, await response.Content.ReadAsStringAsync()));
    }

    [Theory]
    [InlineData(FirstAccessor, SecondAccessor)]
    [InlineData(SecondAccessor, FirstAccessor)]
    public async Task Token_OutlivesAnotherWithItsSecret(string deleted, string remaining)
    {
        const string Secret = "5ec4e7a0-0000-4000-8000-000000000002";
        foreach (var accessor in new[] { FirstAccessor, SecondAccessor })
        {
            var token = $$"""{"AccessorID": "{{accessor}}", "SecretID": "{{Secret}}", "Type": "client", "Policies": ["p"]}""";
            await _server.SendOkAsync("PUT", "/v1/acl/token", token);
        }

        await _server.SendOkAsync("DELETE", "/v1/acl/token/" + deleted);

        var self = await _server.SendOkAsync("GET", "/v1/acl/token/self", token: Secret);
        Assert.Equal(remaining, self.GetProperty("AccessorID").GetString());
    }

    [Theory]
    [InlineData("", "Invalid variable policy: no variable paths in namespace a")]
    [InlineData("""path "" { capabilities = ["read"] }""", "Invalid missing variable path in namespace a")]
    [InlineData(
        """path "/app/*" { capabilities = ["read"] }""",
        """Invalid variable path "/app/*" in namespace a: cannot start with a leading '/'`""")]
    public async Task Policy_NeedsValidVariablePaths(string paths, string error)
    {
        var policy = JsonSerializer.Serialize(new { Name = "p", Rules = $$"""namespace "a" { variables { {{paths}} } }""" });

        var (status, text) = await _server.SendAsync("PUT", "/v1/acl/policy/p", policy);

        Assert.Equal(HttpStatusCode.BadRequest, status);
        Assert.Equal($"policy 0 invalid: 1 error occurred:\n\t* failed to parse rules: {error}\n\n", text);
    }

    [Theory]
    [InlineData(
        "\"Type\": \"client\", \"Policies\": [\"q\"]",
        400,
        "token 0 invalid: 1 error occurred:\n\t* cannot update expiration TTL\n\n")]
    [InlineData(
        "\"Type\": \"client\", \"Policies\": [\"q\"], \"ExpirationTTL\": \"2h\"",
        400,
        "token 0 invalid: 2 errors occurred:\n\t* cannot update expiration TTL\n\t* cannot update expiration time\n\n")]
    [InlineData(
        "\"Type\": \"client\", \"Policies\": [\"q\"], \"ExpirationTTL\": \"1h\"",
        400,
        "token 0 invalid: 1 error occurred:\n\t* cannot update expiration time\n\n")]
    [InlineData(
        "\"Type\": \"client\", \"Policies\": [\"q\"], \"ExpirationTTL\": 3600000000000, \"ExpirationTime\": \"2026-01-01T01:00:00Z\"",
        200,
        null)]
    [InlineData(
        "\"Type\": \"client\", \"Policies\": [\"q\"], \"ExpirationTTL\": \"1h\", \"ExpirationTime\": \"2026-01-01T02:00:00+01:00\"",
        200,
        null)]
    [InlineData(
        "\"Type\": \"client\", \"Policies\": [\"q\"], \"ExpirationTime\": 5",
        400,
        "Time.UnmarshalJSON: input is not a JSON string")]
    [InlineData(
        "\"Type\": \"client\", \"Policies\": [\"q\"], \"ExpirationTime\": \"soon\"",
        400,
        "parsing time \"soon\" as \"2006-01-02T15:04:05Z07:00\": cannot parse \"soon\" as \"2006\"")]
    [InlineData(
        "\"Type\": \"client\", \"Policies\": [5]",
        400,
        "json: cannot unmarshal number into Go struct field .Alias.Policies of type string")]
    public async Task Update_LeavesTheTimesAsTheyAre(string members, int status, string? text)
    {
        var token = await _server.SendOkAsync("PUT", "/v1/acl/token", """{"Type": "client", "Policies": ["p"], "ExpirationTTL": "1h"}""");
        var accessor = token.GetProperty("AccessorID").GetString();

        var response = await _server.SendAsync("PUT", "/v1/acl/token/" + accessor, $$"""{"AccessorID": "{{accessor}}", {{members}}}""");

        Assert.Equal((HttpStatusCode)status, response.Status);
        if (text is not null)
        {
            Assert.Equal(text, response.Text);
        }
        else
        {
            Assert.Equal(
                token.GetProperty("SecretID").GetString(),
                JsonElement.Parse(response.Text).GetProperty("SecretID").GetString());
        }
    }

    [Fact]
    public async Task Token_ExpiresWhenItsTimeIsOver()
    {
        var secret = (await _server.SendOkAsync("PUT", "/v1/acl/token", """{"Type": "management", "ExpirationTTL": "1m"}"""))
            .GetProperty("SecretID")
            .GetString();
        await _server.SendOkAsync("GET", "/v1/nodes", token: secret);

        _server.Clock.Advance(TimeSpan.FromSeconds(61));

        Assert.Equal((HttpStatusCode.Forbidden, "Permission denied"), await _server.SendAsync("GET", "/v1/nodes", token: secret));
        Assert.Equal(
            (HttpStatusCode.InternalServerError, "ACL token expired"),
            await _server.SendAsync("GET", "/v1/acl/token/self", token: secret));
    }

    [Theory]
    [InlineData("/v1/acl/token/self")]
    [InlineData("/v1/acl/token/" + AclServer.Unknown)]
    public async Task TokenThatIsNotAUuid_GetsTheErrorOfASignedToken(string path)
    {
        var (status, text) = await _server.SendAsync("GET", path, token: "abc");

        Assert.Equal(HttpStatusCode.InternalServerError, status);
        Assert.StartsWith("failed to parse signed token: ", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Roles_AreNamedAsTheyAreNow_AndGoneWhenDeleted()
    {
        await _server.SendOkAsync("PUT", "/v1/acl/policy/p", """{"Name": "p"}""");
        var id = (await _server.SendOkAsync("PUT", "/v1/acl/role", """{"Name": "old", "Policies": [{"Name": "p"}]}"""))
            .GetProperty("ID")
            .GetString();
        var accessor = (await _server.SendOkAsync(
            "PUT",
            "/v1/acl/token",
            $$"""{"Type": "client", "Roles": [{"ID": "{{id}}"}, {"Name": "old"}]}""")).GetProperty("AccessorID").GetString();
        await _server.SendOkAsync("PUT", "/v1/acl/role/" + id, $$"""{"ID": "{{id}}", "Name": "new", "Policies": [{"Name": "p"}]}""");

        var token = await _server.SendOkAsync("GET", "/v1/acl/token/" + accessor);
        Assert.Equal($$"""[{"ID":"{{id}}","Name":"new"}]""", token.GetProperty("Roles").GetRawText());
        var listed = (await _server.SendOkAsync("GET", "/v1/acl/tokens")).EnumerateArray().Last();
        Assert.Equal($$"""[{"ID":"{{id}}","Name":""}]""", listed.GetProperty("Roles").GetRawText());

        await _server.SendOkAsync("DELETE", "/v1/acl/role/" + id);
        Assert.Equal("[]", (await _server.SendOkAsync("GET", "/v1/acl/token/" + accessor)).GetProperty("Roles").GetRawText());
    }

    [Theory]
    [InlineData("", "Bootstrap Token a b c")]
    [InlineData("?per_page=2", "Bootstrap Token a")]
    [InlineData("?next_token=9.", "a b c")]
    [InlineData("?next_token=10.0&per_page=1", "b")]
    [InlineData("?next_token=9&per_page=1", "a")]
    [InlineData("?reverse=true", "c b a Bootstrap Token")]
    [InlineData("?reverse=true&next_token=10.ffffffff", "b a Bootstrap Token")]
    [InlineData("?filter=Name+!=+b", "Bootstrap Token a c")]
    [InlineData("?filter=Type+==+client&per_page=1", "a")]
    [InlineData("?prefix=aaaa", "a b")]
    [InlineData("?prefix=aaaa&reverse=true", "b a")]
    [InlineData("?prefix=aaaa&next_token=aaaaaaaa-0000-1111-2222-333333333334", "b")]
    public async Task List_IsInTheOrderOfCreation(string query, string names)
    {
        foreach (var (name, accessor) in new[]
        {
            ("a", "aaaaaaaa-0000-1111-2222-333333333333"),
            ("b", "aaaaaaaa-0000-1111-2222-333333333334"),
            ("c", "0aaaaaaa-0000-1111-2222-333333333333"),
        })
        {
            await _server.SendOkAsync(
                "PUT",
                "/v1/acl/token",
                $$"""{"AccessorID": "{{accessor}}", "SecretID": "{{Guid.NewGuid()}}", "Name": "{{name}}", "Type": "client","""
                + $$""" "Policies": ["p"]}""");
        }

        var tokens = await _server.SendOkAsync("GET", "/v1/acl/tokens" + query);

        Assert.Equal(names, string.Join(' ', tokens.EnumerateArray().Select(token => token.GetProperty("Name").GetString())));
        Assert.All(tokens.EnumerateArray(), token => Assert.False(token.TryGetProperty("SecretID", out _)));
    }

    [Fact]
    public async Task Upload_IsForClientTokensWithBothUuids()
    {
        const string Both =
            "\"AccessorID\": \"aaaaaaaa-0000-1111-2222-333333333333\", \"SecretID\": \"bbbbbbbb-0000-1111-2222-333333333333\"";

        Assert.Equal(
            HttpStatusCode.BadRequest,
            (await _server.SendAsync("PUT", "/v1/acl/token", $$"""{{{Both}}, "Type": "management"}""")).Status);
        await _server.SendOkAsync("PUT", "/v1/acl/token", $$"""{{{Both}}, "Type": "client", "Policies": ["p"]}""");
    }

    [Fact]
    public async Task Response_EscapesWhatWebPagesRead()
    {
        var (_, text) = await _server.SendAsync("PUT", "/v1/acl/token", """{"Name": "<a&b>", "Type": "management"}""");

        Assert.Contains("\"Name\":\"\\u003ca\\u0026b\\u003e\"", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, 400, "ACL bootstrap already done (reset index: 8)")]
    [InlineData("7", 400, "Invalid bootstrap reset index (specified 7, reset index: 8)")]
    [InlineData("8", 200, null)]
    [InlineData(" 8\n", 200, null)]
    [InlineData("eight", 400, "ACL bootstrap already done (reset index: 8)")]
    [InlineData("8\n", 200, null, "server")]
    public async Task Bootstrap_IsPossibleOnceMore_IfTheResetFileSaysSo(string? content, int status, string? text, string folder = "")
    {
        using var directory = new StorageDirectory();
        var server = new AclServer(settings => settings with { Data = new DataSettings { Directory = directory.Path } });
        await server.InitializeAsync();
        if (content is not null)
        {
            var place = Directory.CreateDirectory(Path.Combine(directory.Path, folder));
            await File.WriteAllTextAsync(Path.Combine(place.FullName, "acl-bootstrap-reset"), content);
        }

        var response = await server.SendAsync("PUT", "/v1/acl/bootstrap");

        Assert.Equal((HttpStatusCode)status, response.Status);
        if (text is not null)
        {
            Assert.Equal(text, response.Text);
        }
        // The file was good for one index.
        else
        {
            Assert.Equal(
                "Invalid bootstrap reset index (specified 8, reset index: 9)",
                (await server.SendAsync("PUT", "/v1/acl/bootstrap")).Text);
        }

        await server.DisposeAsync();
    }

    [Fact]
    public async Task TokensPoliciesAndRoles_AreThereAfterARestart()
    {
        using var directory = new StorageDirectory();
        var server = new AclServer(settings => settings with { Data = new DataSettings { Directory = directory.Path } });
        await server.InitializeAsync();
        var token = await server.AllowAsync("node { policy = \"read\" }");
        await server.SendOkAsync("PUT", "/v1/acl/role", """{"Name": "r", "Policies": [{"Name": "p"}]}""");

        await server.RestartAsync();

        await server.SendOkAsync("GET", "/v1/nodes", token: token);
        Assert.Equal(1, (await server.SendOkAsync("GET", "/v1/acl/roles")).GetArrayLength());
        Assert.Equal("ACL bootstrap already done (reset index: 8)", (await server.SendAsync("PUT", "/v1/acl/bootstrap")).Text);
        await server.DisposeAsync();
    }
}
