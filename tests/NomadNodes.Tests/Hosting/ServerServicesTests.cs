using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Hosting;

public sealed class ServerServicesTests
{
    [Theory]
    [InlineData("/v1/nodes", false)]
    [InlineData("/_emulator/health", false)]
    [InlineData("/swagger/index.html", true)]
    public async Task Container_IsBuilt_OnlyIfARequestNeedsIt(string path, bool isNeeded)
    {
        await using var app = await TestServer.StartAsync();
        using var client = new HttpClient();

        Assert.NotEmpty(await client.GetStringAsync(new Uri(app.Address, path)));

        Assert.Equal(isNeeded, app.Services.HasContainer);
    }
}
