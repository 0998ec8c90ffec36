using NomadNodes.Tests.Model;

namespace NomadNodes.Tests.Jobs;

/// <summary>Two ways to write a block give the same job.</summary>
public sealed class SameJobTests
{
    [Theory]
    [InlineData(
        """{"Connect":{"Gateway":{"Ingress":{"Listeners":[{"Port":80,"Services":[{"Name":"a"}]}]}}}}""",
        """{"Connect":{"Gateway":{"Ingress":{"Listeners":[{"Port":80,"Services":[{"Name":"a","Hosts":null}]}]}}}}""")]
    [InlineData(
        """{"Connect":{"SidecarService":{}}}""",
        """{"Connect":{"Native":false,"Gateway":null,"SidecarTask":null,"SidecarService":{"Tags":[],"Port":"","Proxy":null}}}""")]
    [InlineData(
        """{"Connect":{"SidecarService":{"Proxy":{}}}}""",
        """{"connect":{"sidecarService":{"proxy":{"Upstreams":[],"ExposeConfig":null,"LocalServicePort":0}}}}""")]
    [InlineData(
        """{"Connect":{"SidecarTask":{"Resources":{"CPU":50}}}}""",
        """{"Connect":{"SidecarTask":{"Name":"","Resources":{"CPU":50,"Cores":null}}}}""")]
    [InlineData(
        """{"Checks":[{"CheckRestart":{"Limit":3}}]}""",
        """{"Checks":[{"CheckRestart":{"Limit":3,"Grace":1000000000,"IgnoreWarnings":false}}]}""")]
    [InlineData(
        """{"CheckRestart":{"Limit":3,"Grace":5},"Checks":[{"CheckRestart":{"Limit":0,"Grace":0}}]}""",
        """{"Checks":[{"CheckRestart":{"Limit":3,"Grace":0}}]}""")]
    [InlineData("""{"Name":"${JOB}-${TASKGROUP}-${TASK}-${NOMAD_DC}"}""", """{"Name":"web-g-t-${NOMAD_DC}"}""")]
    [InlineData("""{"Name":"${BASE}-db"}""", """{"Name":"web-g-t-db"}""")]
    public void Services(string one, string other) =>
        Assert.Equal(
            Written.Of(SentJobs.CanonicalTask($"\"Services\":[{other}]")),
            Written.Of(SentJobs.CanonicalTask($"\"Services\":[{one}]")));

    [Fact]
    public void MountOptions() =>
        Assert.Equal(WithOptions("""{"FSType":"ext4","MountFlags":null}"""), WithOptions("""{"FSType":"ext4"}"""));

    private static string WithOptions(string options) =>
        Written.Of(SentJobs.CanonicalGroup("\"Volumes\":{\"v\":{\"Type\":\"csi\",\"MountOptions\":" + options + "}}"));
}
