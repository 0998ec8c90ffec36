using System.Net;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Nodes;

public sealed class EligibilityApiTests : ServerTest
{
    [Theory]
    [InlineData("/v1/node/%2Feligibility", "", "missing node ID for setting scheduling eligibility")]
    [InlineData($"/v1/node/{TestServer.NodeId}/eligibility", """, "NodeEvent": {"Message": "x"}""", "node event must not be set")]
    public async Task Change_IsRejected_WithoutAnId_OrWithAnEvent(string path, string more, string error)
    {
        await Server.RegisterAsync();
        var index = Server.Index;

        var response = await Server.SendAsync("PUT", path, $$"""{"Eligibility": "ineligible"{{more}} }""");

        Assert.Equal((HttpStatusCode.InternalServerError, error), response);
        Assert.Equal(index, Server.Index);
    }
}
