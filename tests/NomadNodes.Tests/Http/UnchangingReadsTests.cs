using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Http;

/// <summary>A client that follows the index of a response must not spin, also if the response never changes.</summary>
public sealed class UnchangingReadsTests : ServerTest
{
    [Theory]
    [InlineData("/v1/evaluations/count?")]
    [InlineData("/v1/plugins?type=csi&")]
    [InlineData("/v1/plugin/csi/a?")]
    [InlineData("/v1/volumes?type=csi&")]
    [InlineData("/v1/volumes?type=host&")]
    [InlineData("/v1/volumes/claims?")]
    [InlineData("/v1/volume/csi/a?")]
    [InlineData("/v1/volume/host/a?")]
    [InlineData("/v1/operator/keyring/keys?")]
    [InlineData("/.well-known/jwks.json?")]
    public async Task Read_Waits_UntilAReset(string path)
    {
        var usual = await Server.SendAsync("GET", path);

        var watch = Server.SendAsync("GET", path + "index=1000");
        await Server.SendOkAsync("GET", "/_emulator/requests/watchers");
        await Server.SendOkAsync("POST", "/_emulator/reset");

        Assert.Equal(usual.Status, (await watch).Status);
    }
}
