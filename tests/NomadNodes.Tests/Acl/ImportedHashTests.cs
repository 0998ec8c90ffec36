using System.Text.Json.Nodes;

namespace NomadNodes.Tests.Acl;

/// <summary>An import keeps the <c>Hash</c> of an object, even if the object was edited or has lost its secret.</summary>
public sealed class ImportedHashTests : IAsyncLifetime
{
    private const string Method = """
        {"Name": "ci", "Type": "JWT", "TokenLocality": "local", "MaxTokenTTL": "1h", "Config": {"OIDCClientSecret": "s3cret"}}
        """;

    private readonly AclServer _server = new();

    public ValueTask InitializeAsync() => _server.InitializeAsync();

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Theory]
    [InlineData("Roles", "role", "ID", "Description", "edited")]
    [InlineData("BindingRules", "binding-rule", "ID", "BindName", "edited")]
    [InlineData("AuthMethods", "auth-method", "Name", "TokenLocality", "global")]
    public async Task Write_CorrectsAnObjectOfAnEditedExport(string table, string path, string key, string field, string edited)
    {
        await _server.AllowAsync("""node { policy = "read" }""");
        await _server.SendOkAsync("PUT", "/v1/acl/role", """{"Name": "ops", "Policies": [{"Name": "p"}]}""");
        await _server.SendOkAsync("PUT", "/v1/acl/auth-method", Method);
        await _server.SendOkAsync("PUT", "/v1/acl/binding-rule", """{"AuthMethod": "ci", "BindType": "role", "BindName": "ops"}""");
        var state = await ExportAsync();
        var original = state["ACL"]![table]![0]!.DeepClone();
        state["ACL"]![table]![0]![field] = edited;
        await _server.SendOkAsync("PUT", "/_emulator/state", state.ToJsonString());

        await _server.SendOkAsync("PUT", $"/v1/acl/{path}/{original[key]}", original.ToJsonString());

        var stored = await _server.SendOkAsync("GET", $"/v1/acl/{path}/{original[key]}");
        Assert.Equal($"{original[field]}", stored.GetProperty(field).GetString());
    }

    [Fact]
    public async Task Write_RestoresTheSecretOfAnAuthMethod()
    {
        await _server.SendOkAsync("PUT", "/v1/acl/auth-method", Method);
        var withoutSecrets = await _server.SendOkAsync("GET", "/_emulator/state");
        await _server.SendOkAsync("DELETE", "/v1/acl/auth-method/ci");
        await _server.SendOkAsync("PUT", "/_emulator/state", withoutSecrets.GetRawText());

        await _server.SendOkAsync("PUT", "/v1/acl/auth-method/ci", Method);

        Assert.Equal("s3cret", $"{(await ExportAsync())["ACL"]!["AuthMethods"]![0]!["Config"]!["OIDCClientSecret"]}");
    }

    private async Task<JsonNode> ExportAsync() => JsonNode.Parse((await _server.SendAsync("GET", "/_emulator/state?secrets=true")).Text)!;
}
