using NomadNodes.Cli.Export;

namespace NomadNodes.Tests.Program.Export;

public sealed class EmbeddedSecretsTests
{
    private const string Digest = "sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";

    [Theory]
    [InlineData("https://deploy:p@ss:word@nomad.example/a@1.zip", "https://deploy:redacted@nomad.example/a@1.zip")]
    [InlineData("nats://abc@nomad.example:4222,tls://abc@b", "nats://redacted@nomad.example:4222,tls://redacted@b")]
    [InlineData("redis://abc@nomad.example/0", "redis://redacted@nomad.example/0")]
    [InlineData("REDISS://abc:@nomad.example", "REDISS://redacted:@nomad.example")]
    [InlineData("git::https://abc@nomad.example/a.git", "git::https://redacted@nomad.example/a.git")]
    [InlineData("--db postgres://me@example:abc@db:5432/a -v", "--db postgres://me@example:redacted@db:5432/a -v")]
    [InlineData("s3::nomad.example/b?aws_access_key_secret=a/b&region=eu", "s3::nomad.example/b?aws_access_key_secret=redacted")]
    [InlineData("git@nomad.example:a.git?ref=v1&sshkey=YQ==", "git@nomad.example:a.git?ref=v1&sshkey=redacted")]
    [InlineData("nomad.example/a?X-Amz-Signature=1&api%5Fkey=2", "nomad.example/a?X-Amz-Signature=redacted")]
    [InlineData("nomad.example/a?api%5Fkey=2", "nomad.example/a?api%5Fkey=redacted")]
    [InlineData("ssh://git@nomad.example:22/a@b?ref=v1", "ssh://git@nomad.example:22/a@b?ref=v1")]
    [InlineData("docker://redis:7.2@" + Digest, "docker://redis:7.2@" + Digest)]
    [InlineData("https://redis@" + Digest, "https://redis@" + Digest)]
    [InlineData("docker://me:abc@nomad.example/redis:7@" + Digest, "docker://me:redacted@nomad.example/redis:7@" + Digest)]
    [InlineData("redis://me:abc@sha256:6379", "redis://me:redacted@sha256:6379")]
    [InlineData("sqlserver://db:1433;user=me@corp;password=a@b&c?;x=1", "sqlserver://db:1433;user=me@corp;password=redacted")]
    [InlineData("jdbc:sqlserver://db;Password={a;b};x=1 -v", "jdbc:sqlserver://db;Password=redacted")]
    [InlineData("nomad.example/a?ref=v1;token=abc&region=eu", "nomad.example/a?ref=v1;token=redacted")]
    [InlineData("curl http://nomad.example; a=1;password=$1", "curl http://nomad.example; a=1;password=redacted")]
    [InlineData("https://abc:@nomad.example/a.git", "https://redacted:@nomad.example/a.git")]
    [InlineData("nomad.example/a?password=a?rest&ref=v1", "nomad.example/a?password=redacted")]
    [InlineData("nomad.example/a?next=/b?token=?abc&ref=v1", "nomad.example/a?next=/b?token=redacted")]
    [InlineData("https://me:a/b+c@nomad.example/a@1.zip", "https://me:redacted@nomad.example/a@1.zip")]
    [InlineData("s3://me:/a/b@c@nomad.example", "s3://me:redacted@nomad.example")]
    [InlineData("redis://:12a/b@nomad.example", "redis://:redacted@nomad.example")]
    [InlineData("docker://me:a/b@nomad.example/redis:7@" + Digest, "docker://me:redacted@nomad.example/redis:7@" + Digest)]
    [InlineData("http://nomad.example:$PORT/a?token=b@c", "http://nomad.example:$PORT/a?token=redacted")]
    [InlineData("sqlserver://db:${PORT};password=a@b", "sqlserver://db:${PORT};password=redacted")]
    [InlineData("https://me:key=abc@nomad.example", "https://me:redacted@nomad.example")]
    [InlineData("Server=db;Password = 'a;b';Encrypt=true", "Server=db;Password =redacted")]
    [InlineData("Server=db;Uid=app;Pwd=abc", "Server=db;Uid=app;Pwd=redacted")]
    [InlineData("host=db password=a b", "host=db password=redacted")]
    [InlineData("username=a,pass=abc\nmore", "username=a,pass=redacted")]
    [InlineData("""{"host": "db", "api_key": "abc"}""", """{"host": "db", "api_key":redacted""")]
    [InlineData("app:a:b@c@tcp(db:3306)/shop", "app:redacted@tcp(db:3306)/shop")]
    [InlineData("mysql://app:abc@tcp(db)/shop", "mysql://app:redacted@tcp(db)/shop")]
    [InlineData("https://hooks.nomad.example/services/T1/abc", "https://hooks.nomad.example/redacted")]
    [InlineData("to https://nomad.example/api/webhooks/1/abc or mail", "to https://nomad.example/api/webhooks/redacted or mail")]
    public void Text_LosesItsSecrets(string sent, string shown) => Assert.Equal(shown, EmbeddedSecrets.Redact(sent));

    [Theory]
    [InlineData("https://nomad.example:22/a@b")]
    [InlineData("http://[::1]:8080/a@b")]
    [InlineData("http://nomad.example:${NOMAD_PORT_http}/a@b")]
    [InlineData("mongodb://a:27017,b:27017/db?user=me@corp")]
    [InlineData("https://nomad.example/a:b/c@d")]
    [InlineData("nomad.example/a?ref=a?b&password=")]
    [InlineData("zone=eu,bypass=on,monkey=1")]
    [InlineData("https://nomad.example/hooked/a")]
    [InlineData("app@tcp(db:3306)/shop")]
    public void Text_WithoutSecrets_Stays(string text) => Assert.Equal(text, EmbeddedSecrets.Redact(text));
}
