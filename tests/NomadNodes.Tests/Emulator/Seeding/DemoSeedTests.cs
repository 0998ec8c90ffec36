namespace NomadNodes.Tests.Emulator;

public sealed class DemoSeedTests : IAsyncLifetime
{
    private readonly ControlServer _server = new(settings => settings with { Seed = "demo" });

    public Task InitializeAsync() => _server.InitializeAsync();

    public Task DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task JobWithVaultConsulAndABridge_FindsANode()
    {
        var plan = await _server.ControlAsync("PUT", "/v1/job/api/plan", """
            {"Job": {"ID": "api", "Name": "api", "Datacenters": ["*"], "TaskGroups": [{
                "Name": "g", "Networks": [{"Mode": "bridge"}], "Services": [{"Name": "api"}],
                "Tasks": [{"Name": "t", "Driver": "docker", "Vault": {"Role": "api"}}]}]}}
            """);

        Assert.Equal("null", plan.GetProperty("FailedTGAllocs").GetRawText());
    }
}
