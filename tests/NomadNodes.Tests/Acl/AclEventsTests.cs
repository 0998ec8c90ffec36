using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Acl;

public sealed class AclEventsTests : ServerTest
{
    [Fact]
    public async Task AuthMethodsAndBindingRules_SendEvents_WithoutSecrets()
    {
        const string Token = "5ec4e7a0-0000-4000-8000-000000000001";
        await Server.SendOkAsync("POST", "/_emulator/reset", """{"Acl": true}""");
        await Server.SendOkAsync("PUT", "/v1/acl/bootstrap", $$"""{"BootstrapSecret": "{{Token}}"}""");
        Server.Client.DefaultRequestHeaders.Add("X-Nomad-Token", Token);
        using var stream = await RawStream.OpenAsync(Server.Port, "?topic=ACLAuthMethod&topic=ACLBindingRule", "X-Nomad-Token: " + Token);

        await Server.SendOkAsync("PUT", "/v1/acl/auth-method", """
            {"Name": "m", "Type": "OIDC", "TokenLocality": "local", "MaxTokenTTL": "1h", "Config": {"OIDCClientSecret": "hush"}}
            """);
        var rule = await Server.SendOkAsync("PUT", "/v1/acl/binding-rule", """{"AuthMethod": "m", "BindType": "management"}""");
        await Server.SendAsync("DELETE", $"/v1/acl/binding-rule/{rule.GetProperty("ID")}");
        await Server.SendAsync("DELETE", "/v1/acl/auth-method/m");

        List<string> types = [];
        while (types.Count < 4 && await stream.NextLineAsync() is { } line)
        {
            Assert.DoesNotContain("hush", line, StringComparison.Ordinal);
            if (JsonSerializer.Deserialize<JsonElement>(line).TryGetProperty("Events", out var events))
            {
                types.Add(events[0].GetProperty("Type").ToString());
            }
        }

        Assert.Equal(["ACLAuthMethodUpserted", "ACLBindingRuleUpserted", "ACLBindingRuleDeleted", "ACLAuthMethodDeleted"], types);
    }
}
