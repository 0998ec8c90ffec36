namespace NomadNodes.Tests.Emulator;

public sealed class HeldWriteTests
{
    [Fact]
    public async Task Reset_FailsAHeldWrite_SoThatItDoesNotReachTheNewState()
    {
        await using var server = await TroubledServer.StartAsync();
        var condition = await server.SetAsync("""{"NoQuorum": true}""");
        await server.SetAsync(condition.GetRawText());
        var held = await server.BeginAsync("PUT", "/v1/node/pools", """{"Name": "leak"}""");

        await server.Control.SendOkAsync("POST", "/_emulator/reset");

        Assert.Equal((500, "No cluster leader"), ((await held).Status, (await held).Text));
        Assert.Equal(404, (await server.GetAsync("/v1/node/pool/leak")).Status);
    }
}
