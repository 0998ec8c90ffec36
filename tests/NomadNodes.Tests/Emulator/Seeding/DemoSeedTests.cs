using System.Text.Json;
using NomadNodes.Emulator.Seeding;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class DemoSeedTests : IAsyncLifetime
{
    private readonly TestServer _server = new(settings => settings with { Seed = "demo" });

    public ValueTask InitializeAsync() => _server.InitializeAsync();

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    /// <summary>If this fails, demo.json leaves out a member that has a default value. Write the value there.</summary>
    [Fact]
    public void BuiltInSeed_IsWhatTheReaderOfSeeds_MakesOfItsFile()
    {
        var errors = new DocumentErrors();

        var seed = StateDocumentReader.Read(
            File.ReadAllBytes(Repository.PathOf("src", "NomadNodes", "Seeds", "demo.json")), JobLimits.Default, errors);

        Assert.Empty(errors);
        Assert.Equal(
            JsonSerializer.Serialize(seed, ModelJson.Default.StateDocument),
            JsonSerializer.Serialize(DemoSeed.Read(), ModelJson.Default.StateDocument));
    }

    [Fact]
    public async Task Cluster_WritesNothingByItself()
    {
        await _server.SendOkAsync("PUT", "/_emulator/clock", """{"Mode": "manual"}""");
        await _server.SendOkAsync("POST", "/_emulator/reset", """{"Seed": "demo", "Simulation": "auto", "Realistic": true}""");
        var index = _server.Index;

        await _server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "1m"}""");

        Assert.Equal(index, _server.Index);
    }

    [Fact]
    public async Task JobWithVaultConsulAndABridge_FindsANode()
    {
        var plan = await _server.SendOkAsync("PUT", "/v1/job/api/plan", """
            {"Job": {"ID": "api", "Name": "api", "Datacenters": ["*"], "TaskGroups": [{
                "Name": "g", "Networks": [{"Mode": "bridge"}], "Services": [{"Name": "api"}],
                "Tasks": [{"Name": "t", "Driver": "docker", "Vault": {"Role": "api"}}]}]}}
            """);

        Assert.Equal("null", plan.GetProperty("FailedTGAllocs").GetRawText());
    }
}
