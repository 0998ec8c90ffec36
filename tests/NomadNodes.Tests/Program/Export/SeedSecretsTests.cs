using System.Text;
using System.Text.Json.Nodes;
using NomadNodes.Cli.Export;
using NomadNodes.Emulator.Journal;

namespace NomadNodes.Tests.Program.Export;

public sealed class SeedSecretsTests
{
    [Theory]
    [InlineData("""{"Env":{"A":"b"}}""")]
    [InlineData("""{"Env":{"image":"b"}}""")]
    [InlineData("""{"Config":{"hostname":"x"}}""")]
    [InlineData("""{"Config":{"auth":{"username":"u"}}}""")]
    [InlineData("""{"Config":{"auth":[{"password":1234}]}}""")]
    [InlineData("""{"Config":{"port":80,"api_key":1234}}""")]
    [InlineData("""{"Config":{"args":[1234]}}""")]
    [InlineData("""{"Config":{"labels":[{"pin":1234}]}}""")]
    [InlineData("""{"Config":{"labels":[{"image":"x"}]}}""")]
    [InlineData("""{"Config":{"Meta":{"owner":"x"}}}""")]
    [InlineData("""{"Config":{"image":{"Name":"x"}}}""")]
    [InlineData("""{"Meta":{"session_cookie":"x"}}""")]
    [InlineData("""{"Meta":{"Secrets":"x","env":"prod"}}""")]
    [InlineData("""{"Identities":[{"Name":"a","ExtraClaims":{"Name":"x"}}]}""")]
    [InlineData("""{"Services":[{"Checks":[{"Header":{"Name":["x"]}}]}]}""")]
    [InlineData("""{"Services":[{"Checks":[{"Type":"script","Args":["-ax"]}]}]}""")]
    [InlineData("""{"Services":[{"Connect":{"SidecarTask":{"Config":{"args":["x"]}}}}]}""")]
    [InlineData("""{"Artifacts":[{"GetterHeaders":{"X-Any":"x"}}]}""")]
    [InlineData("""{"Secrets":[{"Name":"db","Provider":"vault","Config":{"pin":1234}}]}""")]
    [InlineData("""{"ScalingPolicies":[{"Policy":{"check":[{"token-rate":[{"query":"q","api_key":"x"}]}]}}]}""")]
    [InlineData("""{"ScalingPolicies":[{"Policy":{"target":[{"db":[{"db_pass":1234,"port":80}]}]}}]}""")]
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
    [InlineData("""{"Resources":{"SecretsMB":8},"Config":{"shm_size":80,"use_token":true,"hostname":""}}""")]
    [InlineData("""{"Meta":{"env":"prod","Header":"on","command":"deploy"},"Services":[{"CanaryMeta":{"env":"test"}}]}""")]
    [InlineData("""{"Config":{"image":"web:7","ports":["http"],"port_map":[{"auth":8080}]}}""")]
    [InlineData("""{"Config":{"run_for":"5s","kill_after":"1s","exit_code":1}}""")]
    [InlineData("""{"Constraints":[{"LTarget":"${meta.proxy}","RTarget":"http://me:abc@a?token=b"}]}""")]
    [InlineData("""{"ScalingPolicies":[{"Policy":{"cooldown":"1m","check":{"auth":{"query":"up","strategy":{"a":{"target":7}}}}}}]}""")]
    [InlineData("""{"Vault":{"role":"web"},"Schedule":{"Cron":{"Start":"0 8 * * *","End":"0 9","Timezone":"UTC"}}}""")]
    public void Task_Stays_IfItHasOnlyKnownTexts(string task) => Assert.Equal((JobWith(task), 0), Redacted(JobWith(task)));

    [Theory]
    [InlineData("public", "public")]
    [InlineData("traefik.enable=true", "traefik.enable=true")]
    [InlineData("use_auth=false", "use_auth=false")]
    [InlineData("empty=", "empty=")]
    [InlineData("version=7", "version=redacted")]
    [InlineData("users=admin:a=true", "users=redacted")]
    [InlineData("urlprefix-/a strip=/a", "urlprefix-/a strip=redacted")]
    [InlineData("https://me:a=b@nomad.example", "https://me:redacted@nomad.example")]
    [InlineData("https://me:abc@nomad.example?tls=true", "https://me:redacted@nomad.example?tls=true")]
    public void Tag_KeepsItsName_AndOnlyTrueOrFalse(string sent, string shown) => Assert.Equal(
        JobWith($$"""{"Services":[{"Tags":["{{shown}}"],"CanaryTags":["{{shown}}"]}]}"""),
        Redacted(JobWith($$"""{"Services":[{"Tags":["{{sent}}"],"CanaryTags":["{{sent}}"]}]}""")).Text);

    [Theory]
    [InlineData("""{"Meta":{"env":"https://me:abc@nomad.example"}}""")]
    [InlineData("""{"Config":{"image":"docker://me:abc@nomad.example/web:7"}}""")]
    [InlineData("""{"Services":[{"Checks":[{"Path":"/health?abc"}]}]}""")]
    [InlineData("""{"ScalingPolicies":[{"Policy":{"target":{"db":{"address":"host=db pass=abc"}}}}]}""")]
    public void KeptText_LosesOnlyItsSecret(string task) =>
        Assert.Equal(JobWith(task.Replace("abc", "redacted", StringComparison.Ordinal)), Redacted(JobWith(task)).Text);

    [Theory]
    [InlineData("api-key", true, true)]
    [InlineData("access-key", true, true)]
    [InlineData("X-Private-Key", true, true)]
    [InlineData("api.key", true, true)]
    [InlineData("STRIPE__API__KEY_2", true, true)]
    [InlineData("passphrase", true, true)]
    [InlineData("license_key", true, false)]
    [InlineData("sshKey", true, false)]
    [InlineData("KEY", true, false)]
    [InlineData("db_pass", true, false)]
    [InlineData("MYSQL_PWD", true, false)]
    [InlineData("basicAuth", true, false)]
    [InlineData("bypass", false, false)]
    [InlineData("author", false, false)]
    [InlineData("keyboard", false, false)]
    [InlineData("monkey", false, false)]
    public void Export_HidesWhatTheJournalHides_AndAllKeys(string name, bool inExport, bool inJournal)
    {
        var job = new JsonObject { ["Meta"] = new JsonObject { [name] = "x" } }.ToJsonString();

        Assert.Equal(inExport, Redacted(job).Count == 1);
        Assert.Equal(inJournal, !SecretBody.Redact(Encoding.UTF8.GetBytes(job), isCut: false).Span.Contains((byte)'x'));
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
        var secrets = new SeedSecrets(keeps);
        secrets.RedactJob(job);
        return (job.ToJsonString(), secrets.Redacted);
    }
}
