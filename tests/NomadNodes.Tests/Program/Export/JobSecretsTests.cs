using System.Text.Json.Nodes;
using NomadNodes.Cli.Export;

namespace NomadNodes.Tests.Program.Export;

public sealed class JobSecretsTests
{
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
    public void Redact_LeavesTheJob_IfThereIsNothingToHide(string job, bool keeps) => Assert.Equal((job, 0), Redacted(job, keeps));

    private static (string Text, int Count) Redacted(string json, bool keeps)
    {
        var job = JsonNode.Parse(json)!.AsObject();
        var secrets = new JobSecrets(keeps);
        secrets.Redact(job);
        return (job.ToJsonString(), secrets.Redacted);
    }
}
