using System.Net;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class DashboardCacheTests : ServerTest
{
    [Fact]
    public async Task File_IsNotSentAgain_IfTheBrowserHasItsVersion()
    {
        using var first = await Server.Client.GetAsync("/_emulator/ui/index.html");
        using var request = new HttpRequestMessage(HttpMethod.Get, "/_emulator/ui/index.html");
        request.Headers.IfNoneMatch.Add(first.Headers.ETag!);

        using var second = await Server.Client.SendAsync(request);

        Assert.Equal((HttpStatusCode.OK, HttpStatusCode.NotModified), (first.StatusCode, second.StatusCode));
    }
}
