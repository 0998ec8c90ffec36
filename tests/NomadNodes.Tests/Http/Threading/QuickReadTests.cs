using NomadNodes.Http;

namespace NomadNodes.Tests.Http.Threading;

public sealed class QuickReadTests
{
    private const string Id = "f7476465-4d6e-c0de-26d0-e383c49be941";

    [Theory]
    [InlineData("GET", $"/v1/node/{Id}", true)]
    [InlineData("GET", $"/v1/allocation/{Id}?namespace=default&region=global", true)]
    [InlineData("GET", $"/v1/evaluation/{Id}", true)]
    [InlineData("GET", $"/v1/deployment/{Id}?stale", true)]
    [InlineData("GET", $"/v1/node/{Id}?stale=&index=7", false)]
    [InlineData("GET", $"/v1/evaluation/{Id}?related=true", false)]
    [InlineData("PUT", $"/v1/node/{Id}", false)]
    [InlineData("GET", $"/v1/node/{Id}/allocations", false)]
    [InlineData("GET", "/v1/node/pool/a-name-of-just-the-length/nodes", false)]
    [InlineData("GET", "/v1/node/f7476465", false)]
    [InlineData("GET", "/v1/nodes", false)]
    public void Matches_OnlyTheReadOfOneObject(string method, string target, bool isQuick) =>
        Assert.Equal(isQuick, QuickRead.Matches(method, target));

    [Fact]
    public void Matches_NoLongTarget() =>
        Assert.False(QuickRead.Matches("GET", $"/v1/node/{Id}?region={new string('a', 1000)}"));
}
