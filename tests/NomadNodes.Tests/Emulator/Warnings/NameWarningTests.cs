using System.Text.Json.Nodes;
using NomadNodes.Emulator.Warnings;
using NomadNodes.Http;
using NomadNodes.NodePools;
using NomadNodes.Nodes;

namespace NomadNodes.Tests.Emulator;

public sealed class NameWarningTests : WarningTest
{
    [Theory]
    [InlineData("/v1/nodes?per-page=5", "per-page", "Did you mean per_page?")]
    [InlineData("/v1/nodes?stale&Index=5", "Index", "Did you mean index?")]
    [InlineData("/v1/node/pools?limit=5", "limit", "Did you mean per_page?")]
    [InlineData("/v1/nodes?cursor=a", "cursor", "Did you mean next_token?")]
    [InlineData("/v1/nodes?timeout=5s", "timeout", "Did you mean wait?")]
    [InlineData("/v1/nodes?wait_index=5", "wait_index", "Did you mean index?")]
    [InlineData("/v1/nodes?name=a", "name", "Select nodes with a filter: filter=Name == ")]
    [InlineData("/v1/nodes?pool=a", "pool", "Select nodes with a filter: filter=NodePool == ")]
    [InlineData("/v1/nodes?eligibility=a", "eligibility", "Select nodes with a filter: filter=SchedulingEligibility == ")]
    [InlineData("/v1/nodes?status=", "status", "Select nodes with a filter: filter=Status == \"…\".")]
    [InlineData("/v1/node/pool/all/nodes?node_class=a", "node_class", "Select nodes with a filter: filter=NodeClass == \"…\".")]
    [InlineData("/v1/node/pool/all?resources=true", "resources", "Leave it out, or use one of index, wait,")]
    [InlineData("/v1/nodes?a%1Bb=1", "a\\u001bb", "Leave it out")]
    public async Task IgnoredParameter_IsNamed(string target, string name, string advice)
    {
        await Server.SendOkAsync("GET", target);
        await Server.SendOkAsync("GET", target);

        var warning = await SingleAsync("ignored-parameter");
        Assert.Equal(2, warning.Count);
        Assert.StartsWith(
            $"Nomad ignores the parameter '{name}'. First request: GET {target}. {advice}", warning.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/v1/nodes?&stale&index=0&wait=1s&namespace=*&region=global&per_page=1&next_token=&pretty&os=true&%72esources=1&_=1")]
    [InlineData("/v1/node/pool/all?filter=a&prefix=&reverse=true&idempotency_token=a")]
    [InlineData("/v1/evaluations?status=blocked")]
    public async Task ParametersOfOfficialClients_AndOtherPaths_AreAccepted(string target)
    {
        await Server.SendOkAsync("GET", target);

        Assert.Empty(await WarningsAsync());
    }

    [Fact]
    public async Task DocumentedParameters_AreAccepted()
    {
        (string Path, EndpointDoc Doc)[] endpoints =
        [
            ("/v1/nodes", NodeDocs.List), ("/v1/node/pools", NodePoolDocs.List), ("/v1/node/pool/all/nodes", NodePoolDocs.Nodes),
            ("/v1/node/pool/all/jobs", NodePoolDocs.Jobs),
        ];

        foreach (var (path, doc) in endpoints)
        {
            var names = doc.Parameters.Where(parameter => parameter.In == "query").Select(parameter => parameter.Name);
            await Server.SendOkAsync("GET", $"{path}?{string.Join('&', names)}");
        }

        Assert.Empty(await WarningsAsync());
    }

    [Theory]
    [InlineData("ID/drain", """{"DrainSpec": {"Duration": 5}}""", "DrainSpec.Duration", "Did you mean Deadline?")]
    [InlineData("ID/drain", """{"drainspec": {"ignore_system_jobs": true}}""", "DrainSpec.ignore_system_jobs", "mean IgnoreSystemJobs?")]
    [InlineData("ID/drain", """{"DrainSpec": {"Force": true}}""", "DrainSpec.Force", "send the Deadline -1 in DrainSpec.")]
    [InlineData("ID/drain", """{"Deadline": 3600000000000}""", "Deadline", "Did you mean Deadline inside of DrainSpec?")]
    [InlineData("ID/drain", """{"Drain": true}""", "Drain", "Did you mean DrainSpec?")]
    [InlineData("ID/eligibility", """{"SchedulingEligibility": "eligible"}""", "SchedulingEligibility", "Did you mean Eligibility?")]
    [InlineData("ID/drain", """{"Eligible": true}""", "Eligible", "Did you mean MarkEligible?")]
    [InlineData("pools", """{"Name": "a", "Metadata": {"b": "c"}}""", "Metadata", "Did you mean Meta?")]
    [InlineData("pools", """{"Name": "a", "SchedulerConfig": {}}""", "SchedulerConfig", "Did you mean SchedulerConfiguration?")]
    [InlineData("pools", """{"Name": "a", "Descripton": "b"}""", "Descripton", "Did you mean Description?")]
    [InlineData("pool/a", """{"Name": "a", "SchedulerConfiguration": {"x": 1}}""", "SchedulerConfiguration.x", "Enabled.")]
    public async Task IgnoredMember_IsNamed(string path, string body, string name, string advice)
    {
        await Server.SendAsync("PUT", $"/v1/node/{path.Replace("ID", Nodes[0], StringComparison.Ordinal)}", body);

        var text = (await SingleAsync("ignored-member")).Text;
        Assert.StartsWith($"Nomad ignores the field '{name}'. First request: PUT /v1/node/", text, StringComparison.Ordinal);
        Assert.EndsWith(advice, text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ID/drain", """{"NodeID": "", "drainSpec": {"deadline": 0, "IgnoreSystemJobs": true}, "Meta": {"Deadline": "5"}}""")]
    [InlineData("ID/drain", """{"DrainSpec": {"Deadline": -1, "Duration": null}, "MarkEligible": true}""")]
    [InlineData("ID/drain", """{"DrainSpec": {"Deadline": 1000000000}}""")]
    [InlineData("ID/drain", """{"DrainSpec": {"Deadline": "1h"}}""")]
    [InlineData("ID/drain", """{"DrainSpec": """)]
    [InlineData("ID/drain", """{"\ud800": 1}""")]
    [InlineData("ID/drain", "[1]")]
    [InlineData("ID/eligibility", """{"NodeID": "", "Eligibility": "eligible", "Region": "global"}""")]
    [InlineData("pools", """{"NodeIdentityTTL": "", "Name": "x", "SchedulerConfiguration": null, "CreateIndex": 0, "ModifyIndex": 0}""")]
    public async Task RightOrUnreadableBody_HasNoWarning(string path, string body)
    {
        var (_, text) = await Server.SendAsync("PUT", $"/v1/node/{path.Replace("ID", Nodes[0], StringComparison.Ordinal)}", body);

        Assert.DoesNotContain("internal", text, StringComparison.OrdinalIgnoreCase);
        Assert.Empty(await WarningsAsync());
    }

    [Theory]
    [InlineData("2.0")]
    [InlineData("1.6")]
    public async Task ResponseThatIsSentBack_HasNoWarning(string version)
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", $$"""{"Seed": "demo", "NomadVersion": "{{version}}"}""");
        var path = $"/v1/node/{NodeExamples.NodeId}";
        await Server.SendOkAsync("PUT", $"{path}/drain", """{"DrainSpec": {"Deadline": 3600000000000}}""");
        var node = JsonNode.Parse((await Server.SendOkAsync("GET", path)).GetRawText())!;
        (node["DrainSpec"], node["Eligibility"]) = (node["DrainStrategy"]!.DeepClone(), "ineligible");

        await Server.SendOkAsync("PUT", $"{path}/drain", node.ToJsonString());
        await Server.SendOkAsync("PUT", $"{path}/eligibility", node.ToJsonString());
        await Server.SendOkAsync("PUT", "/v1/node/pools", (await Server.SendOkAsync("GET", "/v1/node/pool/prod-eng")).GetRawText());

        Assert.Empty(await WarningsAsync());
    }

    [Fact]
    public async Task DeadlineInSeconds_IsShort()
    {
        await Server.SendOkAsync("POST", $"/v1/node/{Nodes[0]}/drain", """{"drainSpec": {"deadline": 3600}}""");

        Assert.Equal(
            $"A drain has the Deadline 3600, which is 3.6µs: the unit is nanoseconds. First request: POST /v1/node/{Nodes[0]}/drain. "
                + "For 3600 seconds, send 3600000000000. To force a drain, send -1.",
            (await SingleAsync("short-deadline")).Text);
    }

    [Fact]
    public async Task Secrets_AreNotShown()
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", """{"Acl": true}""");
        var secret = (await Server.SendOkAsync("PUT", "/v1/acl/bootstrap")).GetProperty("SecretID").GetString()!;

        await Server.SendAsync("GET", $"/v1/nodes?token=hunter2&{secret}");
        await Server.SendAsync("PUT", "/v1/node/pools", $$"""{"{{secret}}": 1}""");

        Server.Client.DefaultRequestHeaders.Add("X-Nomad-Token", secret);
        var warnings = await WarningsAsync();
        Assert.Equal(3, warnings.Length);
        Assert.DoesNotMatch($"hunter2|{secret}", string.Join(' ', [.. warnings.Select(warning => warning.ToString()), .. Log]));
    }

    [Fact]
    public async Task ManyNames_AreBounded_LoggedOnce_AndHideNoOtherKind()
    {
        for (var i = 0; i < 30; i++)
        {
            await Server.SendOkAsync("GET", $"/v1/nodes?x{i}{new string('y', 5000)}");
        }

        await Server.SendOkAsync("PUT", "/v1/node/pools", """{"Name": "a", "x": 1}""");

        var response = await Server.SendOkAsync("GET", "/_emulator/warnings");
        Assert.Equal(WarningList.MaxOfKind + 1, response.GetProperty("Warnings").GetArrayLength());
        Assert.Equal(30 - WarningList.MaxOfKind, response.GetProperty("Dropped").GetInt32());
        Assert.InRange(response.GetRawText().Length, 0, 16_000);
        Assert.Collection(
            Log,
            line => Assert.Contains("ignored-parameter: Nomad ignores the parameter 'x0y", line, StringComparison.Ordinal),
            line => Assert.Contains("ignored-member: Nomad ignores the field 'x'", line, StringComparison.Ordinal));
    }
}
