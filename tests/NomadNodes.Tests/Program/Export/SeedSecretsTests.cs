using System.Text.Json.Nodes;
using NomadNodes.Cli.Export;

namespace NomadNodes.Tests.Program.Export;

public sealed class SeedSecretsTests
{
    [Theory]
    [InlineData("""{"Env":{"A":"b"}}""")]
    [InlineData("""{"Env":{"image":"b"}}""")]
    [InlineData("""{"Config":{"hostname":"x"}}""")]
    [InlineData("""{"Config":{"auth":{"username":"u"}}}""")]
    [InlineData("""{"Config":{"auth":[{"password":1234}]}}""")]
    [InlineData("""{"Config":{"pin":1234}}""")]
    [InlineData("""{"Config":{"args":[1234]}}""")]
    [InlineData("""{"Config":{"labels":[{"pin":1234}]}}""")]
    [InlineData("""{"Config":{"labels":[{"image":"x"}]}}""")]
    [InlineData("""{"Config":{"Meta":{"owner":"x"}}}""")]
    [InlineData("""{"Config":{"image":{"Name":"x"}}}""")]
    [InlineData("""{"Meta":{"session_cookie":"x"}}""")]
    [InlineData("""{"Meta":{"connect.own":"x","spot":"true"}}""")]
    [InlineData("""{"Identities":[{"Name":"a","ExtraClaims":{"Name":"x"}}]}""")]
    [InlineData("""{"Services":[{"Checks":[{"Header":{"Name":["x"]}}]}]}""")]
    [InlineData("""{"Services":[{"Checks":[{"Type":"script","Args":["-ax"]}]}]}""")]
    [InlineData("""{"Services":[{"Connect":{"SidecarTask":{"Config":{"args":["x"]}}}}]}""")]
    [InlineData("""{"Artifacts":[{"GetterHeaders":{"X-Any":"x"}}]}""")]
    [InlineData("""{"Secrets":[{"Name":"db","Provider":"vault","Config":{"pin":1234}}]}""")]
    [InlineData("""{"ScalingPolicies":[{"Policy":{"check":[{"rate":[{"query":"x","target":70}]}]}}]}""")]
    [InlineData("""{"ScalingPolicies":[{"Policy":{"target":[{"db":[{"pin":"1234","port":80}]}]}}]}""")]
    [InlineData("""{"Config":{"image":"docker://me:x@nomad.example/web:7"}}""")]
    [InlineData("""{"Config":{"image":"https://nomad.example/web.tar?sig=x"}}""")]
    [InlineData("""{"Services":[{"Address":"me:x@nomad.example"}]}""")]
    [InlineData("""{"ScalingPolicies":[{"Policy":{"target":[{"script":[{"command":"login x"}]}]}}]}""")]
    [InlineData("""{"Actions":[{"Name":"dump","Command":"dump -px"}]}""")]
    [InlineData("""{"Templates":[{"ChangeMode":"script","ChangeScript":{"Args":["x"],"Timeout":5}}]}""")]
    public void Task_LosesOneValue(string task) => AssertOneIsRedacted(task);

    [Theory]
    [InlineData("""{"Name":"t","Newer":"x"}""")]
    [InlineData("""{"Vault":{"Role":"web","Newer":["x"]}}""")]
    [InlineData("""{"Services":[{"Connect":{"Newer":{"Name":"x","Port":80}}}]}""")]
    [InlineData("""{"Services":[{"Connect":{"Newer":{"SidecarService":{"Port":"x"}}}}]}""")]
    public void FieldOfAnotherNomad_LosesItsStrings(string task) => AssertOneIsRedacted(task);

    [Theory]
    [InlineData("""{"Name":"web","Services":[{"Checks":[{"Path":"/health"}]}]}""")]
    [InlineData("""{"Services":[{"TaggedAddresses":{"token_lan":"10.0.0.1"}}]}""")]
    [InlineData("""{"Resources":{"SecretsMB":8},"Config":{"use_token":true,"hostname":""}}""")]
    [InlineData("""{"Meta":{"connect.log_level":"debug","secret":"true"},"Services":[{"CanaryMeta":{"live":"false"}}]}""")]
    [InlineData("""{"Config":{"image":"web:7@sha256:0a1b","ports":["http"],"port_map":[{"auth":8080}]}}""")]
    [InlineData("""{"Config":{"run_for":"5s","kill_after":"1s","exit_code":1}}""")]
    [InlineData("""{"Constraints":[{"LTarget":"${meta.proxy}","RTarget":"http://me:abc@a?token=b"}]}""")]
    [InlineData("""{"ScalingPolicies":[{"Policy":{"cooldown":"1m","check":{"auth":{"on":true,"dry-run":"false","target":7}}}}]}""")]
    [InlineData("""{"Vault":{"role":"web"},"Schedule":{"Cron":{"Start":"0 8 * * *","End":"0 9","Timezone":"UTC"}}}""")]
    public void Task_Stays_IfItHasOnlyKnownTexts(string task) => Assert.Equal((JobWith(task), 0), Redacted(JobWith(task)));

    [Theory]
    [InlineData("public", "public")]
    [InlineData("traefik.enable=true", "traefik.enable=true")]
    [InlineData("use_auth=false", "use_auth=false")]
    [InlineData("empty=", "empty=")]
    [InlineData("version=7", "version=redacted")]
    [InlineData("users=admin:a=true", "users=redacted")]
    [InlineData("urlprefix-/a strip=/a", "urlprefix-=redacted")]
    [InlineData("Bearer abc", "Bearer=redacted")]
    [InlineData("https://me:abc@nomad.example?tls=true", "https=redacted")]
    public void Tag_KeepsItsName_AndOnlyTrueOrFalse(string sent, string shown) => Assert.Equal(
        JobWith($$"""{"Services":[{"Tags":["{{shown}}"],"CanaryTags":["{{shown}}"]}]}"""),
        Redacted(JobWith($$"""{"Services":[{"Tags":["{{sent}}"],"CanaryTags":["{{sent}}"]}]}""")).Text);

    [Fact]
    public void PathOfACheck_LosesItsQuery() => Assert.Equal(
        JobWith("""{"Services":[{"Checks":[{"Path":"/health?redacted"}]}]}"""),
        Redacted(JobWith("""{"Services":[{"Checks":[{"Path":"/health?abc"}]}]}""")).Text);

    [Theory]
    [InlineData("""{"Meta":{"team":"shop","other":"hush"},"Env":{"team":"hush"}}""")]
    [InlineData("""{"Services":[{"Tags":["team=shop","other=hush"]}]}""")]
    [InlineData("""{"ScalingPolicies":[{"Policy":{"team":["shop"],"check":{"team":{"other":"hush"}}}}]}""")]
    public void KeptKey_KeepsItsValue_AndTheOtherIsListed(string task)
    {
        var job = JsonNode.Parse(JobWith(task))!.AsObject();
        var secrets = new SeedSecrets(keepsAll: false, ["team"]);

        secrets.RedactJob(job);

        Assert.Equal(JobWith(task.Replace("hush", "redacted", StringComparison.Ordinal)), job.ToJsonString());
        Assert.Equal(["other"], secrets.RedactedKeys);
    }

    [Theory]
    [InlineData("/health", "/health")]
    [InlineData("${node.datacenter}", "${node.datacenter}")]
    [InlineData("${meta.team}=hush", "${meta.team}")]
    [InlineData("/a,/b", "/a")]
    [InlineData("/a hush", "/a")]
    [InlineData("=hush", "=")]
    [InlineData(" hush", "=")]
    public void TagWithoutAName_IsNotListed_ButCanBeKept(string tag, string key)
    {
        var text = JobWith($$"""{"Services":[{"Tags":["{{tag}}"]}]}""");
        var listing = new SeedSecrets(keepsAll: false, []);
        var kept = JsonNode.Parse(text)!.AsObject();

        listing.RedactJob(JsonNode.Parse(text)!.AsObject());
        new SeedSecrets(keepsAll: false, [key]).RedactJob(kept);

        Assert.Empty(listing.RedactedKeys);
        Assert.Equal(text, kept.ToJsonString());
    }

    [Fact]
    public void FreeAttributesOfClouds_CountAsMetadata()
    {
        const string Node = """
            {"Attributes":{"os.name":"debian","platform.gce.attr.startup-script":"hush","unique.platform.gce.attr.key":"hush",
             "platform.azure.tag.join":"hush","unique.platform.azure.tag.key":"hush","platform.azure.location":"westeurope",
             "platform.gce.attr.role":"web","platform.gce.attr.team":"shop"},"Meta":{"platform.gce.attr.role":"hush"}}
            """;
        var node = JsonNode.Parse(Node)!.AsObject();
        var secrets = new SeedSecrets(keepsAll: false, ["platform.gce.attr.team"]);
        secrets.RedactJob(JsonNode.Parse("""{"Constraints":[{"LTarget":"${attr.platform.gce.attr.role}"}]}""")!.AsObject());

        secrets.RedactNode(node);

        Assert.Equal(JsonNode.Parse(Node.Replace("hush", "redacted", StringComparison.Ordinal))!.ToJsonString(), node.ToJsonString());
    }

    private static void AssertOneIsRedacted(string task)
    {
        var (text, count) = Redacted(JobWith(task));

        Assert.Equal(1, count);
        Assert.Contains("\"redacted\"", text, StringComparison.Ordinal);
        Assert.Equal((JobWith(task), 0), Redacted(JobWith(task), keeps: true));
    }

    private static string JobWith(string task) => $$"""{"TaskGroups":[{"Tasks":[{{task}}]}]}""";

    private static (string Text, int Count) Redacted(string json, bool keeps = false)
    {
        var job = JsonNode.Parse(json)!.AsObject();
        var secrets = new SeedSecrets(keeps, []);
        secrets.RedactJob(job);
        return (job.ToJsonString(), secrets.Redacted);
    }
}
