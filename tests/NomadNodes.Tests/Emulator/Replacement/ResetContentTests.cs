using System.Net;
using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>A reset with the fields Document and BootstrapSecret.</summary>
public sealed class ResetContentTests : ServerTest
{
    private const string Reset = "/_emulator/reset";
    private const string Secret = "5ec4e7a0-0000-4000-8000-000000000001";
    private const string Other = "5ec4e7a0-0000-4000-8000-000000000002";

    [Fact]
    public async Task Document_IsTheSeed_OfThisResetOnly()
    {
        await Server.SendOkAsync("POST", Reset, JsonSerializer.Serialize(new { Document = """{"Fleet": {"Count": 3}}""" }));
        var loaded = Server.App.NodeCount;
        await Server.SendOkAsync("POST", Reset);

        Assert.Equal((3, 0), (loaded, Server.App.NodeCount));
    }

    [Theory]
    [InlineData("", "Bootstrap Token")]
    [InlineData("""{"Name": "root", "Type": "management"}""", "root")]
    [InlineData($$"""{"Name": "root", "Type": "management", "SecretID": "{{Secret}}"}""", "root")]
    [InlineData($$"""{"Type": "management", "SecretID": "{{Other}}"}, {"Name": "second", "Type": "management"}""", "second")]
    public async Task BootstrapSecret_IsThatOfAManagementToken(string tokens, string name)
    {
        var response = await ResetWithTokensAsync(tokens);

        Server.Client.DefaultRequestHeaders.Add("X-Nomad-Token", Secret);
        var self = await Server.SendOkAsync("GET", "/v1/acl/token/self");
        Assert.Equal((name, "management"), (self.GetProperty("Name").GetString(), self.GetProperty("Type").GetString()));
        Assert.False(response.TryGetProperty("Warnings", out _));
        Assert.Equal(HttpStatusCode.BadRequest, (await Server.SendAsync("PUT", "/v1/acl/bootstrap")).Status);
    }

    [Fact]
    public async Task SecretOfTheSeed_Stays_AndTheResponseSaysSo()
    {
        var response = await ResetWithTokensAsync($$"""{"Type": "management", "SecretID": "{{Other}}"}""");

        Assert.StartsWith("BootstrapSecret: was not used", response.GetProperty("Warnings")[0].GetString(), StringComparison.Ordinal);
        Server.Client.DefaultRequestHeaders.Add("X-Nomad-Token", Other);
        await Server.SendOkAsync("GET", "/v1/nodes");
    }

    [Theory]
    [InlineData("""{"Document": "{}", "Seed": "demo"}""", "Document: the body has a Seed too.")]
    [InlineData("""{"Document": "{"}""", "Document ")]
    [InlineData("""{"Document": "{\"Nods\": []}"}""", "Nods: is not a known field.")]
    [InlineData("""{"Document": {}}""", "Document: has the wrong type")]
    [InlineData("""{"Acl": true, "BootstrapSecret": "root"}""", "BootstrapSecret: is not a UUID in lower case.")]
    [InlineData($$"""{"BootstrapSecret": "{{Secret}}"}""", "BootstrapSecret: needs ACLs.")]
    public async Task WrongField_ChangesNothing(string body, string error)
    {
        await Server.RegisterAsync();

        var errors = await Server.ErrorsAsync(HttpStatusCode.BadRequest, "POST", Reset, body);

        Assert.StartsWith(error, Assert.Single(errors), StringComparison.Ordinal);
        Assert.Equal(1, Server.App.NodeCount);
    }

    private Task<JsonElement> ResetWithTokensAsync(string tokens) => Server.SendOkAsync(
        "POST",
        Reset,
        JsonSerializer.Serialize(new { Acl = true, BootstrapSecret = Secret, Document = $$"""{"ACL": {"Tokens": [{{tokens}}]} }""" }));
}
