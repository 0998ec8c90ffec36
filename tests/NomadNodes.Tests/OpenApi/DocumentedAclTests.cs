using System.Net;
using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.OpenApi;

/// <summary>A policy that is copied from the Swagger page permits the operation, and each of its rules is needed.</summary>
public sealed class DocumentedAclTests
{
    public static TheoryData<string> Operations =>
        [.. PageOperation.All.Where(operation => operation.Value.Section is "Nodes" or "Node pools").Select(operation => operation.Key)];

    [Theory]
    [MemberData(nameof(Operations))]
    public async Task Operation_NeedsTheRulesThatItNames(string name)
    {
        var operation = PageOperation.All[name];
        var acl = operation.Json.GetProperty("description").GetString()!.Split("**ACL:**")[1].Split('\n')[0];
        var rules = acl.Replace("NAME", "*", StringComparison.Ordinal).Split('`').Where(code => code.EndsWith('}')).ToList();
        await using var server = await TestServer.StartAsync();
        await server.SendOkAsync("POST", "/_emulator/reset", """{"Acl": true}""");
        var management = await server.SendOkAsync("POST", "/v1/acl/bootstrap");
        server.Client.DefaultRequestHeaders.Add("X-Nomad-Token", management.GetProperty("SecretID").GetString());

        Assert.True(await IsPermittedAsync(server, operation, rules));
        foreach (var rule in rules)
        {
            Assert.False(await IsPermittedAsync(server, operation, rules.Except([rule])), rule);
        }
    }

    private static async Task<bool> IsPermittedAsync(TestServer server, PageOperation operation, IEnumerable<string> rules)
    {
        // A policy cannot be empty.
        var policy = new { Name = "copied", Rules = string.Join('\n', rules.Append("""agent { policy = "deny" }""")) };
        await server.SendOkAsync("PUT", "/v1/acl/policy/copied", JsonSerializer.Serialize(policy));
        var token = await server.SendOkAsync("PUT", "/v1/acl/token", """{"Type": "client", "Policies": ["copied"]}""");
        var path = operation.Template.Replace("{id}", TestServer.NodeId, StringComparison.Ordinal);
        using var request = new HttpRequestMessage(new HttpMethod(operation.Method), path);
        request.Headers.Add("X-Nomad-Token", token.GetProperty("SecretID").GetString());
        request.Content = operation.HasBody ? new StringContent($$"""{"Name": "{{TestServer.NodeId}}"}""") : null;

        using var response = await server.Client.SendAsync(request);

        var hidesPools = path == "/v1/node/pools" && (await response.Content.ReadAsStringAsync()).Trim() == "[]";
        return response.StatusCode != HttpStatusCode.Forbidden && !hidesPools;
    }
}
