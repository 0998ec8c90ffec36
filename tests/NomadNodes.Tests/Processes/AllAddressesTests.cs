namespace NomadNodes.Tests.Processes;

[Trait("Level", "Landing")]
public sealed class AllAddressesTests : IDisposable
{
    private readonly AgentDirectory _directory = new();

    [Theory]
    [InlineData("--Data:Directory=")]
    [InlineData("agent", "-dev")]
    public async Task ReadyFile_HasAnAddressForClients_IfTheServerListensOnAllAddresses(params string[] command)
    {
        var path = Path.Combine(_directory.Path, "ready");
        using var agent = AgentProcess.Launch(_directory, [.. command, "-ready-file", path, "--Http:Address=0.0.0.0", "--Http:Port=0"]);

        Assert.StartsWith("http://127.0.0.1:", await AgentProcess.ReadReadyFileAsync(path), StringComparison.Ordinal);
    }

    public void Dispose() => _directory.Dispose();
}
