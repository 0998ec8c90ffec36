using System.Net;
using NomadNodes.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>Policies, roles and tokens of a seed: a test suite knows its tokens before the server starts.</summary>
public sealed class SeedAclTests : ServerTest
{
    private const string Secret = "5ec4e7a0-0000-4000-8000-000000000001";
    private const string Root = "5ec4e7a0-0000-4000-8000-000000000002";

    private const string Seed = $$"""
        {
          "Nodes": [{"Name": "web"}],
          "ACL": {
            "Policies": [{"Name": "read-nodes", "Rules": "node { policy = \"read\" }"}],
            "Roles": [{"Name": "reader", "Policies": [{"Name": "read-nodes"}]}],
            "Tokens": [
              {"SecretID": "{{Secret}}", "Name": "suite", "Type": "client", "Roles": [{"Name": "reader"}]},
              {"SecretID": "{{Root}}", "Name": "root", "Type": "management"},
              {"Name": "gone", "Type": "client", "Policies": ["read-nodes"], "ExpirationTime": "2020-01-01T00:00:00Z"}
            ]
          }
        }
        """;

    [Fact]
    public async Task Tokens_AreGoodAtOnce()
    {
        await SeedAsync();

        Assert.Equal(HttpStatusCode.Forbidden, await StatusAsync("GET", "/v1/nodes", null));
        Assert.Equal(HttpStatusCode.OK, await StatusAsync("GET", "/v1/nodes", Secret));
        Assert.Equal(HttpStatusCode.Forbidden, await StatusAsync("GET", "/v1/acl/tokens", Secret));
        Assert.Equal(HttpStatusCode.OK, await StatusAsync("GET", "/v1/acl/tokens", Root));
    }

    [Fact]
    public async Task ManagementToken_ReportsAnEarlierBootstrap()
    {
        await SeedAsync();

        Assert.Equal(HttpStatusCode.BadRequest, await StatusAsync("PUT", "/v1/acl/bootstrap", null));
    }

    [Fact]
    public async Task WhatIsLeftOut_IsMadeUp()
    {
        await SeedAsync();

        var acl = Server.App.Cluster.Store.Current.Acl;

        Assert.All(Tables.RecordsOf(acl.Tokens), token => Assert.Equal(36, token.AccessorID.Length));
        Assert.All(Tables.RecordsOf(acl.Tokens), token => Assert.Equal(36, token.SecretID.Length));
        Assert.All(Tables.RecordsOf(acl.Tokens), token => Assert.NotNull(token.Hash));
        Assert.Equal(36, Assert.Single(Tables.RecordsOf(acl.Roles)).ID.Length);
    }

    [Theory]
    [InlineData(
        """{"ACL": {"PoliciesIndex": 3}}""",
        "ACL: its indexes are only valid in an exported state, which has an Index. Leave them out of a seed.")]
    [InlineData("""{"ACL": {"Policies": [{"Name": "a b"}]}}""", "ACL.Policies[0]: invalid name 'a b'.")]
    [InlineData("""{"ACL": {"Policies": [{"Name": "a"}, {"Name": "a"}]}}""", "ACL.Policies[1].Name: is a duplicate.")]
    [InlineData(
        """{"ACL": {"Roles": [{"Name": "r", "Policies": [{"Name": "p"}]}]}}""",
        "ACL.Roles[0]: the policy 'p' is not among the Policies.")]
    [InlineData("""{"ACL": {"Tokens": [{"Type": "management", "SecretID": "root"}]}}""", "ACL.Tokens[0]: SecretID is not a valid UUID.")]
    [InlineData(
        """{"ACL": {"Tokens": [{"Type": "management", "AccessorID": "root"}]}}""",
        "ACL.Tokens[0]: AccessorID is not a valid UUID.")]
    [InlineData(
        """{"ACL": {"Tokens": [{"Type": "client", "Roles": [{"Name": "r"}]}]}}""",
        "ACL.Tokens[0]: the role 'r' is not among the Roles.")]
    [InlineData(
        """{"ACL": {"AuthMethods": [{"Name": "ci", "Type": "LDAP", "TokenLocality": "local", "MaxTokenTTL": 3600000000000,"""
        + """ "Config": {}}]}}""",
        "ACL.AuthMethods[0]: invalid token type 'LDAP'.")]
    [InlineData(
        """{"ACL": {"BindingRules": [{"AuthMethod": "ci", "BindType": "management"}]}}""",
        "ACL.BindingRules[0]: 'ci' is not among the AuthMethods.")]
    public async Task Seed_IsRejected_IfItsAclIsWrong(string seed, string error)
    {
        var errors = await Server.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", "/_emulator/state", seed);

        Assert.Contains(errors, one => one.StartsWith(error, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("""{"ACL": {"Tokens": [{"Type": "client"}]}}""", "client token missing policies or roles")]
    [InlineData("""{"ACL": {"Tokens": [{"Type": "root"}]}}""", "token type must be client or management")]
    [InlineData("""{"ACL": {"Policies": [{"Name": "a", "Rules": "node {"}]}}""", "failed to parse rules")]
    public async Task Seed_IsRejected_WithNomadsWords(string seed, string words) =>
        Assert.Contains(words, Assert.Single(await Server.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", "/_emulator/state", seed)));

    [Fact]
    public async Task AuthMethods_AndBindingRules_AreStored()
    {
        await Server.SendOkAsync("PUT", "/_emulator/state", """
            {"ACL": {
              "AuthMethods": [{"Name": "ci", "Type": "JWT", "TokenLocality": "local", "MaxTokenTTL": 3600000000000, "Config": {}}],
              "BindingRules": [{"AuthMethod": "ci", "BindType": "management"}]
            }}
            """);

        var acl = Server.App.Cluster.Store.Current.Acl;
        Assert.Equal("${auth_method_type}-${auth_method_name}", Assert.Single(Tables.RecordsOf(acl.AuthMethods)).TokenNameFormat);
        Assert.Equal(36, Assert.Single(Tables.RecordsOf(acl.BindingRules)).ID.Length);
    }

    [Fact]
    public async Task TokenWithATtl_ExpiresAfterIt()
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", """{"Acl": true}""");
        await Server.SendOkAsync("PUT", "/_emulator/state", $$"""
            {"ACL": {"Tokens": [{"SecretID": "{{Root}}", "Type": "management", "ExpirationTTL": 3600000000000}]} }
            """);

        await Server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "30m"}""");
        Assert.Equal(HttpStatusCode.OK, await StatusAsync("GET", "/v1/nodes", Root));
        await Server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "31m"}""");
        Assert.Equal(HttpStatusCode.Forbidden, await StatusAsync("GET", "/v1/nodes", Root));
    }

    private async Task SeedAsync()
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", """{"Acl": true}""");
        await Server.SendOkAsync("PUT", "/_emulator/state", Seed);
    }

    private async Task<HttpStatusCode> StatusAsync(string method, string path, string? token)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), path);
        if (token is not null)
        {
            request.Headers.Add("X-Nomad-Token", token);
        }

        return (await Server.Client.SendAsync(request)).StatusCode;
    }
}
