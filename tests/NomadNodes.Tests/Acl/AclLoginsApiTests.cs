using System.Net;

namespace NomadNodes.Tests.Acl;

/// <summary>Cases of auth methods, binding rules and one-time tokens that the recordings do not cover.</summary>
public sealed class AclLoginsApiTests : IAsyncLifetime
{
    private const string Method =
        """{"Name": "ci", "Type": "JWT", "TokenLocality": "local", "MaxTokenTTL": "1h","""
        + """ "Config": {"OIDCClientSecret": "s3cret", "ClockSkewLeeway": "90s"}}""";

    private readonly AclServer _server = new();

    public ValueTask InitializeAsync() => _server.InitializeAsync();

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task AuthMethod_KeepsItsDurations()
    {
        var method = await _server.SendOkAsync("PUT", "/v1/acl/auth-method", Method);

        Assert.Equal(
            ("1h0m0s", "1m30s"),
            (method.GetProperty("MaxTokenTTL").GetString(), method.GetProperty("Config").GetProperty("ClockSkewLeeway").GetString()));
    }

    [Theory]
    [InlineData("GET", "/v1/acl/auth-method/none", null, 404, "ACL auth method not found")]
    [InlineData("PUT", "/v1/acl/auth-method/", "{}", 400, "missing ACL auth-method name")]
    [InlineData("DELETE", "/v1/acl/auth-method/", null, 400, "missing ACL auth-method name")]
    [InlineData(
        "PUT", "/v1/acl/binding-rule", """{"ID": "x", "AuthMethod": "ci", "BindType": "management"}""", 400, "cannot find binding rule x")]
    [InlineData(
        "PUT",
        "/v1/acl/token/onetime/exchange",
        """{"OneTimeSecretID": 5}""",
        400,
        "json: cannot unmarshal number into Go struct field OneTimeTokenExchangeRequest.OneTimeSecretID of type string")]
    public async Task Request_IsRejected(string method, string path, string? body, int status, string text)
    {
        var (actual, message) = await _server.SendAsync(method, path, body);

        Assert.Equal(((HttpStatusCode)status, text), (actual, message));
    }

    [Fact]
    public async Task BindingRule_IsReplaced_ByItsId()
    {
        await _server.SendOkAsync("PUT", "/v1/acl/auth-method", Method);
        var first = await _server.SendOkAsync("PUT", "/v1/acl/binding-rule", """{"AuthMethod": "ci", "BindType": "management"}""");
        var id = first.GetProperty("ID").GetString();

        var second = await _server.SendOkAsync(
            "PUT",
            "/v1/acl/binding-rule/" + id,
            $$"""{"ID": "{{id}}", "AuthMethod": "ci", "BindType": "role", "BindName": "ops"}""");

        Assert.Equal(first.GetProperty("CreateIndex").GetUInt64(), second.GetProperty("CreateIndex").GetUInt64());
        Assert.Equal(1, (await _server.SendOkAsync("GET", "/v1/acl/binding-rules")).GetArrayLength());
    }

    [Theory]
    [InlineData("", "")]
    [InlineData("?secrets=true", "s3cret")]
    public async Task State_ContainsAuthMethods_AndTheirSecretsOnRequest(string query, string secret)
    {
        await _server.SendOkAsync("PUT", "/v1/acl/auth-method", Method);
        await _server.SendOkAsync("PUT", "/v1/acl/binding-rule", """{"AuthMethod": "ci", "BindType": "management"}""");

        var state = await _server.SendOkAsync("GET", "/_emulator/state" + query);
        await _server.SendAsync("PUT", "/_emulator/state", state.GetRawText());

        Assert.Equal(
            secret,
            state.GetProperty("ACL").GetProperty("AuthMethods")[0].GetProperty("Config").GetProperty("OIDCClientSecret").GetString());
        Assert.Equal("s3cret", await StoredSecretAsync());
        Assert.Equal(1, (await _server.SendOkAsync("GET", "/v1/acl/binding-rules")).GetArrayLength());
    }

    [Fact]
    public async Task AuthMethod_HidesItsSecrets_InResponses()
    {
        const string WithKey = """
            {"Name": "ci", "Type": "OIDC", "TokenLocality": "local", "MaxTokenTTL": "1h",
             "Config": {"OIDCClientSecret": "s3cret", "OIDCClientAssertion": {"PrivateKey": {"PemKey": "s3cret", "KeyID": "k"}}}}
            """;

        var created = await _server.SendOkAsync("PUT", "/v1/acl/auth-method", WithKey);
        var unchanged = await _server.SendOkAsync("PUT", "/v1/acl/auth-method", WithKey);
        var read = await _server.SendOkAsync("GET", "/v1/acl/auth-method/ci");

        Assert.All([created, unchanged, read], method =>
        {
            var config = method.GetProperty("Config");
            var key = config.GetProperty("OIDCClientAssertion").GetProperty("PrivateKey");
            Assert.Equal("redacted", config.GetProperty("OIDCClientSecret").GetString());
            Assert.Equal("redacted", key.GetProperty("PemKey").GetString());
            Assert.Equal("k", key.GetProperty("KeyID").GetString());
        });
        Assert.Equal("s3cret", await StoredSecretAsync());
    }

    [Fact]
    public async Task AuthMethod_KeepsWhatAnUpdateLeavesOut()
    {
        await _server.SendOkAsync("PUT", "/v1/acl/auth-method", Method);
        await _server.SendOkAsync("PUT", "/v1/acl/auth-method/ci", """{"Name": "ci", "TokenNameFormat": "mine", "Default": true}""");

        var method = await _server.SendOkAsync("PUT", "/v1/acl/auth-method/ci", """{"Name": "ci", "MaxTokenTTL": "2h"}""");

        Assert.Equal("2h0m0s", method.GetProperty("MaxTokenTTL").GetString());
        Assert.Equal("JWT", method.GetProperty("Type").GetString());
        Assert.Equal("mine", method.GetProperty("TokenNameFormat").GetString());
        Assert.False(method.GetProperty("Default").GetBoolean());
        Assert.Equal("s3cret", await StoredSecretAsync());
    }

    [Theory]
    [InlineData("auth-method", """{"Name": "ci", "MaxTokenTTL": "2h"}""")]
    [InlineData("role", """{"Name": "ops", "Policies": [{"Name": "p"}]}""")]
    [InlineData("binding-rule", """{"AuthMethod": "ci", "BindType": "management"}""")]
    public async Task UnchangedObject_KeepsItsIndex(string kind, string body)
    {
        await _server.AllowAsync("""node { policy = "read" }""");
        await _server.SendOkAsync("PUT", "/v1/acl/auth-method", """
            {"Name": "ci", "Type": "JWT", "TokenLocality": "local", "MaxTokenTTL": "1h", "Config": {"JWKSURL": "https://nomad.example"}}
            """);
        var first = await _server.SendOkAsync("PUT", "/v1/acl/" + kind, body);

        var second = await _server.SendOkAsync("PUT", "/v1/acl/" + kind, first.GetRawText());

        Assert.Equal(first.GetProperty("ModifyIndex").GetUInt64(), second.GetProperty("ModifyIndex").GetUInt64());
    }

    [Fact]
    public async Task BindingRule_NeedsAValidSelector()
    {
        await _server.SendOkAsync("PUT", "/v1/acl/auth-method", Method);

        var (status, text) = await _server.SendAsync(
            "PUT", "/v1/acl/binding-rule", """{"AuthMethod": "ci", "BindType": "management", "Selector": "a =="}""");

        Assert.Equal(HttpStatusCode.BadRequest, status);
        Assert.Contains("* selector is invalid: 1:5 (4): no match found", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task OneTimeToken_ReplacesTheEarlierOneOfItsToken()
    {
        var ofOther = await CreateOneTimeTokenAsync(await _server.AllowAsync("""node { policy = "read" }"""));
        var earlier = await CreateOneTimeTokenAsync(AclServer.Boss);
        var later = await CreateOneTimeTokenAsync(AclServer.Boss);

        Assert.Equal(HttpStatusCode.Forbidden, await ExchangeAsync(earlier));
        Assert.Equal(HttpStatusCode.OK, await ExchangeAsync(later));
        Assert.Equal(HttpStatusCode.OK, await ExchangeAsync(ofOther));
    }

    [Fact]
    public async Task OneTimeToken_Expires()
    {
        var secret = await CreateOneTimeTokenAsync(AclServer.Boss);

        await _server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "10m1s"}""");

        Assert.Equal(HttpStatusCode.Forbidden, await ExchangeAsync(secret));
    }

    private async Task<string?> CreateOneTimeTokenAsync(string token) =>
        (await _server.SendOkAsync("PUT", "/v1/acl/token/onetime", token: token))
            .GetProperty("OneTimeToken").GetProperty("OneTimeSecretID").GetString();

    private async Task<HttpStatusCode> ExchangeAsync(string? secret) =>
        (await _server.SendAsync("PUT", "/v1/acl/token/onetime/exchange", $$"""{"OneTimeSecretID": "{{secret}}"}""")).Status;

    private async Task<string?> StoredSecretAsync() => (await _server.SendOkAsync("GET", "/_emulator/state?secrets=true"))
        .GetProperty("ACL").GetProperty("AuthMethods")[0].GetProperty("Config").GetProperty("OIDCClientSecret").GetString();
}
