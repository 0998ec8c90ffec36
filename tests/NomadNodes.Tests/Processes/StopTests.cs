using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

[Trait("Level", "Landing")]
public sealed class StopTests : IDisposable
{
    private const int Readers = 20;

    private readonly AgentDirectory _directory = new();

    [Fact]
    public async Task BlockedReaders_GetResponses_AndTheServerStops()
    {
        using var agent = await AgentProcess.StartAsync(_directory);
        using var client = agent.CreateClient();
        var (body, index) = await client.GetListAsync();
        var readers = Enumerable.Range(0, Readers).Select(_ => new RawHttp(agent.Address.Port)).ToList();
        // Two requests in one packet: when the first has its response, the server has also read the second.
        readers.ForEach(reader => reader.SendText(Get("/v1/nodes") + Get($"/v1/nodes?index={index}&wait=5m")));
        readers.ForEach(reader => reader.Receive("GET"));

        agent.Terminate();
        var responses = readers.ConvertAll(reader => reader.Receive("GET"));
        var (code, _, errors) = await agent.EndAsync();
        readers.ForEach(reader => reader.Dispose());

        Assert.All(
            responses,
            response => Assert.Equal((200, body, index), (response.Status, response.Text, response.Header("X-Nomad-Index"))));
        Assert.Equal((0, ""), (code, errors));
    }

    public void Dispose() => _directory.Dispose();

    private static string Get(string target) => $"GET {target} HTTP/1.1\r\nHost: localhost\r\n\r\n";
}
