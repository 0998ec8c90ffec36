using System.Net;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>A failed check lists the requests, and says why each does not match.</summary>
public sealed class FailedRequestCheckTests : FaultTest
{
    [Theory]
    [InlineData("pending=true", "1: GET /v1/nodes: 200 (has its response)")]
    [InlineData($"token={TestServer.OtherId}", "1: GET /v1/nodes: 200 (no known token")]
    [InlineData("count=0", "1: GET /v1/nodes: 200")]
    public async Task Check_ListsTheRequest(string query, string line)
    {
        await Server.SendOkAsync("GET", "/v1/nodes");
        await WaitForItsEndAsync();

        Assert.StartsWith(line, (await CheckAsync(query))[1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Check_SaysThatARequestGotNoResponse()
    {
        await PutAsync("""{"Drop": true}""");
        await Assert.ThrowsAsync<HttpRequestException>(() => Server.SendAsync("PUT", "/v1/node/pools", "{}"));
        await WaitForItsEndAsync();

        Assert.StartsWith("1: PUT /v1/node/pools: no response", (await CheckAsync("count=0"))[1], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "1: PUT /v1/node/pools: 200 (/Name is 'web', not 'gpu')")]
    [InlineData("&path=/v1/nodes", "4: GET /v1/nodes: 200 (no /Name in the body)")]
    public async Task CheckOfABody_BeginsWithTheOtherValue_UnlessThatIsAtAnotherPath(string path, string line)
    {
        await Server.SendAsync("PUT", "/v1/node/pools", """{"Name": "web"}""");
        for (var poll = 0; poll < 12; poll++)
        {
            await Server.SendOkAsync("GET", "/v1/nodes");
        }

        await Server.SendOkAsync("GET", "/_emulator/requests/wait?pending=false&count=13");

        Assert.Equal(line, (await CheckAsync($"pointer=/Name&equals=gpu{path}"))[1]);
    }

    private async Task WaitForItsEndAsync() => await Server.SendOkAsync("GET", "/_emulator/requests/wait?pending=false");

    private Task<string[]> CheckAsync(string query) =>
        Server.ErrorsAsync(HttpStatusCode.ExpectationFailed, "GET", $"/_emulator/requests/check?{query}");
}
