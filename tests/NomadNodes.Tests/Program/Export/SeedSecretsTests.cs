using System.Text;
using System.Text.Json.Nodes;
using NomadNodes.Cli.Export;
using NomadNodes.Emulator.Journal;

namespace NomadNodes.Tests.Program.Export;

public sealed class SeedSecretsTests
{
    private const string Digest = "sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";

    [Theory]
    [InlineData("""{"Env":{"A":"b"}}""")]
    [InlineData("""{"Config":{"auth":{"username":"u"}}}""")]
    [InlineData("""{"Config":{"Proxy-Authorization":"Basic x"}}""")]
    [InlineData("""{"Meta":{"session_cookie":"x"}}""")]
    [InlineData("""{"Services":[{"Checks":[{"Header":{"X-Any":["x"]}}]}]}""")]
    [InlineData("""{"Artifacts":[{"GetterHeaders":{"X-Any":"x"}}]}""")]
    [InlineData("""{"Config":{"Volumes":{"credentials":{"user":"u"}}}}""")]
    [InlineData("""{"Secrets":[{"Name":"db","Provider":"vault","Config":{"token":"x"}}]}""")]
    [InlineData("""{"Scaling":{"Policy":{"check":[{"token-rate":[{"query":"q","api_key":"x"}]}]}}}""")]
    [InlineData("""{"Config":{"auth":[{"password":1234}]}}""")]
    [InlineData("""{"Config":{"port":80,"api_key":1234}}""")]
    [InlineData("""{"Meta":{"Secrets":"x","env":"prod"}}""")]
    [InlineData("""{"Config":{"labels":[{"db_password":1234,"env":"prod"}]}}""")]
    [InlineData("""{"Config":{"command":"run --token x"}}""")]
    [InlineData("""{"Config":{"args":[1234]}}""")]
    [InlineData("""{"Config":{"entrypoint":["db -px"]}}""")]
    [InlineData("""{"Config":{"class":"Main","jvm_options":["-Dpw=x"]}}""")]
    [InlineData("""{"Config":{"template_args":["x"]}}""")]
    [InlineData("""{"Config":{"cmds":["login x"]}}""")]
    [InlineData("""{"Config":{"health":[{"StartCmd":"login x"}]}}""")]
    [InlineData("""{"Services":[{"Checks":[{"Type":"script","Args":["-ax"]}]}]}""")]
    [InlineData("""{"Services":[{"Connect":{"SidecarTask":{"Config":{"args":["x"]}}}}]}""")]
    [InlineData("""{"Actions":[{"Name":"dump","Command":"dump -px"}]}""")]
    [InlineData("""{"Templates":[{"ChangeMode":"script","ChangeScript":{"Args":["x"],"Timeout":5}}]}""")]
    public void Redact_TakesTheValueOut(string job)
    {
        var (text, count) = Redacted(job, keeps: false);

        Assert.Equal(1, count);
        Assert.Contains("\"redacted\"", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{"Name":"web","Services":[{"Checks":[{"Path":"/health"}]}]}""", false)]
    [InlineData("""{"Volumes":{"secrets":{"Name":"secrets","Type":"host","Source":"certs"},"env":{"Type":"host"}}}""", false)]
    [InlineData("""{"Services":[{"TaggedAddresses":{"token_lan":"10.0.0.1"}}]}""", false)]
    [InlineData("""{"Proxy":{"EnvoyGatewayBindAddresses":{"auth":{"Address":"0.0.0.0"}}}}""", false)]
    [InlineData("""{"Env":{"A":"b"}}""", true)]
    [InlineData("""{"Resources":{"SecretsMB":8},"Config":{"port":80,"use_token":true}}""", false)]
    [InlineData("""{"Meta":{"env":"prod","auth":"oidc","Header":"on"},"Services":[{"CanaryMeta":{"env":"test"}}]}""", false)]
    [InlineData("""{"Config":{"labels":[{"env":"prod"}],"mount":[{"volume_options":{"labels":{"auth":"none"}}}]}}""", false)]
    [InlineData("""{"Meta":{"command":"deploy"},"Config":{"run_for":"5s","exit_code":1,"transcript":"on"}}""", false)]
    public void Redact_LeavesTheJob_IfThereIsNothingToHide(string job, bool keeps) => Assert.Equal((job, 0), Redacted(job, keeps));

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
    [InlineData("keyboard", false, false)]
    [InlineData("monkey", false, false)]
    public void Export_HidesWhatTheJournalHides_AndAllKeys(string name, bool inExport, bool inJournal)
    {
        var job = new JsonObject { ["Meta"] = new JsonObject { [name] = "x" } }.ToJsonString();

        Assert.Equal(inExport, Redacted(job, keeps: false).Count == 1);
        Assert.Equal(inJournal, !SecretBody.Redact(Encoding.UTF8.GetBytes(job), isCut: false).Span.Contains((byte)'x'));
    }

    [Theory]
    [InlineData("https://deploy:p@ss:word@nomad.example/a@1.zip", "https://deploy:redacted@nomad.example/a@1.zip")]
    [InlineData("nats://abc@nomad.example:4222,tls://abc@b", "nats://redacted@nomad.example:4222,tls://redacted@b")]
    [InlineData("redis://abc@nomad.example/0", "redis://redacted@nomad.example/0")]
    [InlineData("REDISS://abc:@nomad.example", "REDISS://redacted:@nomad.example")]
    [InlineData("git::https://abc@nomad.example/a.git", "git::https://redacted@nomad.example/a.git")]
    [InlineData("--db postgres://me@example:abc@db:5432/a -v", "--db postgres://me@example:redacted@db:5432/a -v")]
    [InlineData("s3::nomad.example/b?aws_access_key_secret=a/b&region=eu", "s3::nomad.example/b?aws_access_key_secret=redacted&region=eu")]
    [InlineData("git@nomad.example:a.git?ref=v1&sshkey=YQ==", "git@nomad.example:a.git?ref=v1&sshkey=redacted")]
    [InlineData("nomad.example/a?X-Amz-Signature=1&api%5Fkey=2", "nomad.example/a?X-Amz-Signature=redacted&api%5Fkey=redacted")]
    [InlineData("ssh://git@nomad.example:22/a@b?ref=v1", "ssh://git@nomad.example:22/a@b?ref=v1")]
    [InlineData("docker://redis:7.2@" + Digest, "docker://redis:7.2@" + Digest)]
    [InlineData("https://redis@" + Digest, "https://redis@" + Digest)]
    [InlineData("docker://me:abc@nomad.example/redis:7@" + Digest, "docker://me:redacted@nomad.example/redis:7@" + Digest)]
    [InlineData("redis://me:abc@sha256:6379", "redis://me:redacted@sha256:6379")]
    [InlineData("sqlserver://db:1433;user=me@corp;password=a@b&c?;x=1", "sqlserver://db:1433;user=me@corp;password=redacted;x=1")]
    [InlineData("jdbc:sqlserver://db;Password={a;b};x=1 -v", "jdbc:sqlserver://db;Password=redacted;x=1 -v")]
    [InlineData("nomad.example/a?ref=v1;token=abc&region=eu", "nomad.example/a?ref=v1;token=redacted&region=eu")]
    [InlineData("curl http://nomad.example; a=1;password=$1", "curl http://nomad.example; a=1;password=$1")]
    [InlineData("https://abc:@nomad.example/a.git", "https://redacted:@nomad.example/a.git")]
    [InlineData("nomad.example/a?password=a?rest&ref=v1", "nomad.example/a?password=redacted&ref=v1")]
    [InlineData("nomad.example/a?next=/b?token=?abc&ref=v1", "nomad.example/a?next=/b?token=redacted&ref=v1")]
    [InlineData("https://me:a/b+c@nomad.example/a@1.zip", "https://me:redacted@nomad.example/a@1.zip")]
    [InlineData("s3://me:/a/b@c@nomad.example", "s3://me:redacted@nomad.example")]
    [InlineData("redis://:12a/b@nomad.example", "redis://:redacted@nomad.example")]
    [InlineData("docker://me:a/b@nomad.example/redis:7@" + Digest, "docker://me:redacted@nomad.example/redis:7@" + Digest)]
    [InlineData("http://nomad.example:$PORT/a?token=b@c", "http://nomad.example:$PORT/a?token=redacted")]
    public void Url_LosesOnlyItsSecrets(string sent, string shown)
    {
        var job = new JsonObject { ["GetterSource"] = sent };

        new SeedSecrets(keeps: false).RedactJob(job);

        Assert.Equal(shown, (string?)job["GetterSource"]);
    }

    [Fact]
    public void Url_InMetadata_LosesItsPassword() => Assert.Equal(
        """{"Meta":{"env":"https://me:redacted@nomad.example"}}""",
        Redacted("""{"Meta":{"env":"https://me:abc@nomad.example"}}""", keeps: false).Text);

    [Theory]
    [InlineData("https://nomad.example:22/a@b")]
    [InlineData("http://[::1]:8080/a@b")]
    [InlineData("http://nomad.example:${NOMAD_PORT_http}/a@b")]
    [InlineData("mongodb://a:27017,b:27017/db?user=me@corp")]
    [InlineData("https://nomad.example/a:b/c@d")]
    [InlineData("nomad.example/a?password=&ref=a?b")]
    public void Url_WithoutSecrets_Stays(string url) => Assert.Equal(url, AddressSecrets.Redact(url));

    private static (string Text, int Count) Redacted(string json, bool keeps)
    {
        var job = JsonNode.Parse(json)!.AsObject();
        var secrets = new SeedSecrets(keeps);
        secrets.RedactJob(job);
        return (job.ToJsonString(), secrets.Redacted);
    }
}
